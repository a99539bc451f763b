package futago.simulator.pacemaker.tool;

import futago.simulator.pacemaker.cib.Element;
import java.util.Optional;

/// The location constraints that moving a resource creates. Pacemaker 1.0 names the node in a rule;
/// later versions name it in the constraint itself.
///
/// @param old whether this is Pacemaker 1.0
record MoveConstraints(boolean old, String resource) {
  private String preferId() {
    return "cli-prefer-" + resource;
  }

  private String banId(String node) {
    return old ? "cli-standby-" + resource : "cli-ban-" + resource + "-on-" + node;
  }

  /// Returns the constraints section with a preference for `to` and a ban on `from`, each if
  /// present.
  Element move(Element section, Optional<String> to, Optional<String> from) {
    // A plain ban keeps earlier bans on other nodes.
    Element moved =
        to.isPresent() || old
            ? section.without(this::isOurs)
            : section.without(each ->
                each.id().equals(preferId())
                    || from.map(this::banId).equals(Optional.of(each.id())));
    if (to.isPresent()) {
      moved = moved.plus(constraint(preferId(), "prefer", to.get(), "INFINITY"));
    }
    return from.isPresent()
        ? moved.plus(constraint(banId(from.get()), "standby", from.get(), "-INFINITY"))
        : moved;
  }

  boolean isOurs(Element constraint) {
    return constraint.id().equals(preferId())
        || constraint.id().equals("cli-standby-" + resource)
        || constraint.id().startsWith("cli-ban-" + resource + "-on-");
  }

  private Element constraint(String id, String kind, String node, String score) {
    if (!old) {
      return Element.of(
          "rsc_location id={} rsc={} role=Started node={} score={}", id, resource, node, score);
    }
    Element expression =
        Element.of(
            "expression attribute=#uname id={} operation=eq type=string value={}",
            "cli-" + kind + "-expr-" + resource,
            node);
    Element rule =
        Element.of(
            "rule boolean-op=and id={} score={}", "cli-" + kind + "-rule-" + resource, score);
    return Element.of("rsc_location id={} rsc={}", id, resource).plus(rule.plus(expression));
  }

  /// The warning that `crm_resource` prints for a ban.
  String warning(String node) {
    String removal =
        old
            ? "using the 'crm_resource -U' command or manually with cibadmin"
            : "using the clear option or by editing the CIB with an appropriate tool.";
    return """
    WARNING: Creating rsc_location constraint '%1$s' with a score of -INFINITY for resource %2$s on %3$s.
    \tThis will prevent %2$s from running on %3$s until the constraint is removed %4$s
    \tThis will be the case even if %3$s is the last node in the cluster
    """
            .formatted(banId(node), resource, node, removal)
        + (old ? "\tThis message can be disabled with -Q\n" : "");
  }
}
