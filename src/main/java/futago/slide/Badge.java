package futago.slide;

import futago.engine.Plan;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;

/// The label of a node on a slide, as in the 2014 talk.
///
/// @param role the node's role in this plan
/// @param node the node's name
public record Badge(Role role, String node) {
  public enum Role {
    ACT,
    SBY,
    /// The quorum device, which only votes.
    WITNESS,
    /// A host outside the cluster, such as a node that is being replaced.
    OTHER
  }

  /// Returns the badge of a host in a plan.
  public static Badge of(Plan plan, NodeSpec node) {
    Role outside = node.name().equals(WitnessSpec.NAME) ? Role.WITNESS : Role.OTHER;
    Role standby = node.name().equals(plan.sby().name()) ? Role.SBY : outside;
    return new Badge(node.name().equals(plan.act().name()) ? Role.ACT : standby, node.name());
  }

  /// Returns the badge that the node has while the given node is active.
  public Badge withActive(String active) {
    return role == Role.ACT || role == Role.SBY
        ? new Badge(node.equals(active) ? Role.ACT : Role.SBY, node)
        : this;
  }

  @Override
  public String toString() {
    return switch (role) {
      case ACT, SBY -> role + " " + node;
      case WITNESS -> role.name();
      case OTHER -> node;
    };
  }
}
