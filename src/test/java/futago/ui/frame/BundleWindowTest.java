package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.report.bundle.Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Saves the diagnostic bundle from both places that offer it.
@Tag("medium")
class BundleWindowTest extends WindowFixture {
  private static final String DIALOG = "#dialog-reading";

  @Test
  void aFailedStepOffersTheBundle() {
    runs.doneBefore("install.pacemaker").failing("install.pacemaker");
    begin();
    window.runAll();
    window.await(() -> window.has("#failure-bundle"));

    window.fire("#failure-bundle");

    awaitResult("The diagnostics were saved to " + bundle());
    assertThat(bundle()).content().contains("== NODE1", "== NODE2").doesNotContain("alice");
  }

  @Test
  void theOperationsPageSavesTheBundleWhileANodeIsDown() {
    watch();
    cluster.dies("bob");

    saveFromOperationsPage();

    awaitResult("The diagnostics were saved to " + bundle());
    assertThat(bundle()).content().contains("== Status", "== NODE1", "== NODE2");
  }

  @Test
  void aFileThatCannotBeWrittenIsNamed() throws Exception {
    Files.createDirectory(bundle());
    watch();

    saveFromOperationsPage();

    awaitResult("The report could not be written. Save it to a writable folder");
    assertThat(window.says(DIALOG, bundle().toString())).isTrue();
  }

  private Path bundle() {
    return home.resolve(Bundle.FILE_NAME);
  }

  private void saveFromOperationsPage() {
    window.turnTo(ClusterPage.OPERATIONS);
    window.draw();
    window.fire("#operations-bundle");
    window.draw();
    window.fire("#bundle-save");
  }

  private void awaitResult(String text) {
    window.draw();
    window.await(() -> window.says(DIALOG, text));
  }
}
