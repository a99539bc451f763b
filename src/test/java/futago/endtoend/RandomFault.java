package futago.endtoend;

import static futago.endtoend.WitnessRecord.WITNESS;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A fault that [FaultSwitch] can begin and end.
///
/// @param target a machine, or for the cuts of links, [#LINKS]
record RandomFault(Kind kind, String target) {
  static final String LINKS = "the nodes";

  enum Kind {
    POWER_CUT,
    PAUSE,
    /// The node drops the tunnel's packets, while Corosync's still arrive.
    TUNNEL_FAILURE,
    MAIN_LINK_CUT,
    REPLICATION_LINK_CUT,
    BOTH_LINKS_CUT,
    /// Between the witness and the target.
    WITNESS_LINK_CUT,
    COROSYNC_STALL,
    CONTROLLER_STALL,
    QDEVICE_STALL,
    RECORD_STALL,
    QNETD_STALL,
    SSHD_STALL
  }

  /// Returns the faults that a cluster with these protections can have.
  static List<RandomFault> allOf(List<String> nodes, List<LabProtection> protections) {
    var faults = new ArrayList<RandomFault>();
    add(faults, nodes, Kind.POWER_CUT, Kind.PAUSE);
    add(faults, List.of(LINKS), Kind.MAIN_LINK_CUT);
    if (protections.contains(LabProtection.NETWORK)) {
      add(faults, List.of(LINKS), Kind.REPLICATION_LINK_CUT, Kind.BOTH_LINKS_CUT);
    }
    if (protections.contains(LabProtection.WITNESS)) {
      add(faults, nodes, Kind.TUNNEL_FAILURE, Kind.WITNESS_LINK_CUT, Kind.RECORD_STALL);
      add(faults, nodes, Kind.COROSYNC_STALL, Kind.CONTROLLER_STALL, Kind.QDEVICE_STALL);
      add(faults, List.of(WITNESS), Kind.POWER_CUT, Kind.PAUSE, Kind.QNETD_STALL, Kind.SSHD_STALL);
    }
    return List.copyOf(faults);
  }

  private static void add(List<RandomFault> faults, List<String> targets, Kind... kinds) {
    for (Kind kind : kinds) {
      targets.forEach(target -> faults.add(new RandomFault(kind, target)));
    }
  }

  /// Where the fault is made. Two faults can overlap only if their subjects differ.
  String subject() {
    return kind == Kind.WITNESS_LINK_CUT ? WITNESS : target;
  }

  boolean stops(String machine) {
    return (kind == Kind.POWER_CUT || kind == Kind.PAUSE) && target.equals(machine);
  }

  boolean separatesTheNodes() {
    return kind == Kind.TUNNEL_FAILURE || target.equals(LINKS);
  }

  /// Whether the node lacks the witness's vote or its record.
  boolean takesTheWitnessFrom(String node) {
    return target.equals(WITNESS) || (kind == Kind.WITNESS_LINK_CUT && target.equals(node));
  }

  /// Whether Pacemaker might be unable to decide or to act.
  boolean stallsTheCluster() {
    return kind == Kind.COROSYNC_STALL
        || kind == Kind.CONTROLLER_STALL
        || kind == Kind.QDEVICE_STALL;
  }

  @Override
  public String toString() {
    return "%s (%s)".formatted(kind.name().toLowerCase(Locale.ROOT).replace('_', ' '), target);
  }
}
