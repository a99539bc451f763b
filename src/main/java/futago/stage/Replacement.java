package futago.stage;

import futago.command.Facts;
import futago.platform.ResourceNames;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The replacement of a node by a new host, which `cluster.json` asks for or which is under way.
///
/// @param survivor the node that stays
/// @param newcomer the new host
/// @param old the node that leaves; it can have the newcomer's name and address
public record Replacement(NodeSpec survivor, NodeSpec newcomer, Member old, Progress progress) {
  /// The file that both nodes have until the replacement is complete. See [#note].
  public static final String NOTE = NodePaths.STATE + "/replacement";

  /// The line that the survivor adds to its note once the old node is out of the cluster.
  public static final String DETACHED_LINE = "detached";

  private static final Pattern MEMBER =
      Pattern.compile("(?m)^corosync name: (\\S+)\\ncorosync ring0_addr: (\\S+)$");
  private static final Pattern NOTED_OLD = Pattern.compile("(?m)^replacement old (\\S+) (\\S+)$");
  private static final Pattern CLUSTER_FILE = Pattern.compile("(?m)^(corosync|drbd|record) ");

  /// A node as Corosync's configuration lists it.
  public record Member(String name, String address) {}

  /// How far the replacement has come.
  public enum Progress {
    /// The newcomer is, or was, a node of a Futago cluster, so it must not be overwritten.
    HOST_IN_USE,
    NOT_BEGUN,
    BEGUN,
    DETACHED
  }

  /// Finds the replacement, if a running Corosync cluster has one node of the spec but not the
  /// other. A host that has lost its configuration counts as new, even under its old name.
  ///
  /// @param facts the answers to [HostFacts#PROBES] and [CommonProbes#resources], by node name
  static Optional<Replacement> find(ClusterSpec spec, Map<String, Facts> facts) {
    return spec.nodes().stream()
        .flatMap(node ->
            find(
                node,
                facts.get(node.name()).text(AppliedSpec.PROBE),
                spec.peerOf(node),
                facts.get(spec.peerOf(node).name()).text(AppliedSpec.PROBE))
                .stream())
        .filter(found ->
            CommonProbes.idsOf(facts.get(found.survivor().name())).contains(ResourceNames.GROUP))
        .findFirst();
  }

  /// Finds the replacement in which the given node stays.
  ///
  /// @param own that node's answer to [AppliedSpec#PROBE]
  /// @param peers its peer's answer
  static Optional<Replacement> find(NodeSpec node, String own, NodeSpec peer, String peers) {
    List<Member> members = members(MEMBER, own);
    if (members.stream().noneMatch(member -> member.name().equals(node.name()))) {
      return Optional.empty();
    }
    boolean noted = hasNoteLine(own, "survivor " + node.name());
    Optional<Member> notedOld = members(NOTED_OLD, own).stream().filter(_ -> noted).findFirst();
    String newLine = "new " + peer.name() + " " + peer.address();
    if (notedOld.isPresent() && hasNoteLine(own, newLine) && hasNoteLine(peers, newLine)) {
      Progress progress = hasNoteLine(own, DETACHED_LINE) ? Progress.DETACHED : Progress.BEGUN;
      return Optional.of(new Replacement(node, peer, notedOld.get(), progress));
    }
    boolean blank = !CLUSTER_FILE.matcher(peers).find();
    Progress progress = blank ? Progress.NOT_BEGUN : Progress.HOST_IN_USE;
    // The user has put the old node back into the spec before it was removed from the cluster.
    boolean abandoned =
        !hasNoteLine(own, DETACHED_LINE)
            && notedOld.equals(Optional.of(new Member(peer.name(), peer.address())));
    return members.stream()
        .filter(member -> !member.name().equals(node.name()))
        .findFirst()
        .or(() -> notedOld)
        .filter(old -> (noted && !abandoned) || blank || !old.name().equals(peer.name()))
        .map(old -> new Replacement(node, peer, old, progress));
  }

  private static List<Member> members(Pattern pattern, String answer) {
    return pattern
        .matcher(answer)
        .results()
        .map(match -> new Member(match.group(1), match.group(2)))
        .toList();
  }

  private static boolean hasNoteLine(String answer, String line) {
    return answer.lines().anyMatch(("replacement " + line)::equals);
  }

  /// Returns the content of [#NOTE] at the start. It lets a later run resume, because the old node
  /// disappears from the cluster's configuration halfway.
  public String note() {
    return """
    # Futago: node replacement, format 1
    survivor %s
    old %s %s
    new %s %s
    """
        .formatted(survivor.name(), old.name(), old.address(), newcomer.name(), newcomer.address());
  }

  /// Whether the replacement has come at least this far.
  public boolean hasReached(Progress wanted) {
    return progress.compareTo(wanted) >= 0;
  }
}
