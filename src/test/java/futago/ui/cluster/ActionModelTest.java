package futago.ui.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.CapturedCluster;
import futago.operation.OperationResult;
import futago.text.Message;
import futago.text.Texts;
import futago.ui.HeldWindow;
import futago.ui.plan.OperationState;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ActionModelTest {
  private final TurnedClock clock =
      new TurnedClock(Instant.parse("2026-11-23T05:51:10Z"), ZoneOffset.UTC);
  private final CapturedCluster cluster = new CapturedCluster("healthy");
  private final ClusterModel model = new ClusterModel(CapturedCluster.spec(), clock, 1);
  private final HeldWindow window = new HeldWindow();
  private final ActionModel actions =
      new ActionModel(model, cluster.worker(InstantSource.system(), window), window);

  private ActionOffer offer(String id) {
    return actions.offers().get().stream()
        .filter(each -> each.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  private List<String> labels() {
    Texts texts = Texts.in(Locale.ENGLISH);
    return actions.offers().get().stream().map(each -> texts.format(each.label())).toList();
  }

  private void isRefused(String id, String... why) {
    assertThat(offer(id).isPossible()).isFalse();
    assertThat(offer(id).obstacle()).extracting(Message::key).containsExactly(why);
  }

  /// Asserts that the action's state has the given type, and returns the state.
  private <T> T stateAs(Class<T> kind) {
    assertThat(actions.operation().state().get()).containsInstanceOf(kind);
    return kind.cast(actions.operation().state().get().orElseThrow());
  }

  private OperationResult resultOf(String id) {
    actions.choose(offer(id));
    assertThat(actions.isBusy()).isFalse();
    actions.operation().confirm();
    assertThat(actions.isBusy()).isTrue();
    window.until(() -> !actions.isBusy());
    return stateAs(OperationState.Ended.class).result();
  }

  @Test
  void beforeTheClusterIsReadNothingCanBeDoneAndThatIsSaid() {
    assertThat(actions.offers().get()).noneMatch(ActionOffer::isPossible);
    isRefused("switchover", "ui.cluster.action.not-read", "ui.cluster.action.wait");
  }

  @Test
  void anActionThatStartsTheDatabaseChecksItsAddress() {
    cluster.shows("failed-stopped").findsAddressAt("52:54:00:12:34:56");
    model.update(CapturedCluster.status("failed-stopped"));

    actions.choose(offer("cleanup"));
    window.until(() -> !actions.isBusy());

    assertThat(stateAs(OperationState.Confirming.class).proposal().warnings())
        .extracting(Message::key)
        .contains("address.taken");
  }

  @Test
  void theLabelsNameTheNodes() {
    model.update(CapturedCluster.status("healthy"));

    assertThat(labels())
        .containsExactly(
            "Switch over to bob",
            "Put alice in standby",
            "Put bob in standby",
            "Clean up",
            "Maintenance",
            "Reconnect DRBD",
            "Free up space",
            "Repair split brain",
            "Use stale data");

    model.update(CapturedCluster.status("standby-bob"));

    assertThat(labels()).contains("Bring bob online");
  }

  @Test
  void whatMakesNoSenseNowSaysWhy() {
    model.update(CapturedCluster.status("offline-bob"));

    isRefused("switchover", "cluster.refused.not-online", "cluster.refused.not-online.cure");
    isRefused("repair", "cluster.refused.drbd-unseen", "cluster.refused.drbd-unseen.cure");
    actions.choose(offer("switchover"));
    stateAs(OperationState.Impossible.class);
  }

  @Test
  void nothingIsDoneByAStateThatIsOld() {
    model.update(CapturedCluster.status("healthy"));
    assertThat(offer("switchover").isPossible()).isTrue();

    clock.turn(30);
    model.tick();

    assertThat(offer("switchover").isPossible()).isFalse();
  }

  @Test
  void aSwitchoverIsShownAgreedToDoneAndTold() {
    model.update(CapturedCluster.status("healthy"));
    cluster.takes("bob", "crm_resource", () -> cluster.shows("moved-constraints-left"));
    cluster.takes("alice", "crm_resource", () -> cluster.shows("moved-constraints-left"));
    actions.choose(offer("switchover"));
    assertThat(stateAs(OperationState.Confirming.class).proposal().announcement())
        .containsExactly(Message.of("cluster.expect.switchover", "alice", "bob"));

    assertThat(resultOf("switchover")).isInstanceOf(OperationResult.Done.class);

    assertThat(model.status().orElseThrow().groupOn()).contains("bob");
    assertThat(model.observedEvents().get())
        .extracting(happening -> happening.what().key())
        .startsWith("ui.cluster.event.ended")
        .endsWith("ui.cluster.event.asked");
    actions.dismiss();
    assertThat(actions.operation().state().get()).isEmpty();
  }

  @Test
  void differencesThatAreFoundDuringThePromptNeedATypedConfirmation() {
    model.update(CapturedCluster.status("healthy"));
    actions.choose(offer("switchover"));
    model.update(cluster.hasDifferences(9644).status());

    actions.operation().confirm();

    stateAs(OperationState.Impossible.class);
    actions.choose(offer("switchover"));
    assertThat(stateAs(OperationState.Confirming.class).typed())
        .hasValueSatisfying(typed -> assertThat(typed.expected()).isEqualTo("9644"));
  }

  @Test
  void aFailureIsToldWithItsReason() {
    model.update(CapturedCluster.status("healthy"));
    cluster.fails("alice", "crm_attribute", "no such thing").fails("bob", "crm_attribute", "no");

    assertThat(resultOf("standby-bob"))
        .isInstanceOfSatisfying(
            OperationResult.Failed.class,
            failed -> assertThat(failed.why().what().key()).isEqualTo("cluster.failed.command"));
  }

  /// Minutes can pass between the prompt and the confirmation.
  @Test
  void whatHasBecomeSomethingElseMeanwhileIsShownFirst() {
    model.update(CapturedCluster.status("healthy"));
    actions.choose(offer("switchover"));

    model.update(CapturedCluster.status("offline-bob"));
    actions.operation().confirm();

    assertThat(actions.isBusy()).isFalse();
    stateAs(OperationState.Impossible.class);
  }

  @Test
  void whileSomethingRunsNothingElseBeginsAndItCanBeStopped() throws Exception {
    model.update(CapturedCluster.status("healthy"));
    var begun = new CountDownLatch(1);
    cluster.hangs("crm_attribute", begun);
    actions.choose(offer("standby-bob"));
    actions.operation().confirm();
    begun.await();
    OperationState running = actions.operation().state().get().orElseThrow();

    actions.choose(offer("cleanup"));
    actions.dismiss();
    assertThat(actions.operation().state().get()).contains(running);

    actions.stop();
    window.until(() -> !actions.isBusy());
    assertThat(model.observedEvents().get().getFirst().what().key())
        .isEqualTo("ui.cluster.event.taken-back");
  }
}
