package futago.stage.record;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Template;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Runs a scenario of shell commands on the machines of `record/cluster.sh`.
record RecordCluster(Path directory) {
  /// The nodes' clocks usually run this many times faster than real time.
  static final int FAST = 4;

  static final int REAL_TIME = 1;

  private static final Path SCRIPTS = Path.of("src/test/resources/record");
  private static final List<String> PARTS =
      List.of(
          "keeper.sh",
          "futago-record.sh",
          "settings.sh",
          "witness.sh",
          "stamp.sh",
          "rule.sh",
          "promise.sh",
          "gates.sh",
          "report.sh",
          "watch.sh");
  private static final List<String> LIBRARY =
      List.of("node.sh", "clock.sh", "drbd.sh", "data-file.sh", "forced.sh");
  private static final int DEADLINE_SECONDS = 180;

  /// The script fills in the mount point and the device for each node.
  private static final Map<String, String> SETTINGS =
      Map.of(
          "firstNode", "alice",
          "secondNode", "bob",
          "resource", "pgsql",
          "device", "@device@",
          "minor", "0",
          "mount", "@mount@",
          "diskProgram", "/nonexistent",
          "witness", "127.0.0.1",
          "witnessPort", "22",
          "hostKeyChecking", "yes");

  /// Returns the lines that the scenario and the nodes' programs have printed, joined by commas.
  String run(int speed, String scenario) throws IOException, InterruptedException {
    renderProgram();
    var script = new StringBuilder();
    for (String file : List.of("actions.sh", "checks.sh", "cluster.sh")) {
      script.append(Files.readString(SCRIPTS.resolve(file)));
    }
    Files.writeString(directory.resolve("scenario.sh"), script.append(scenario));
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(
                "unshare",
                "--mount",
                "--net",
                "--pid",
                "--mount-proc",
                "--kill-child",
                "bash",
                "scenario.sh",
                Integer.toString(speed))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      boolean ended = process.waitFor(DEADLINE_SECONDS, TimeUnit.SECONDS);
      assertThat(ended).as("The scenario hangs: %s", Files.readString(output)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    return String.join(", ", Files.readAllLines(output));
  }

  private void renderProgram() throws IOException {
    Path parts = Files.createDirectory(directory.resolve("parts"));
    for (String name : PARTS) {
      Files.writeString(parts.resolve(name), Template.render("record/" + name, SETTINGS));
    }
    for (String name : LIBRARY) {
      Files.writeString(parts.resolve(name), Template.render("library/" + name, SETTINGS));
    }
  }
}
