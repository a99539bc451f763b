package futago.ui.drill;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.client.FakeDatabase;
import futago.cluster.client.ProbeTarget;
import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.CapturedCluster;
import futago.operation.drill.Drill;
import futago.operation.drill.DrillEnvironment;
import futago.operation.drill.DrillLog;
import futago.operation.drill.DrillOptions;
import futago.operation.drill.DrillPlan;
import futago.operation.drill.DrillResult;
import futago.text.Message;
import futago.ui.HeldWindow;
import futago.ui.drill.DrillModel.State;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests the model of the drills page without a window, using output captured from real nodes.
@Timeout(60)
class DrillModelTest {
  @TempDir private Path state;
  private final CapturedCluster cluster = new CapturedCluster("healthy");
  private final HeldWindow window = new HeldWindow();
  private final AtomicBoolean busy = new AtomicBoolean();
  private final FakeDatabase database = new FakeDatabase();
  private DrillLog log;
  private DrillModel model;

  @BeforeEach
  void open() {
    log = new DrillLog(state, "pgha");
    model =
        new DrillModel(
            DrillEnvironment.real(
                CapturedCluster.spec(), cluster.connections(), database, Optional.empty()),
            DrillOptions.DEFAULT,
            log,
            busy::get,
            window);
  }

  /// Requests the drill on a cluster in the given captured state.
  private void ask(String status, Drill drill) {
    model.update(CapturedCluster.status(status));
    model.choose(drill);
    model.requestConfirmation();
  }

  private void stands(Class<?> stand) {
    assertThat(model.state().get()).isInstanceOf(stand);
  }

  @Test
  void nothingCanBeBegunBeforeTheClusterWasSeen() {
    model.requestConfirmation();

    assertThat(model.plan().get()).isEmpty();
    stands(State.Choosing.class);
  }

  @Test
  void aClusterThatIsWholeCanBeTried() {
    model.update(CapturedCluster.status("healthy"));

    assertThat(model.plan().get().orElseThrow()).isInstanceOf(DrillPlan.Ready.class);
    model.requestConfirmation();
    stands(State.Confirming.class);
    model.dismiss();
    stands(State.Choosing.class);
  }

  private static ClusterStatus differingBy(int kib) {
    return new CapturedCluster("healthy").hasDifferences(kib).status();
  }

  @Test
  void knownDifferencesNeedTheirAmountTyped() {
    model.update(differingBy(9644));
    model.requestConfirmation();

    assertThat(model.isConfirmation("")).isFalse();
    assertThat(model.isConfirmation("9644")).isTrue();
  }

  @Test
  void theConfirmationClosesIfDifferencesAreFoundWhileItIsOpen() {
    ask("healthy", Drill.SWITCHOVER);

    model.update(differingBy(0));
    stands(State.Confirming.class);
    model.update(differingBy(9644));
    stands(State.Refused.class);
  }

  @Test
  void aDegradedClusterCannotBeDrilled() {
    model.update(CapturedCluster.status("offline-bob"));
    model.requestConfirmation();

    assertThat(model.plan().get().orElseThrow())
        .isInstanceOfSatisfying(
            DrillPlan.Refused.class, refused -> assertThat(refused.why()).isNotEmpty());
    stands(State.Choosing.class);
  }

  @Test
  void whileSomethingElseIsDoneNothingBegins() {
    model.update(CapturedCluster.status("healthy"));
    busy.set(true);
    model.requestConfirmation();

    stands(State.Choosing.class);
  }

  @Test
  void whatEndangersDataWantsItsOwnName() {
    ask("healthy", Drill.CLUSTER_LINK);

    model.confirm("yes");
    assertThat(model.isBusy()).isFalse();
    assertThat(model.isConfirmation(" cluster-link ")).isTrue();
    assertThat(model.isConfirmation("replication-link")).isFalse();

    model.choose(Drill.KILL);
    assertThat(model.isConfirmation("")).isTrue();
    stands(State.Choosing.class);
  }

  @Test
  void whatIsAgreedToIsLookedAtOnceMoreBeforeItIsDone() throws Exception {
    ask("healthy", Drill.KILL);
    cluster.shows("offline-bob");
    model.confirm("");
    assertThat(model.isBusy()).isTrue();
    model.choose(Drill.SWITCHOVER);
    assertThat(model.chosen().get()).isEqualTo(Drill.KILL);

    window.until(model.state(), State.Refused.class);

    assertThat(model.isBusy()).isFalse();
    assertThat(database.now()).isZero();
  }

  @Test
  void withoutADatabaseForTheClientNothingIsDone() throws Exception {
    database.down(0, Long.MAX_VALUE);
    ask("healthy", Drill.KILL);
    model.confirm("");

    window.until(model.state(), State.Refused.class);

    assertThat(((State.Refused) model.state().get()).why().getFirst().what().key())
        .isEqualTo("drill.refused.no-database");
  }

  @Test
  void aStaleLockIsBrokenOnRequest() throws Exception {
    cluster.lockedByCarol(600);
    database.down(0, Long.MAX_VALUE);
    ask("healthy", Drill.KILL);
    model.confirm("");
    window.until(model.state(), State.Locked.class);

    model.breakLock();

    // The client connects only when the drill holds both locks.
    window.until(model.state(), State.Refused.class);
    assertThat(((State.Refused) model.state().get()).why().getFirst().what().key())
        .isEqualTo("drill.refused.no-database");
  }

  @Test
  void theLockOfAnActiveRunCannotBeBroken() throws Exception {
    cluster.lockedByCarol(5);
    ask("healthy", Drill.KILL);
    model.confirm("");
    window.until(model.state(), State.Refused.class);

    model.breakLock();

    assertThat(((State.Refused) model.state().get()).why().getFirst().what().key())
        .isEqualTo("remote.lock.held");
  }

  @Test
  void anInternalErrorEndsTheDrill() {
    ProbeTarget broken =
        () -> {
          throw new IllegalStateException("while connecting");
        };
    model =
        new DrillModel(
            DrillEnvironment.real(
                CapturedCluster.spec(), cluster.connections(), broken, Optional.empty()),
            DrillOptions.DEFAULT,
            log,
            busy::get,
            window);
    ask("healthy", Drill.KILL);

    model.confirm("");

    window.until(model.state(), State.Failed.class);
    assertThat(model.isBusy()).isFalse();
    assertThat(model.isPossible()).isTrue();
  }

  @Test
  void earlierResultsAreReadAndTheLastOfEachKindIsKnown() throws Exception {
    log.add(result(Drill.KILL, 3_000, 0, List.of()));
    log.add(result(Drill.KILL, 2_000, 0, List.of()));
    log.add(result(Drill.SWITCHOVER, 1_000, 0, List.of()));
    model.load();
    window.take().run();

    assertThat(model.history().all().get()).hasSize(3);
    assertThat(model.history().last(Drill.KILL).orElseThrow().downtimeMillis()).isEqualTo(2_000);
    assertThat(model.history().last(Drill.POWER_OFF)).isEmpty();
  }

  static DrillResult result(Drill drill, long down, long lost, List<Message> unmet) {
    return new DrillResult(
        "pgha",
        drill,
        Instant.parse("2026-11-23T05:30:00Z"),
        false,
        "alice",
        Optional.of("alice"),
        true,
        down,
        List.of(down),
        Optional.of(down + 8_000),
        Optional.of(new DrillResult.Rows(1_234, lost, 0)),
        true,
        unmet,
        List.of(),
        Optional.of("debian-corosync"));
  }
}
