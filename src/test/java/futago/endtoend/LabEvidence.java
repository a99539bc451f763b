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
  private static final List<String> COMMANDS =
      List.of(
          "crm_mon -1 -r -f -A",
          "cat /proc/drbd",
          "journalctl -b --no-pager -n 2000",
          "tail -n 2000 /var/log/ha-log");

  /// Runs a shell command on a node that might be off, and returns its output.
  interface NodeShell {
    String run(String node, String command) throws Exception;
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
