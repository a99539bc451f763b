package futago.cluster.reading;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// The dependencies between resources, parsed from `cibadmin --query -o constraints`.
///
/// @param colocations the colocation constraints, as pairs
/// @param orders the ordering constraints
/// @param placed the resources with a location or anti-colocation constraint; "" stands for a
///   constraint on several resources
record ResourceDependencies(List<Colocation> colocations, List<Order> orders, Set<String> placed) {
  /// A colocation constraint.
  ///
  /// @param resource the dependent resource
  /// @param with the resource that it follows
  /// @param mandatory whether the constraint is mandatory
  /// @param promoted whether it follows the promoted instance
  record Colocation(String resource, String with, boolean mandatory, boolean promoted) {}

  /// An ordering constraint.
  ///
  /// @param first the resource that starts first
  /// @param then the resource that waits
  /// @param promoted whether it waits for the promotion of the first
  record Order(String first, String then, boolean promoted) {}

  static ResourceDependencies parse(String constraints) throws UnreadableException {
    var dependencies =
        new ResourceDependencies(new ArrayList<>(), new ArrayList<>(), new HashSet<>());
    for (Xml each : Xml.parse(Constraints.SOURCE, constraints).children()) {
      if (!Constraints.isTemporary(each.text("id"))) {
        dependencies.add(each);
      }
    }
    return dependencies;
  }

  private void add(Xml constraint) {
    // Resource sets are not analyzed in detail: their members only count as related.
    List<String> set =
        constraint.children("resource_set").stream()
            .flatMap(each -> each.children("resource_ref").stream())
            .map(each -> attributeOrEmpty(each, "id"))
            .toList();
    String score = attributeOrEmpty(constraint, "score");
    boolean colocates = constraint.name().equals("rsc_colocation") && !score.startsWith("-");
    if (colocates && !set.isEmpty()) {
      set.forEach(id -> colocations.add(new Colocation(id, set.getFirst(), false, false)));
    } else if (colocates) {
      // Up to Pacemaker 2.0, the promoted role is called master.
      String role = attributeOrEmpty(constraint, "with-rsc-role").toLowerCase(Locale.ROOT);
      boolean promoted = role.equals("master") || role.equals("promoted");
      String with = attributeOrEmpty(constraint, "with-rsc");
      colocations.add(
          new Colocation(
              attributeOrEmpty(constraint, "rsc"), with, score.endsWith("INFINITY"), promoted));
    } else if (constraint.name().equals("rsc_order") && set.isEmpty()) {
      boolean promoted = attributeOrEmpty(constraint, "first-action").equals("promote");
      orders.add(
          new Order(
              attributeOrEmpty(constraint, "first"),
              attributeOrEmpty(constraint, "then"),
              promoted));
    } else {
      placed.add(attributeOrEmpty(constraint, "rsc"));
      placed.add(constraint.optional("with-rsc").orElse(attributeOrEmpty(constraint, "rsc")));
    }
  }

  private static String attributeOrEmpty(Xml element, String attribute) {
    return element.optional(attribute).orElse("");
  }

  /// The resources that are colocated with the given one, in either direction.
  Stream<String> colocatedWith(String resource) {
    return colocations.stream()
        .filter(colocation ->
            colocation.resource().equals(resource) || colocation.with().equals(resource))
        .map(colocation ->
            colocation.resource().equals(resource) ? colocation.with() : colocation.resource());
  }
}
