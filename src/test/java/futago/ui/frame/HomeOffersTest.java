package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.operation.PoweredHosts;
import futago.operation.ScriptedHosts;
import futago.operation.recover.InstalledNode;
import futago.remote.ScriptedNode;
import futago.remote.ssh.NodeConnector;
import futago.spec.ClusterSpec;
import futago.spec.SpecFields;
import futago.spec.SpecReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The Home page's help with a lost file and a stopped cluster.
@Timeout(120)
class HomeOffersTest {
  @TempDir private Path home;

  private TestWindow open(NodeConnector connector) throws Exception {
    return TestWindow.open(TestWindow.context(home, Map.of(), connector), 1280, 800);
  }

  private static void recover(TestWindow window, String destination) {
    window.fire("#recover-spec");
    window.write("#login-destination", destination);
    window.fire("#dialog-yes");
  }

  private static void awaitDialog(TestWindow window, String text) {
    window.await(() -> window.has("#dialog") && window.says("#dialog", text));
  }

  @Test
  void aRecoveredFileJoinsHomeAndIsNeverReplaced() throws Exception {
    ClusterSpec lost = SpecReader.read(Path.of("src/test/resources/operation/lost-cluster.json"));
    ScriptedNode alice = InstalledNode.of(lost, lost.firstNode(), home).connect();
    Path file = home.resolve("cluster.json");
    try (var window = open((_, _, _) -> alice)) {
      recover(window, "a b@192.168.137.101");
      assertThat(window.text("#login-problems")).contains("a b");
      window.fire("#dialog-no");

      recover(window, "admin@192.168.137.101");
      awaitDialog(window, "No secret was copied");
      assertThat(SpecFields.of(SpecReader.read(file))).isEqualTo(SpecFields.of(lost));
      assertThat(window.ask(() -> window.frame().settings().files())).hasSize(1);
      window.press(KeyCode.ESCAPE);

      String first = Files.readString(file);
      recover(window, "root@192.168.137.101");
      awaitDialog(window, "already exists");
      assertThat(file).hasContent(first);
    }
  }

  @Test
  void theFormOfTheRecoverySheetKeepsItsEntriesAfterAMistake() throws Exception {
    NodeConnector nobody =
        (_, _, _) -> {
          throw new AssertionError("no host is contacted");
        };
    try (var window = open(nobody)) {
      window.fire("#recover-sheet");
      window.write("#new-location", "disk:FUTAGO");
      window.write("#new-third", "root@10.0.0.3");
      window.write("#new-first", "root@10.0.0.1");
      window.write("#new-second", "root@10.0.0.1");
      window.write("#new-address", "10.0.0");
      window.fire("#dialog-yes");
      assertThat(window.text("#login-problems")).contains("two different hosts", "10.0.0");

      window.write("#new-second", "root@10.0.0.2");
      window.write("#new-address", "10.0.0.9");
      window.write("#new-moment", "yesterday");
      window.fire("#dialog-yes");
      assertThat(window.text("#login-problems")).contains("not a valid time");
      new PictureSeries(window, "recovery-sheet").accept("form");

      window.write("#new-moment", "2026-12-21 12:00Z");
      window.fire("#dialog-yes");
      awaitDialog(window, "Encryption key");
      window.press(KeyCode.ESCAPE);

      awaitDialog(window, "The encryption key was not entered");
      assertThat(window.text("#new-location")).isEqualTo("disk:FUTAGO");
    }
  }

  @Test
  void theCardOfAStoppedClusterLeadsToItsStartButton() throws Exception {
    ScriptedHosts hosts = PoweredHosts.stopped().hosts;
    Path file = hosts.writeSpec(home);
    try (var window = open((node, _, _) -> hosts.connect(node))) {
      window.on(() -> {
        window.frame().remember(window.frame().settings().opened(file.toString()));
        window.frame().home();
      });
      window.await(() -> window.says(".welcome", "The cluster is stopped"));

      window.fire(".welcome .primary");

      window.await(() -> window.has("#cluster-start"));
    }
  }
}
