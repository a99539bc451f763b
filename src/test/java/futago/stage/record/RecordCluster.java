package futago.stage.record;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Template;
import futago.platform.program.RecordProgram;
import futago.spec.SpecReader;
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
  private static final int DEADLINE_SECONDS = 180;

  private static final String SPEC =
      """
      {"name": "pgha", "witness": {"address": "10.77.0.9", "ssh": {"user": "root"}},
       "nodes": [{"name": "alice", "address": "10.77.0.11", "interface": "eth0"},
                 {"name": "bob", "address": "10.77.0.12", "interface": "eth0"}],
       "virtualIp": {"address": "10.77.0.200"},
       "drbd": {"disk": {"device": "/dev/vdb"}}, "postgresql": {"version": "17"}}
      """;

  /// Returns the lines that the scenario and the nodes' programs have printed, joined by commas.
  String run(int speed, String scenario) throws Exception {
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

  private void renderProgram() throws Exception {
    Path parts = Files.createDirectory(directory.resolve("parts"));
    var program = new RecordProgram(SpecReader.parse(SPEC));
    for (String part : RecordProgram.PARTS) {
      Files.writeString(parts.resolve(part), program.text(part));
    }
    Files.writeString(parts.resolve("keeper.sh"), Template.render("record/keeper.sh", Map.of()));
  }
}
