package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/// A copy of a running lab machine's disks, as a hypervisor takes it. DRBD stays connected.
record MachineSnapshot(VirtualMachine machine) implements AutoCloseable {
  /// What a rollback restores.
  enum Scope {
    MACHINE,
    DATA_DISK
  }

  /// Freezes the node's root file system and the active node's data, and copies the node's disks.
  static MachineSnapshot take(Lab lab, String node, String active) throws Exception {
    var machine = new VirtualMachine(lab, node);
    machine.whileFrozen("/", () -> save(machine.systemDisk()));
    new VirtualMachine(lab, active)
        .whileFrozen(VirtualMachine.DATA_MOUNT, () -> save(machine.dataDisk()));
    return new MachineSnapshot(machine);
  }

  private static void save(Path disk) throws Exception {
    run("cp", "-p", "--sparse=always", disk.toString(), copyOf(disk).toString());
  }

  private static Path copyOf(Path disk) {
    return disk.resolveSibling(disk.getFileName() + ".snapshot");
  }

  /// Powers the machine off, and gives it the old disks. The files are exchanged first, because a
  /// fence device can power the machine on at any time.
  void restore(Scope scope) throws Exception {
    for (Path disk : disks(scope)) {
      Files.move(copyOf(disk), disk, StandardCopyOption.ATOMIC_MOVE);
    }
    machine.lab().powerOff(machine.name());
  }

  /// Overwrites the data disk of a paused machine. When it resumes, it resembles one that was
  /// restored with its memory: its DRBD is attached, and takes the old disk for current.
  void restoreUnderPausedMachine() throws Exception {
    Path disk = machine.dataDisk();
    run("dd", "if=" + copyOf(disk), "of=" + disk, "bs=4M", "conv=notrunc", "status=none");
  }

  private List<Path> disks(Scope scope) {
    return switch (scope) {
      case MACHINE -> List.of(machine.systemDisk(), machine.dataDisk());
      case DATA_DISK -> List.of(machine.dataDisk());
    };
  }

  private static void run(String... command) throws Exception {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = process.inputReader().readAllAsString();
    assertThat(process.waitFor()).as(output).isZero();
  }

  @Override
  public void close() throws IOException {
    for (Path disk : disks(Scope.MACHINE)) {
      Files.deleteIfExists(copyOf(disk));
    }
  }
}
