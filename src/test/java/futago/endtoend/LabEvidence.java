package futago.endtoend;

import futago.practice.lab.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/// Saves the nodes' logs and status after a failure, because they are deleted with the lab.
///
/// @param shell runs the commands that read them
record LabEvidence(Lab lab, NodeShell shell) {
  private static final String RECORD_STATE = "tail /run/futago-record/{status,witness-error}";

  private static final String CLUSTER_STATE =
      "cat /proc/drbd; timeout 5 corosync-quorumtool -s; timeout 5 crm_mon -1 -r -f -A";

  /// Includes earlier boots, because a node can reset itself.
  private static final String RECORD_JOURNAL = "journalctl --no-pager -t futago-record -n ";

  private static final List<String> COMMANDS =
      List.of(
          "crm_mon -1 -r -f -A",
          "cat /proc/drbd",
          RECORD_STATE,
          RECORD_JOURNAL + 500,
          "journalctl -b --no-pager -n 2000",
          "tail -n 2000 /var/log/ha-log");

  /// Runs a shell command on a node that might be off, and returns its output.
  interface NodeShell {
    String run(String node, String command) throws Exception;
  }

  /// Returns what the nodes know about who has the current data, for a failure message.
  String summary(List<String> nodes) throws Exception {
    var text = new StringBuilder();
    for (String node : nodes) {
      String command = String.join("; ", RECORD_STATE, CLUSTER_STATE, RECORD_JOURNAL + 30);
      text.append("%n--- %s%n%s".formatted(node, shell.run(node, command)));
    }
    return text.toString();
  }

  void save(List<String> nodes, Path directory) throws Exception {
    Files.createDirectories(directory);
    for (String node : nodes) {
      for (String command : COMMANDS) {
        Path file = directory.resolve(node + "-" + command.replaceAll("[^a-z]+", "-") + ".txt");
        Files.writeString(file, shell.run(node, command));
      }
      Path console = lab.files().directory().resolve(node + ".console.log");
      if (Files.exists(console)) {
        Files.copy(
            console, directory.resolve(node + "-console.log"), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    LabCluster.log("evidence of the failed run is kept in " + directory);
  }
}
