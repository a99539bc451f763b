package futago.ui.cluster;

import futago.cluster.health.Headline;
import futago.cluster.health.ServiceState;
import futago.cluster.model.Finding;
import futago.cluster.model.NextStep;
import futago.cluster.model.Tone;
import futago.cluster.model.Topic;
import futago.practice.workshop.NetworkCut;
import futago.spec.Advice;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.ui.diagram.Faults;
import futago.ui.diagram.Observation;
import java.util.Optional;

/// What the Cluster page says: the nodes' last answers, corrected by what the GUI has learned
/// since.
///
/// @param needsBackups whether the cluster holds real data
record Verdict(
    ClusterSpec spec, Observation seen, Faults faults, Clients clients, boolean needsBackups) {
  /// What the GUI's own database clients know.
  enum Clients {
    /// The downtime counter is running.
    BLOCKED,
    /// The test client has just committed a row.
    WRITING,
    /// The SQL tab has lost its connection since the last poll.
    DISCONNECTED,
    UNKNOWN
  }

  Headline headline() {
    return outageCorrection()
        .or(this::redundancyCorrection)
        .orElseGet(() -> needsBackups ? polled().requiringBackups(spec, seen.status()) : polled());
  }

  /// The headline is red for as long as the diagram shows an outage.
  Tone tone() {
    return outageCorrection()
        .map(Headline::tone)
        .orElseGet(() ->
            clients == Clients.BLOCKED ? Tone.BAD : ServiceState.toneOf(headline(), seen.status()));
  }

  /// Present if an outage has begun or ended since the last poll.
  Optional<Headline> outageCorrection() {
    ServiceState service = faults.serviceIn(seen.status());
    if (faults.off().size() == spec.nodes().size()) {
      return say("cluster.now.both-off", Tone.BAD, NextStep.POWER_ON);
    }
    if (is(Finding.Kind.OUTAGE)) {
      return say("cluster.now.client-writes", Tone.BUSY)
          .filter(_ -> clients == Clients.WRITING && service == ServiceState.DOWN);
    }
    if (faults.stopActiveNodeOf(seen.status())) {
      return say("cluster.now.active-off", Tone.BAD);
    }
    if (clients == Clients.DISCONNECTED && polled().tone() == Tone.GOOD) {
      return say("cluster.now.sql-lost", Tone.BUSY);
    }
    return say("cluster.now.client-blocked", Tone.BAD)
        .filter(_ ->
            clients == Clients.BLOCKED
                && service == ServiceState.UP
                && polled().tone() != Tone.BAD);
  }

  /// Present if the last poll still counts on a machine that is gone, or does not know why the
  /// witness is missing.
  private Optional<Headline> redundancyCorrection() {
    boolean explainsPoll =
        faults.isWitnessOff()
            && polled().summary().subject().topic() == Topic.WITNESS
            && faults.serviceIn(seen.status()) == ServiceState.UP;
    if (!seen.status().hasFullRedundancy() && !is(Finding.Kind.REJOINING) && !explainsPoll) {
      return Optional.empty();
    }
    if (faults.off().contains(spec.peerOf(active()).name())) {
      return say("cluster.now.standby-off", Tone.WARN, NextStep.POWER_ON);
    }
    if (faults.isWitnessOff() && faults.cut() == NetworkCut.NONE) {
      return say("cluster.now.witness-off", Tone.WARN, NextStep.POWER_ON);
    }
    boolean canSplit = faults.cut() == NetworkCut.ALL && !Advice.of(spec).isSafe();
    return say(canSplit ? "cluster.now.cut-unprotected" : "cluster.now.cut", Tone.WARN)
        .filter(_ -> faults.cut() != NetworkCut.NONE);
  }

  private Headline polled() {
    return seen.health().headline();
  }

  private boolean is(Finding.Kind kind) {
    return polled().summary().kind() == kind;
  }

  private NodeSpec active() {
    return seen.status().groupOn().equals(Optional.of(spec.secondNode().name()))
        ? spec.secondNode()
        : spec.firstNode();
  }

  private Optional<Headline> say(String key, Tone tone) {
    return say(key, tone, NextStep.NONE);
  }

  private Optional<Headline> say(String key, Tone tone, NextStep step) {
    return Optional.of(
        new Headline(
            Finding.of(key, active().name(), spec.peerOf(active()).name()).withStep(step),
            tone,
            polled().rest()));
  }
}
