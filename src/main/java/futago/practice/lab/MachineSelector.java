package futago.practice.lab;

import futago.text.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// Selects the fastest virtualization method that works on this host. `/dev/kvm` can exist even
/// though every guest hangs, so a test guest is booted. The result is cached until the host
/// reboots.
final class MachineSelector {
  /// The timeout for the test boot, which takes 3 s even on an emulated CPU.
  private static final Duration TIMEOUT = Duration.ofSeconds(12);

  private static final Path KVM_DEVICE = Path.of("/dev/kvm");
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  private final Path cacheDirectory;
  private final Consumer<Message> progress;

  /// Creates a selector.
  ///
  /// @param cacheDirectory the directory in which the test results are cached
  MachineSelector(Path cacheDirectory, Consumer<Message> progress) {
    this.cacheDirectory = cacheDirectory;
    this.progress = progress;
  }

  /// Selects the machine type for a new lab: the requested one, or else the fastest that works.
  ///
  /// @throws LabException if the requested type does not work
  MachineType forNewLab(LabImage image, Optional<MachineType> requested)
      throws LabException, InterruptedException {
    if (requested.isPresent() && !works(requested.get(), image)) {
      throw new LabException(
          Message.of("lab.machine.useless", requested.get().id()),
          Message.of("lab.machine.useless.cure"));
    }
    if (requested.isPresent()) {
      return requested.get();
    }
    if (Files.exists(KVM_DEVICE) && !Files.isWritable(KVM_DEVICE)) {
      progress.accept(Message.of("lab.machine.closed"));
    }
    for (MachineType machine : MachineType.values()) {
      if (works(machine, image)) {
        return machine;
      }
    }
    throw new IllegalStateException("QEMU always works");
  }

  /// Selects the machine type for an existing lab. KVM and QEMU share a disk format, but User Mode
  /// Linux has its own.
  MachineType forExistingLab(LabRecord record, LabImage image)
      throws LabException, InterruptedException {
    MachineType machine = record.machine();
    if (machine != MachineType.UML) {
      boolean emulated = record.settings().machine().equals(Optional.of(MachineType.QEMU));
      machine = !emulated && works(MachineType.KVM, image) ? MachineType.KVM : MachineType.QEMU;
    }
    progress.accept(
        switch (machine) {
          case KVM -> Message.of("lab.machine.kvm");
          case UML -> Message.of("lab.machine.uml");
          case QEMU -> Message.of("lab.machine.qemu");
        });
    return machine;
  }

  private boolean works(MachineType machine, LabImage image)
      throws LabException, InterruptedException {
    return switch (machine) {
      case KVM ->
          Files.isWritable(KVM_DEVICE)
              && cached("kvm", () -> LocalCommand.run(TIMEOUT, QemuCommand.probe(image, machine)));
      case UML ->
          Files.exists(image.uml())
              && cached(
                  "uml-" + image.id(), () -> LocalCommand.run(TIMEOUT, UmlCommand.probe(image)));
      case QEMU -> true;
    };
  }

  private interface BootTest {
    LocalCommand.Result result() throws LabException, InterruptedException;
  }

  private boolean cached(String what, BootTest test) throws LabException, InterruptedException {
    Path file = cacheDirectory.resolve("probe-" + what);
    try {
      String boot = Files.readString(BOOT_ID).strip();
      String before = Files.exists(file) ? Files.readString(file).strip() : "";
      if (before.startsWith(boot)) {
        return before.endsWith("works");
      }
      boolean works = test.result().succeeded();
      Resources.write(file, boot + (works ? " works" : " useless") + "\n", "rw-r--r--");
      return works;
    } catch (IOException e) {
      throw LabException.ofFile(file, e);
    }
  }
}
