package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.local.Folders;
import java.nio.file.Files;
import java.nio.file.Path;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

class HelpTest extends WindowFixture {
  @Test
  void theKeyOpensTheSectionOfThePage() throws Exception {
    window.press(KeyCode.F1);

    assertThat(opened()).content().contains("futago-en.html#gui--home-page");
  }

  @Test
  void theButtonFollowsThePage() throws Exception {
    watch();
    window.turnTo(ClusterPage.OPERATIONS);

    window.fire("#help");

    assertThat(opened()).content().contains("#gui--operations-page");
  }

  @Test
  void aFindingLinksToItsSection() throws Exception {
    cluster.shows("offline-bob").dies("bob");
    watch();
    window.await(() -> window.says("#now", "bob is offline"));

    window.fire("#now-details");
    window.fire(".manual-link");

    assertThat(opened()).content().contains("#troubleshooting--a-node-is-offline");
  }

  private Path opened() throws Exception {
    Path record = new Folders(context().environment(), home).cache().resolve("manual/shown");
    window.await(() -> Files.exists(record));
    return Path.of(Files.readString(record));
  }
}
