package futago.ui.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.SplitBrainSide;
import futago.cluster.model.Tone;
import futago.cluster.reading.CapturedCluster;
import futago.cluster.reading.Situation;
import futago.operation.Proposal;
import futago.operation.action.ActionRequest;
import futago.text.Texts;
import futago.ui.diagram.Diagram;
import futago.ui.diagram.DiagramBuilderTest;
import futago.ui.diagram.Host;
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
    Diagram diagram = DiagramBuilderTest.of(partitioned());

    assertThat(diagram.hosts())
        .allSatisfy(host -> {
          assertThat(host.address()).isEqualTo(Host.Resource.RUNNING);
          assertThat(host.takesWrites()).isTrue();
          assertThat(host.disk()).isEqualTo(Host.Disk.DIVERGED);
        });
    assertThat(diagram.tally()).map(Diagram.Tally::tone).contains(Tone.BAD);
  }

  @Test
  void theEventsDoNotStopADatabaseThatKeptRunning() {
    var changes = new StatusDiff();
    changes.next(CapturedCluster.status("healthy"), Instant.EPOCH);
    List<EventEntry> events = changes.next(partitioned(), Instant.EPOCH);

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
