package futago.ui.operations;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Example;
import futago.operation.ClusterContext;
import futago.operation.ScriptedHosts;
import futago.ui.TestToolkit;
import futago.ui.plan.OperationWorker;
import futago.ui.theme.FileDialogs;
import futago.ui.theme.Language;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.testfx.util.WaitForAsyncUtils;

class ImportViewTest {
  private final ScriptedHosts hosts = ScriptedHosts.besideOldServer();
  private ImportView view;

  static ImportModel model(ScriptedHosts hosts) {
    var cluster =
        new ClusterContext(
            hosts.spec(), Example.nodes(() -> hosts.alice, () -> hosts.bob), Clock.systemUTC(), 1);
    return new ImportModel(
        new OperationWorker(cluster, Optional.empty(), Platform::runLater),
        Path.of("."),
        Optional.empty(),
        Platform::runLater);
  }

  @BeforeEach
  void showView() throws Exception {
    TestToolkit.start();
    view =
        get(() ->
            new ImportView(
                model(hosts), FileDialogs.nativeDialogs(), new Language(Locale.ENGLISH)));
  }

  @Test
  void aPastedPasswordLeavesTheScreen() {
    enter("#import-source", "postgresql://old-server/shop?password=c@nary");

    assertThat(textOf("#import-source")).doesNotContain("nary");
    assertThat(textOf("#import-password")).isEqualTo("c@nary");
  }

  @Test
  void aPasswordIsNotCutOffWhileItIsTyped() {
    String uri = "postgresql://old-server/shop?password=ab";
    for (int length = 1; length <= uri.length(); length++) {
      enter("#import-source", uri.substring(0, length));
    }

    assertThat(textOf("#import-source")).isEqualTo(uri);
  }

  @Test
  void aCheckShowsTheFindingsAndAMoveNeedsTheNameOfTheCluster() throws Exception {
    enter("#import-source", "postgresql://old-server");
    press("#import-check");
    awaitText("Japanese_Japan.932");
    press("#import-close");

    press("#import-move");
    awaitText("disconnects the clients of old-server:5432");
    assertThat(get(() -> view.lookup("#import-yes").isDisabled())).isTrue();
    assertThat(hosts.alice.runs()).noneMatch(run -> run.argv().contains("start"));
    enter("#import-typed", hosts.spec().name());
    press("#import-yes");

    awaitText("192.168.137.201");
    assertThat(labels()).contains("public.orders is equal. Rows: 20000");
    assertThat(hosts.alice.runs()).anyMatch(run -> run.argv().contains("finish"));
  }

  private void enter(String field, String text) {
    WaitForAsyncUtils.waitForAsyncFx(60_000, () -> ((TextField) view.lookup(field)).setText(text));
  }

  private void press(String button) {
    WaitForAsyncUtils.waitForAsyncFx(60_000, () -> ((Button) view.lookup(button)).fire());
  }

  private String textOf(String field) {
    return get(() -> ((TextField) view.lookup(field)).getText());
  }

  private void awaitText(String text) throws Exception {
    WaitForAsyncUtils.waitFor(1, TimeUnit.MINUTES, () -> labels().contains(text));
  }

  private String labels() {
    return get(() ->
        view.lookupAll(".label").stream()
            .map(each -> ((Label) each).getText())
            .collect(Collectors.joining("\n")));
  }

  private static <T> T get(Callable<T> value) {
    return WaitForAsyncUtils.waitForAsyncFx(60_000, value);
  }
}
