package futago.ui.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.PollMemory;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.SplitBrainSide;
import futago.cluster.model.Tone;
import futago.cluster.reading.CapturedCluster;
import futago.cluster.reading.Situation;
import futago.operation.Proposal;
import futago.operation.action.ActionRequest;
import futago.text.Texts;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Tests how the diagram, the event list and the repair panel show a split brain.
class SplitBrainViewTest {
  private static final Texts ENGLISH = Texts.in(Locale.ENGLISH);

  /// Each node runs the database and counts the other as offline.
  static ClusterStatus partitioned() {
    return Situation.of(
            List.of(
                "pacemaker-2.1.5 split-brain-both-primary",
                "both: crm_mon.xml = @pacemaker-2.1.5/offline-bob/alice.crm_mon.xml",
                "bob: bob -> BOB",
                "bob: alice -> bob",
                "bob: BOB -> alice"))
        .status();
  }

  @Test
  void bothDatabasesAndBothAddressesAreDrawn() {
    Diagram picture = new DiagramBuilder(CapturedCluster.spec()).of(partitioned(), PollMemory.NONE);

    assertThat(picture.nodes())
        .allSatisfy(
            node ->
                assertThat(node.blocks())
                    .anyMatch(
                        block ->
                            block.kind() == ResourceBlock.Kind.DATABASE
                                && block.tone() == Tone.BAD));
    assertThat(picture.nodes().getFirst().health().hasAddress()).isTrue();
    assertThat(picture.nodes().getLast().blocks())
        .map(ResourceBlock::title)
        .contains("192.168.137.201");
    assertThat(ENGLISH.format(picture.nodes().getLast().health().label()))
        .isEqualTo("cut off from its peer");
  }

  @Test
  void theEventsDoNotStopADatabaseThatKeptRunning() {
    List<EventEntry> events =
        StatusDiff.between(CapturedCluster.status("healthy"), partitioned(), Instant.EPOCH);

    assertThat(events)
        .map(event -> ENGLISH.format(event.what()))
        .contains("pgsql started on bob")
        .noneMatch(text -> text.matches("pgsql .* on alice"));
  }

  @Test
  void theRepairOpensBeforeTheReconnectionAndKeepsComparing() throws Exception {
    var cluster = new CapturedCluster("split-brain-both-primary");
    var window = new LinkedBlockingQueue<Runnable>();
    var model = new ClusterModel(CapturedCluster.spec(), InstantSource.fixed(Instant.EPOCH), 1);
    var actions =
        new ActionModel(model, cluster.worker(InstantSource.system(), window::add), window::add);
    model.update(partitioned());
    try {
      actions.choose(
          actions.offers().get().stream()
              .filter(offer -> offer.id().equals("repair"))
              .findFirst()
              .orElseThrow());
      assertThat(actions.awaitingNodeName().get()).isPresent();
      assertThat(actions.offerFor("bob", true).orElseThrow().isPossible()).isFalse();
      window.poll(1, TimeUnit.MINUTES).run();
      List<SplitBrainSide> first = actions.sides().get();

      model.update(cluster.shows("split-brain-detected").status());
      window.poll(1, TimeUnit.MINUTES).run();

      assertThat(actions.sides().get()).hasSize(2).isNotEqualTo(first);
      assertThat(actions.canSave()).isTrue();
    } finally {
      actions.stop();
    }
  }

  @Test
  void theLosingSideIsSavedBeforeItIsDiscarded() {
    var cluster = new CapturedCluster("split-brain-detected");
    var plan =
        (Proposal.Ready)
            cluster.actions().plan(new ActionRequest.Repair("alice", true), cluster.status());

    assertThat(plan.plan().actions().toString())
        .containsSubsequence("secondary", "pg_dumpall", "--discard-my-data");
  }
}
