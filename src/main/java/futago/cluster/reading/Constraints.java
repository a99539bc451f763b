package futago.cluster.reading;

import futago.cluster.model.DrbdFenceConstraint;
import futago.cluster.model.MoveConstraint;
import futago.platform.ResourceNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Parses `cibadmin --query -o constraints`. `crm_mon` is not enough: a move can also leave a
/// preference behind, but `crm_mon` lists only bans, and in Pacemaker 1.0 no constraints at all.
///
/// @param leftBehind the constraints that `crm_resource` created for moves, recognized by their IDs
/// @param fence the constraint that DRBD's fence-peer handler created, if there is one
record Constraints(List<MoveConstraint> leftBehind, Optional<DrbdFenceConstraint> fence) {
  static final String SOURCE = "cibadmin --query -o constraints";

  /// Extracts the temporary constraints.
  ///
  /// @param clone the ID of the DRBD clone, which the handler's constraint refers to
  static Constraints parse(String text, String clone) throws UnreadableException {
    Xml constraints = Xml.parse(SOURCE, text);
    if (!constraints.name().equals("constraints")) {
      throw UnreadableException.of(SOURCE, constraints.toString());
    }
    var left = new ArrayList<MoveConstraint>();
    Optional<DrbdFenceConstraint> fence = Optional.empty();
    for (Xml location : constraints.children("rsc_location")) {
      String id = location.text("id");
      Optional<MoveConstraint.Kind> kind = kindOf(id);
      if (kind.isPresent()) {
        left.add(
            new MoveConstraint(
                id,
                location.text("rsc"),
                location.optional("node").or(() -> nodeInRule(location)),
                kind.get()));
      } else if (id.startsWith(ResourceNames.FENCE) && location.text("rsc").equals(clone)) {
        fence = nodeInRule(location).map(node -> new DrbdFenceConstraint(id, node));
      }
    }
    return new Constraints(left, fence);
  }

  /// The location constraints that unconditionally ban one of the resources from the node.
  static List<String> bans(String text, Set<String> resources, String node)
      throws UnreadableException {
    return Xml.parse(SOURCE, text).children("rsc_location").stream()
        .filter(location -> resources.contains(location.optional("rsc").orElse("?")))
        .filter(location ->
            (isBan(location) && location.optional("node").equals(Optional.of(node)))
                || location.children("rule").stream()
                    .anyMatch(rule -> isBan(rule) && selects(rule, node)))
        .flatMap(location -> location.optional("id").stream())
        .toList();
  }

  private static boolean isBan(Xml element) {
    return element.optional("score").orElse("").matches("(?i)-inf(inity)?|-1000000");
  }

  private static boolean selects(Xml rule, String node) {
    List<Xml> tests = rule.children();
    if (tests.size() != 1
        || !tests.getFirst().optional("attribute").equals(Optional.of("#uname"))) {
      return false;
    }
    boolean named = tests.getFirst().optional("value").equals(Optional.of(node));
    return tests.getFirst().optional("operation").equals(Optional.of(named ? "eq" : "ne"));
  }

  /// Whether the ID is that of a temporary constraint, from a move or from DRBD's handler.
  static boolean isTemporary(String id) {
    return kindOf(id).isPresent() || id.startsWith(ResourceNames.FENCE);
  }

  private static Optional<MoveConstraint.Kind> kindOf(String id) {
    if (id.startsWith("cli-ban-") || id.startsWith("cli-standby-")) {
      return Optional.of(MoveConstraint.Kind.BAN);
    }
    return id.startsWith("cli-prefer-")
        ? Optional.of(MoveConstraint.Kind.PREFER)
        : Optional.empty();
  }

  /// A constraint with `--lifetime`, and every constraint of Pacemaker 1.0, names its node in a
  /// rule.
  private static Optional<String> nodeInRule(Xml location) {
    return location.children("rule").stream()
        .flatMap(rule -> rule.children("expression").stream())
        .filter(test -> test.optional("attribute").equals(Optional.of("#uname")))
        .flatMap(test -> test.optional("value").stream())
        .findFirst();
  }
}
