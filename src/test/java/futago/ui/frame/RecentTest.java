package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.Journal;
import futago.engine.Plan;
import futago.engine.RunEvent;
import futago.engine.RunOptions;
import futago.engine.StepId;
import futago.text.Message;
import futago.ui.ScriptedRuns;
import futago.ui.UiFixture;
import futago.ui.home.LastRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the summary of the last run that is offered at startup, and handling of corrupt settings.
class RecentTest {
  @TempDir private Path home;

  private final Plan plan = UiFixture.plan();

  private List<RunEvent> run(ScriptedRuns runs) throws Exception {
    var events = new ArrayList<RunEvent>();
    var end = new CountDownLatch(1);
    runs.begin(RunOptions.defaults(), false, events::add, _ -> end.countDown());
    assertThat(end.await(20, TimeUnit.SECONDS)).isTrue();
    return events;
  }

  private Message lastOf(List<RunEvent> events) throws Exception {
    try (var journal = Journal.begin(home, plan.spec().name(), Instant.now())) {
      events.forEach(journal::onEvent);
    }
    return LastRun.of(home, plan.spec().name()).orElseThrow().what();
  }

  @Test
  void saysThatARunCameToItsEnd() throws Exception {
    assertThat(lastOf(run(new ScriptedRuns(plan)))).isEqualTo(Message.of("ui.recent.done"));
  }

  @Test
  void saysWhereItFailed() throws Exception {
    assertThat(lastOf(run(new ScriptedRuns(plan).failing("drbd.start"))))
        .isEqualTo(Message.of("ui.recent.failed", StepId.of("drbd.start").title()));
  }

  @Test
  void saysWhereItBrokeOff() throws Exception {
    List<RunEvent> events = run(new ScriptedRuns(plan));
    int middle =
        events.indexOf(
            events.stream()
                .filter(event ->
                    event instanceof RunEvent.Started started
                        && started.step().value().equals("drbd.disk"))
                .findFirst()
                .orElseThrow());
    assertThat(lastOf(events.subList(0, middle + 1)))
        .isEqualTo(Message.of("ui.recent.stopped", StepId.of("drbd.disk").title()));
  }

  private Settings read(String text) throws IOException {
    Path file = home.resolve(".config/futago/window.json");
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    return new SettingsFile(Map.of(), home).read();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "null", "[]", "{", "{\"recent\": 7}", "{\"recent\": [null]}", "\u0000"})
  void nonsenseIsNothing(String text) throws IOException {
    assertThat(read(text)).isEqualTo(Settings.none());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"x\": 1e308, \"y\": 0, \"width\": 800, \"height\": 600}",
        "{\"x\": 0, \"y\": 0, \"width\": -800, \"height\": 600}",
        "{\"x\": 0, \"y\": 0, \"width\": 0, \"height\": 1e9}"
      })
  void aPlaceThatIsNoneIsForgotten(String place) throws IOException {
    assertThat(read("{\"place\": " + place + "}").place()).isEmpty();
    assertThat(read("{\"place\": {\"x\": 10, \"y\": 10, \"width\": 800, \"height\": 600}}").place())
        .isPresent();
  }

  @Test
  void theZoomIsOptionalAndMustBeReadable() throws IOException {
    assertThat(read("{\"maximized\": true, \"theme\": \"dark\"}"))
        .returns(true, Settings::maximized)
        .satisfies(old -> assertThat(old.zoom()).isEmpty());
    assertThat(read("{\"maximized\": false, \"zoom\": 0}").zoom()).isEmpty();
    assertThat(read("{\"maximized\": false, \"zoom\": 1.21}").zoom()).contains(1.21);
  }

  @Test
  void namesThatAreNoFilesAreForgotten() throws IOException {
    assertThat(read("{\"recent\": [\"\\u0000\", \"relative\", \"/a b\", \"\"]}").recent())
        .containsExactly("/a b");
  }

  @Test
  void aLargeFileIsNotRead() throws IOException {
    assertThat(read("{\"theme\": \"" + "x".repeat(1 << 20) + "\"}")).isEqualTo(Settings.none());
  }
}
