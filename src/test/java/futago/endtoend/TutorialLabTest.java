package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Runs the commands of the tutorial on three fresh machines, as they are printed.
@Tag("lifecycle")
class TutorialLabTest {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\n(.*?)^```");

  @RegisterExtension private static final LabFixture LAB = new LabFixture(ClusterKind.BLANK);

  @TempDir private Path directory;

  @Test
  void theCommandsBuildAClusterAndRestoreADatabase() throws Exception {
    List<String> blocks =
        BLOCK
            .matcher(Files.readString(Path.of("docs/tutorial.md")))
            .results()
            .map(block -> block.group(1))
            .toList();

    run(blocks.getFirst());
    enterTheMachines(directory.resolve("cluster.json"));
    for (String block : blocks.subList(1, blocks.size())) {
      run(block);
    }

    var inspector = new LabInspector(LAB.cluster());
    assertThat(inspector.active()).isEqualTo("bob");
    assertThat(inspector.sql("SELECT count(*) FROM pg_database WHERE datname ~ '^app.'"))
        .isEqualTo("1");
  }

  /// Edits what the tutorial's table lists, and nothing else.
  private static void enterTheMachines(Path file) throws Exception {
    JsonNode lab =
        JsonMapper.shared().readTree(LAB.lab().addServices().resolveSibling("recommended.json"));
    var spec = (ObjectNode) JsonMapper.shared().readTree(file);
    for (String field : List.of("nodes", "virtualIp", "witness", "alerts")) {
      spec.set(field, lab.get(field));
    }
    spec.withObject("/drbd").set("disk", lab.at("/drbd/disk"));
    spec.withObject("/postgresql").set("clients", lab.at("/postgresql/clients"));
    spec.withObject("/backup").set("to", lab.at("/backup/to"));
    Files.writeString(file, spec.toPrettyString());
  }

  private void run(String block) throws Exception {
    String script = "cd \"$0\"; PATH=$1:$PATH\n" + block;
    ProcessBuilder shell =
        LAB.cluster()
            .inBackground(
                RecommendedCluster.SECRETS,
                List.of(
                    "sh",
                    "-ec",
                    script,
                    directory.toString(),
                    LabCluster.COMMAND.getParent().toString()));
    Process process = shell.redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = process.inputReader().readAllAsString();

    assertThat(process.waitFor()).as(block + output).isZero();
  }
}
