package futago.simulator.pacemaker.cib;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// A cluster's configuration and its version, without runtime status.
///
/// @param adminEpoch takes precedence over the epoch when versions are compared
/// @param epoch the version, incremented by every change
/// @param configuration the `configuration` element
public record Cib(int adminEpoch, int epoch, Element configuration) {
  private static final Element PROPERTIES =
      Element.of("cluster_property_set id=cib-bootstrap-options");

  /// The CIB of an unconfigured cluster.
  public static Cib empty() {
    return new Cib(
        0,
        0,
        Element.of("configuration")
            .plus(Element.of("crm_config"))
            .plus(Element.of("nodes"))
            .plus(Element.of("resources"))
            .plus(Element.of("constraints")));
  }

  /// Applies a change, incrementing the epoch if the configuration differs.
  public Cib change(UnaryOperator<Element> change) {
    Element changed = change.apply(configuration);
    return changed.equals(configuration) ? this : new Cib(adminEpoch, epoch + 1, changed);
  }

  /// Applies a change to one section.
  public Cib change(String section, UnaryOperator<Element> change) {
    return change(all -> all.change(Element.of(section), change));
  }

  /// A section, such as `resources`.
  public Element section(String name) {
    return configuration.first(name).orElseGet(() -> Element.of(name));
  }

  /// A property of the cluster.
  public Optional<String> property(String name) {
    return value(section("crm_config"), name);
  }

  private static Optional<String> value(Element element, String name) {
    return element
        .deep()
        .filter(each -> isPair(each, name))
        .map(each -> each.get("value"))
        .findFirst();
  }

  private static boolean isPair(Element element, String name) {
    return element.name().equals("nvpair") && element.get("name").equals(name);
  }

  /// Returns a copy with a cluster property set, or removed if `value` is empty.
  public Cib withProperty(String name, Optional<String> value) {
    return change("crm_config", section -> withPair(section, PROPERTIES, name, value));
  }

  private static Element withPair(
      Element element, Element set, String name, Optional<String> value) {
    if (value.isEmpty()) {
      return element.without(each -> isPair(each, name));
    }
    Element pair =
        Element.of("nvpair id={} name={} value={}", set.id() + "-" + name, name, value.get());
    return element.change(set, there -> there.change(pair, _ -> pair));
  }

  /// A node's attribute, such as `standby`.
  public Optional<String> nodeAttribute(String node, String name) {
    return node(node).flatMap(element -> value(element, name));
  }

  /// Whether a node is in standby mode.
  public boolean isStandby(String node) {
    return nodeAttribute(node, "standby").filter(Model::isTrue).isPresent();
  }

  /// Returns a copy with a node attribute set, or removed if `value` is empty.
  public Cib withNodeAttribute(String node, String name, Optional<String> value) {
    Element there = node(node).orElseThrow();
    Element set = Element.of("instance_attributes id={}", "nodes-" + there.id());
    return change("nodes", nodes -> nodes.change(there, each -> withPair(each, set, name, value)));
  }

  /// Returns a copy with a node added. An existing node with the same ID or name is updated
  /// instead.
  ///
  /// @param type the node's `type` attribute, if any
  public Cib withNode(String id, String name, Optional<String> type) {
    Element node = Element.of("node id={} uname={} type={}", id, name, type);
    return change(
        "nodes",
        nodes -> {
          Optional<Element> known =
              nodes.all("node").stream()
                  .filter(each -> each.id().equals(id) || each.get("uname").equals(name))
                  .findFirst();
          return known.isEmpty()
              ? nodes.plus(node)
              : nodes.change(known.get(), each -> each.with("id", id).with("uname", name));
        });
  }

  private Optional<Element> node(String name) {
    return section("nodes").all("node").stream()
        .filter(each -> each.get("uname").equals(name))
        .findFirst();
  }

  /// The names of the configured nodes, sorted.
  public List<String> nodes() {
    return section("nodes").all("node").stream().map(each -> each.get("uname")).sorted().toList();
  }

  /// The ID of a node, or an empty string if the node is unknown.
  public String nodeId(String name) {
    return node(name).map(Element::id).orElse("");
  }
}
