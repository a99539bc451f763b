package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A lab for the recommended cluster, whose blank nodes have used data disks of any size.
final class LargeDisks {
  static final List<String> NODES = List.of("alice", "bob");
  static final Duration LONG = Duration.ofMinutes(30);
  static final String MOUNT = "/mnt/pgsql-data";

  /// @param randomGib how much of it holds random bytes, which differ between the nodes
  record Disk(int gib, int randomGib, boolean zeroesItself) {}

  private final Disk disk;
  private final LabCluster cluster;
  private final LabMachines machines;
  private final Path spec;

  LargeDisks(Disk disk) throws Exception {
    this.disk = disk;
    cluster = new LabCluster("large", (disk.gib() + disk.gib() / 10 + 1) * 1024);
    lab().down(false);
    lab().up();
    machines = new LabMachines(lab());
    Path recommended = lab().addServices().resolveSibling("recommended.json");
    var json = (ObjectNode) JsonMapper.shared().readTree(recommended);
    json.withObject("/drbd").putObject("disk").put("device", "/dev/mapper/data");
    spec = Files.writeString(recommended.resolveSibling("large.json"), json.toString());
    LabMachines.inParallel(NODES, this::addDisk);
  }

  private void addDisk(String node) throws Exception {
    machines.runScript(
        node,
        "used-disk.sh",
        Integer.toString(disk.gib()),
        Integer.toString(disk.randomGib()),
        Boolean.toString(disk.zeroesItself()));
  }

  Lab lab() {
    return cluster.lab();
  }

  LabMachines machines() {
    return machines;
  }

  LabInspector inspector() {
    return new LabInspector(cluster);
  }

  /// A client of the virtual IP.
  ApplicationClient client() {
    return new ApplicationClient(lab()::insideCommand, lab().settings().network().virtualIp());
  }

  /// Turns a node into a blank machine with the same name and address.
  void reinstall(String node) throws Exception {
    lab().powerOff(node);
    lab().blank(node);
    lab().powerOn(node);
    addDisk(node);
  }

  LabCluster.Result futago(String command, String... options) throws Exception {
    return cluster.futagoWith(RecommendedCluster.SECRETS, LabCluster.words(command, spec, options));
  }

  /// Runs a command that must succeed, and returns its output.
  String succeeds(String command, String... options) throws Exception {
    LabCluster.Result result = futago(command, options);
    assertThat(result.status()).as(result.output()).isZero();
    return result.output();
  }

  /// The size of the data file system, or 0 if that node has not mounted it.
  long sizeGib(String node) throws Exception {
    String command =
        "mountpoint -q %1$s && echo $(($(stat -f -c '%%b * %%S' %1$s) >> 30)) || echo 0"
            .formatted(MOUNT);
    return Long.parseLong(cluster.on(node, command));
  }

  boolean isGrowing(String node) throws Exception {
    return machines
        .run(node, "mountpoint -q %1$s && ls %1$s".formatted(MOUNT))
        .contains("futago-growing");
  }

  void awaitCompleteFileSystem(String node) throws Exception {
    String complete = "mountpoint -q %1$s && [ ! -e %1$s/futago-growing ]".formatted(MOUNT);
    String wait = "until %s; do ((SECONDS < 20)) || exit; sleep 2; done".formatted(complete);
    LabCluster.await(
        "the file system is complete", LONG, () -> machines.tryRun(node, wait).isPresent());
  }

  /// What a node's client interface has sent since it booted.
  long sentMib(String node) throws Exception {
    return Long.parseLong(machines.run(node, "cat /sys/class/net/eth0/statistics/tx_bytes")) >> 20;
  }

  /// A lab that `-Dfutago.lab.reuse` names stays up.
  void stop() throws Exception {
    if (LabCluster.REUSED.isEmpty()) {
      lab().down(false);
    }
  }
}
