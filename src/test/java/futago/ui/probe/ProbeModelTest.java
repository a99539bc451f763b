package futago.ui.probe;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.client.ProbeTarget;
import futago.cluster.health.History;
import futago.text.Message;
import futago.ui.HeldWindow;
import futago.ui.probe.ProbeModel.State;
import futago.ui.theme.Value;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ProbeModelTest {
  private final HeldDatabase database = new HeldDatabase();
  private final HeldWindow window = new HeldWindow();
  private final ProbeModel model =
      new ProbeModel(
          database, database, Duration.ofMillis(100), InstantSource.fixed(Instant.EPOCH), window);

  private <T extends State> T await(Class<T> stand) {
    return window.until(model.state(), stand);
  }

  @Test
  void measuresUntilItIsStoppedAndCountsItsRows() {
    database.database().down(1_000, 2_900);
    database.holdAt(Duration.ofSeconds(5));
    model.start();
    await(State.Running.class);
    database.awaitHeld();
    assertThat(model.isBusy()).isTrue();

    model.stop();
    database.letGo();
    State.Finished over = await(State.Finished.class);

    assertThat(over.result().longestOutageMillis()).isEqualTo(2_100);
    assertThat(over.result().lost()).isZero();
    assertThat(model.isBusy()).isFalse();
    assertThat(model.timeline().shown().get().lastOutageMillis()).isEqualTo(2_100);
    assertThat(database.database().hasNoTable()).isTrue();
  }

  @Test
  void aLatePollDoesNotReopenAnOutageThatTheClientSawEnd() {
    var now = new AtomicReference<>(Instant.EPOCH);
    var polls = new PolledOutages(Duration.ofMinutes(1));
    var downtime = new Downtime(model, polls, new Value<>(History.NONE), now::get, 1);
    polls.runs("alice", now.get().minusSeconds(5));
    database.database().down(1_000, 2_900);
    database.holdAt(Duration.ofSeconds(5));
    model.start();
    await(State.Running.class);
    database.awaitHeld();
    model.stop();
    database.letGo();
    await(State.Finished.class);

    polls.down(now.updateAndGet(time -> time.plusSeconds(5)));
    assertThat(downtime.reading().get())
        .isEqualTo(new Downtime.Reading(2_100, Optional.empty(), Downtime.Source.CLIENT));

    polls.down(now.updateAndGet(time -> time.plusSeconds(20)));
    assertThat(downtime.reading().get().since()).isPresent();
  }

  @Test
  void withoutADatabaseItSaysWhatTheDriverSaysAndMayBeginAgain() {
    database.database().down(0, Long.MAX_VALUE);
    for (int attempt = 0; attempt < 2; attempt++) {
      model.start();
      assertThat(model.state().get()).isInstanceOf(State.Starting.class);
      assertThat(await(State.Failed.class).reason())
          .isEqualTo(Message.of("ui.probe.failed", "down"));
      assertThat(model.isBusy()).isFalse();
    }
  }

  @Test
  void whileItMeasuresItDoesNotBeginTwice() {
    database.holdAt(Duration.ofSeconds(1));
    model.start();
    database.awaitHeld();
    model.start();
    await(State.Running.class);

    model.close();
    await(State.Off.class);
    assertThat(window.waiting()).isZero();
  }

  @Test
  void anInternalErrorEndsTheProbe() {
    ProbeTarget broken =
        () -> {
          throw new IllegalStateException("while connecting");
        };
    var failing =
        new ProbeModel(
            broken, database, Duration.ofMillis(100), InstantSource.fixed(Instant.EPOCH), window);

    failing.start();

    window.until(failing.state(), State.Failed.class);
    assertThat(failing.isBusy()).isFalse();
  }
}
