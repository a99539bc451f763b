package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// A real application moves in, and only its database address changes.
@Tag("import")
@ExtendWith(StopAtFirstFailure.class)
class MediaWikiLabTest {
  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  @TempDir private Path home;
  private final List<String> pages = new ArrayList<>();

  @Test
  void itReadsAndWritesAfterAnImportAPowerCutAndARestore() throws Exception {
    Process webServer =
        new ProcessBuilder(CLUSTER.lab().insideCommand(command("serve")))
            .redirectErrorStream(true)
            .redirectOutput(home.resolve("log").toFile())
            .start();
    try {
      moveIn();
      readAndWrite("Imported");

      String active = CLUSTER.client().servingHost();
      CLUSTER.cutPower(active);
      CLUSTER.application().awaitWrites();
      readAndWrite("Survived");
      CLUSTER.restorePower(active);
      CLUSTER.application().assertHealthyAndComplete();

      String beforeTheMistake = CLUSTER.client().query("app", "SELECT now()");
      CLUSTER.application().awaitWrites();
      CLUSTER.asSuperuser("DROP DATABASE wiki WITH (FORCE)");
      CLUSTER.succeeds("restore", "--database", "wiki", "--to", beforeTheMistake);
      readAndWrite("Restored");
    } finally {
      webServer.descendants().forEach(ProcessHandle::destroy);
      webServer.destroy();
    }
  }

  private void moveIn() throws Exception {
    try (var source = new LabSourceServer(CLUSTER.cluster())) {
      source.query("postgres", "CREATE ROLE wiki LOGIN PASSWORD 'wiki-password'");
      source.query("postgres", "CREATE DATABASE wiki OWNER wiki");
      wiki("install", source.address());
      readAndWrite("Original");
      String output =
          CLUSTER.succeeds("import", "--from", source.uri() + "/wiki", "--confirm", "pgha");
      assertThat(output).doesNotContain("not been tried");
    }
    wiki("point-at", CLUSTER.lab().settings().network().virtualIp());
  }

  /// The search works only if MediaWiki's triggers and indexes do.
  private void readAndWrite(String title) throws Exception {
    assertThat(wiki("write", title, "pelican " + title)).contains("\"result\":\"Success\"");
    pages.add(title);
    for (String page : pages) {
      assertThat(wiki("read", page)).isEqualTo("pelican " + page);
    }
    assertThat(wiki("search", "pelican")).contains(pages);
  }

  private String wiki(String... words) throws Exception {
    LabCluster.Result result = CLUSTER.cluster().inside(command(words).toArray(String[]::new));
    assertThat(result.status()).as(result.output()).isZero();
    return result.output().strip();
  }

  private List<String> command(String... words) {
    String script = LabMachines.RESOURCES.resolve("mediawiki.sh").toAbsolutePath().toString();
    return Stream.concat(Stream.of("bash", script, home.toString()), Stream.of(words)).toList();
  }
}
