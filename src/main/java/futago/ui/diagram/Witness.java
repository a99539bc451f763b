package futago.ui.diagram;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Tone;
import futago.cluster.model.WitnessVote;
import futago.spec.WitnessSpec;
import java.util.List;

/// The third machine, as the diagram draws it.
///
/// @param votesFor the nodes that have its vote
/// @param votes how many of the three votes the best-connected node has
public record Witness(String address, State state, List<String> votesFor, int votes) {

  /// What the witness is doing.
  public enum State {
    VOTING("diagram.witness.voting", Tone.GOOD),
    /// It votes for one side of a partition.
    CHOSE("diagram.witness.chose", Tone.GOOD),
    SILENT("diagram.witness.silent", Tone.WARN),
    OFF("diagram.host.off", Tone.WARN),
    UNKNOWN("diagram.host.unknown", Tone.PLAIN);

    final String label;
    final Tone tone;

    State(String label, Tone tone) {
      this.label = label;
      this.tone = tone;
    }
  }

  static Witness of(WitnessSpec spec, ClusterStatus status, Faults faults) {
    WitnessVote vote = status.witness().orElse(new WitnessVote("", List.of(), List.of()));
    List<String> votesFor =
        vote.givenTo().stream()
            .filter(node -> !faults.isWitnessOff() && !faults.off().contains(node))
            .toList();
    long members =
        status.currentView().stream()
            .flatMap(view -> view.nodes().stream())
            .filter(node -> node.online() && !faults.off().contains(node.name()))
            .count();
    return new Witness(
        spec.address(),
        faults.isWitnessOff() ? State.OFF : state(vote, status),
        votesFor,
        (int) members + (votesFor.isEmpty() ? 0 : 1));
  }

  private static State state(WitnessVote vote, ClusterStatus status) {
    if (vote.givenTo().isEmpty()) {
      return vote.missedBy().isEmpty() ? State.UNKNOWN : State.SILENT;
    }
    return status.partitioned() && vote.givenTo().size() == 1 ? State.CHOSE : State.VOTING;
  }
}
