package futago.cluster.reading;

import futago.cluster.model.NodeReport;
import futago.cluster.model.WitnessVote;
import futago.command.Facts;
import futago.command.Probe;
import futago.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads whether a node has the witness's vote, if the spec has a witness. See
/// corosync-quorumtool(8).
final class WitnessVoteQuery {
  private static final Probe PROBE = Probe.unchecked("quorum", "corosync-quorumtool -s");

  private static final Pattern EXPECTED = Pattern.compile("(?m)^Expected votes: +3$");

  /// The witness is listed with node ID 0, and has 0 votes while it is not voting.
  private static final Pattern VOTES = Pattern.compile("(?m)^ *0 +1 +Qdevice");

  private WitnessVoteQuery() {}

  static List<Probe> of(ClusterSpec spec) {
    return spec.witness().isPresent() ? List.of(PROBE) : List.of();
  }

  /// Whether the node has the vote; empty if the node expects no witness.
  static Optional<Boolean> hasVote(Facts facts) {
    return facts.answers().containsKey(PROBE.name())
        ? hasVote(facts.of(PROBE).output())
        : Optional.empty();
  }

  static Optional<Boolean> hasVote(String output) {
    return EXPECTED.matcher(output).find()
        ? Optional.of(VOTES.matcher(output).find())
        : Optional.empty();
  }

  static Optional<WitnessVote> vote(ClusterSpec spec, List<NodeAnswer> answers) {
    return spec.witness()
        .map(witness ->
            new WitnessVote(witness.address(), nodes(answers, true), nodes(answers, false)));
  }

  private static List<String> nodes(List<NodeAnswer> answers, boolean have) {
    return answers.stream()
        .filter(answer -> answer.witness().equals(Optional.of(have)))
        .map(NodeAnswer::report)
        .map(NodeReport::node)
        .toList();
  }
}
