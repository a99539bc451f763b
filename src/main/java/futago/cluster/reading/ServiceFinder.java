package futago.cluster.reading;

import futago.cluster.model.ClusterResource;
import futago.cluster.model.ClusterResource.Clone;
import futago.cluster.model.ClusterResource.Group;
import futago.cluster.model.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Identifies the database service in a cluster that Futago did not build, from the resource agents
/// and constraints. Anything ambiguous is left empty.
///
/// @param all the cluster's resources
/// @param configured their configuration
/// @param dependencies the constraints between them
/// @param wanted the virtual IP in the spec
record ServiceFinder(
    ResourceTree all,
    ConfiguredResources configured,
    ResourceDependencies dependencies,
    String wanted) {
  Service service() {
    String database = database();
    Optional<ClusterResource> top = all.top(database);
    ResourceTree colocated = withColocated(new ResourceTree(top.stream().toList()));
    String address = address(colocated);
    String clone = all.top(all.drbd()).map(ClusterResource::id).orElse("");
    String group = top.filter(Group.class::isInstance).map(ClusterResource::id).orElse("");
    List<String> members =
        colocated.tops().stream()
            .flatMap(ResourceTree::names)
            .filter(id -> id.equals(database) || id.equals(address))
            .distinct()
            .toList();
    return new Service(
        database,
        ResourceTree.only(colocated.ids(ResourceTree.FILE_SYSTEM)),
        address,
        all.drbd(),
        clone,
        group,
        members,
        members.size() == 2
            && members.stream().allMatch(id -> isIn(id, group))
            && colocated.tops().stream().allMatch(each -> isIn(each.id(), group, clone))
            && movesAsUnit(group, clone));
  }

  /// Finds the PostgreSQL resource; among several, the one with the spec's virtual IP. A clone that
  /// is not promotable is rejected, because it has no single instance for clients to connect to.
  private String database() {
    List<String> databases = all.ids(ResourceTree.DATABASE);
    String found = ResourceTree.only(databases);
    if (found.isEmpty()) {
      found = ResourceTree.only(withAddress(databases, UnaryOperator.identity()));
    }
    if (found.isEmpty()) {
      found = ResourceTree.only(withAddress(databases, this::withColocated));
    }
    boolean several =
        all.top(found).filter(top -> top instanceof Clone clone && !clone.promotable()).isPresent();
    return several ? "" : found;
  }

  private List<String> withAddress(List<String> databases, UnaryOperator<ResourceTree> around) {
    return databases.stream()
        .filter(id ->
            around
                .apply(new ResourceTree(all.top(id).stream().toList()))
                .ids(ResourceTree.ADDRESS)
                .stream()
                .anyMatch(this::isWanted))
        .toList();
  }

  /// Finds the virtual IP resource: the one in the spec, or else the first that is colocated with
  /// the database, or else the only one.
  private String address(ResourceTree colocated) {
    List<String> addresses = all.ids(ResourceTree.ADDRESS);
    return addresses.stream()
        .filter(this::isWanted)
        .findFirst()
        .or(() -> colocated.ids(ResourceTree.ADDRESS).stream().findFirst())
        .orElseGet(() -> ResourceTree.only(addresses));
  }

  private boolean isWanted(String address) {
    return configured.address(address).equals(Optional.of(wanted));
  }

  /// Whether the group can be moved as a unit and will stay on the new node. It must be colocated
  /// with and ordered after the promoted DRBD clone, and no other constraint may place either of
  /// them or order them relative to other resources.
  private boolean movesAsUnit(String group, String clone) {
    return dependencies.colocations().stream()
            .filter(
                colocation -> isIn(colocation.resource(), group) && isIn(colocation.with(), clone))
            .anyMatch(colocation -> colocation.mandatory() && colocation.promoted())
        && dependencies.orders().stream()
            .filter(order -> isIn(order.first(), clone) && isIn(order.then(), group))
            .anyMatch(ResourceDependencies.Order::promoted)
        && dependencies.orders().stream()
            .allMatch(
                order -> isIn(order.first(), group, clone) == isIn(order.then(), group, clone))
        && dependencies.placed().stream().noneMatch(id -> id.isEmpty() || isIn(id, group, clone));
  }

  private boolean isIn(String id, String... tops) {
    return all.top(id).map(ClusterResource::id).filter(List.of(tops)::contains).isPresent();
  }

  /// The given resources and all resources that are colocated with them, transitively.
  private ResourceTree withColocated(ResourceTree first) {
    var found = new ArrayList<>(first.tops());
    for (int i = 0; i < found.size(); i++) {
      ResourceTree.names(found.get(i))
          .flatMap(dependencies::colocatedWith)
          .flatMap(id -> all.top(id).stream())
          .filter(each -> !found.contains(each))
          .distinct()
          .toList()
          .forEach(found::add);
    }
    return new ResourceTree(found);
  }
}
