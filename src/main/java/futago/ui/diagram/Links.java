package futago.ui.diagram;

import futago.cluster.health.Replication;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NetworkLink;
import futago.practice.workshop.NetworkCut;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.Optional;

/// What connects the two nodes, as the diagram draws it.
///
/// @param replication the state of DRBD's connection
/// @param label that state in words
/// @param isCut whether DRBD's network is known to be cut
/// @param clientNetwork whether the client network works; empty unless DRBD has a network of its
///   own
public record Links(
    Replication.State replication,
    Replication.Direction direction,
    Message label,
    boolean isCut,
    Optional<Boolean> clientNetwork,
    Optional<Witness> witness) {

  static Links of(ClusterSpec spec, Observation seen, Faults faults) {
    Replication drbd = seen.health().replication();
    boolean cut = faults.cut() != NetworkCut.NONE;
    boolean interrupted = faults.stopReplication();
    Replication.State state =
        interrupted && !seen.status().splitBrain() ? Replication.State.WAITING : drbd.state();
    return new Links(
        state,
        interrupted ? Replication.Direction.NONE : drbd.direction(),
        cut ? Message.of("diagram.link.cut") : label(state, drbd, seen.status()),
        cut,
        Optional.of(
                faults.cut() != NetworkCut.ALL
                    && faults.off().isEmpty()
                    && clientNetworkWorks(seen.status()))
            .filter(_ -> spec.hasReplicationNetwork()),
        spec.witness().map(witness -> Witness.of(witness, seen.status(), faults)));
  }

  private static boolean clientNetworkWorks(ClusterStatus status) {
    return status.nodes().stream()
        .flatMap(report -> report.links().stream().limit(1))
        .allMatch(NetworkLink::connected);
  }

  private static Message label(Replication.State state, Replication drbd, ClusterStatus status) {
    return switch (state) {
      case CONNECTED -> Message.of("diagram.link.mirroring");
      case SYNCING ->
          drbd.percent()
              .map(done -> Message.of("diagram.link.syncing-percent", done.intValue()))
              .orElseGet(() -> Message.of("diagram.link.syncing"));
      case WAITING, CUT -> Message.of(interruption(status));
      case UNKNOWN -> Message.of("diagram.link.unknown");
    };
  }

  private static String interruption(ClusterStatus status) {
    if (status.hasRollbackConflict()) {
      return "diagram.link.conflict";
    }
    return status.splitBrain() ? "diagram.link.split-brain" : "diagram.link.waiting";
  }
}
