package futago.simulator.pacemaker.cib;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The parsed configuration. It models primitives, groups, clones and promotable clones of one
/// primitive, and the constraints between them.
///
/// @param properties the cluster properties
/// @param defaults the default meta attributes of all resources
/// @param resources the top-level resources, in configuration order
public record Model(
    Map<String, String> properties,
    Map<String, String> defaults,
    List<Resource> resources,
    List<Colocation> colocations,
    List<Order> orders,
    List<Location> locations) {
  /// A cluster resource.
  public sealed interface Resource {
    String id();

    /// The resource's own meta attributes, without inherited ones.
    Map<String, String> meta();

    /// The primitives that the resource consists of.
    List<Primitive> primitives();
  }

  /// A single resource that an agent manages.
  ///
  /// @param agent such as `ocf:heartbeat:IPaddr2`
  /// @param params the agent parameters
  /// @param meta the resource's own meta attributes
  public record Primitive(
      String id,
      String agent,
      Map<String, String> params,
      Map<String, String> meta,
      List<Operation> operations)
      implements Resource {
    @Override
    public List<Primitive> primitives() {
      return List.of(this);
    }

    /// Whether this is a fence device rather than an OCF resource.
    public boolean isFenceDevice() {
      return agent.startsWith("stonith:");
    }

    /// The first configured operation with the given name. Intended for one-time operations.
    public Optional<Operation> operation(String name) {
      return operations.stream().filter(each -> each.name().equals(name)).findFirst();
    }
  }

  /// Primitives that start in order on the same node.
  public record Group(String id, List<Primitive> primitives, Map<String, String> meta)
      implements Resource {}

  /// A primitive that runs on several nodes.
  ///
  /// @param promotable whether one of its instances is promoted
  public record Clone(String id, Primitive child, boolean promotable, Map<String, String> meta)
      implements Resource {
    @Override
    public List<Primitive> primitives() {
      return List.of(child);
    }
  }

  /// An operation of a primitive.
  ///
  /// @param interval zero for a one-time operation
  /// @param role the role that a monitor applies to: `Started`, `Slave`, `Master`, or their newer
  ///   names
  /// @param onFail empty for the default
  public record Operation(
      String name, Duration interval, Duration timeout, String role, String onFail) {}

  /// A colocation constraint.
  ///
  /// @param withMaster whether `resource` must run where `with` is promoted
  public record Colocation(
      String id, String resource, String with, boolean withMaster, int score) {}

  /// An order constraint.
  public record Order(String id, String first, String firstAction, String then) {}

  /// A location constraint.
  ///
  /// @param node the node that the constraint names
  /// @param others whether it applies to all nodes except `node`
  /// @param master whether it applies only to the promoted role
  public record Location(
      String id, String resource, String node, boolean others, boolean master, int score) {
    /// Whether the constraint applies to a node.
    public boolean isAbout(String name) {
      return node.equals(name) != others;
    }
  }

  /// Parses a CIB.
  public static Model of(Cib cib) {
    Element constraints = cib.section("constraints");
    return new Model(
        pairs(cib.section("crm_config").all("cluster_property_set")),
        pairs(cib.section("rsc_defaults").all("meta_attributes")),
        cib.section("resources").children().stream().map(Model::resource).toList(),
        constraints.all("rsc_colocation").stream().map(Model::colocation).toList(),
        constraints.all("rsc_order").stream().map(Model::order).toList(),
        constraints.all("rsc_location").stream().map(Model::location).toList());
  }

  private static Resource resource(Element element) {
    return switch (element.name()) {
      case "group" ->
          new Group(
              element.id(),
              element.all("primitive").stream().map(Model::primitive).toList(),
              meta(element));
      case "clone", "master" ->
          new Clone(
              element.id(),
              primitive(element.first("primitive").orElseThrow()),
              element.name().equals("master") || isTrue(meta(element).get("promotable")),
              meta(element));
      default -> primitive(element);
    };
  }

  private static Primitive primitive(Element element) {
    return new Primitive(
        element.id(),
        Stream.of("class", "provider", "type")
            .map(element::get)
            .filter(part -> !part.isEmpty())
            .reduce((one, other) -> one + ":" + other)
            .orElse(""),
        pairs(element.all("instance_attributes")),
        meta(element),
        element.all("operations").stream()
            .flatMap(operations -> operations.all("op").stream())
            .map(Model::operation)
            .toList());
  }

  private static Operation operation(Element op) {
    return new Operation(
        op.get("name"),
        duration(op.get("interval"), Duration.ZERO),
        duration(op.get("timeout"), Duration.ofSeconds(20)),
        op.get("role"),
        op.get("on-fail"));
  }

  /// Parses a duration such as `20s`, `20`, `1min` or `500ms`.
  public static Duration duration(String text, Duration otherwise) {
    var matcher = java.util.regex.Pattern.compile("(\\d{1,9})(ms|s|sec|m|min|h|hr)?").matcher(text);
    if (!matcher.matches()) {
      return otherwise;
    }
    long number = Long.parseLong(matcher.group(1));
    return switch (matcher.group(2)) {
      case "ms" -> Duration.ofMillis(number);
      case "m", "min" -> Duration.ofMinutes(number);
      case "h", "hr" -> Duration.ofHours(number);
      case null, default -> Duration.ofSeconds(number);
    };
  }

  private static Colocation colocation(Element element) {
    return new Colocation(
        element.id(),
        element.get("rsc"),
        element.get("with-rsc"),
        isMasterRole(element.get("with-rsc-role")),
        Scores.parse(element.get("score")));
  }

  /// Whether a role is the promoted one, by its older name or its newer.
  public static boolean isMasterRole(String role) {
    return role.equals("Master") || role.equals("Promoted");
  }

  private static Order order(Element element) {
    return new Order(
        element.id(),
        element.get("first"),
        element.get("first-action").isEmpty() ? "start" : element.get("first-action"),
        element.get("then"));
  }

  private static Location location(Element element) {
    Element rule = element.first("rule").orElse(element);
    Optional<Element> expression = rule.first("expression");
    return new Location(
        rule.id(),
        element.get("rsc"),
        expression.map(each -> each.get("value")).orElse(element.get("node")),
        expression.filter(each -> each.get("operation").equals("ne")).isPresent(),
        isMasterRole(rule.get("role")),
        Scores.parse(rule.get("score")));
  }

  private static Map<String, String> meta(Element element) {
    return pairs(element.all("meta_attributes"));
  }

  private static Map<String, String> pairs(List<Element> sets) {
    var pairs = new LinkedHashMap<String, String>();
    sets.forEach(set ->
        set.all("nvpair").forEach(pair -> pairs.putIfAbsent(pair.get("name"), pair.get("value"))));
    return pairs;
  }

  static boolean isTrue(String value) {
    return value != null && Set.of("true", "yes", "on", "1", "y").contains(value);
  }

  /// The top-level resource that has the ID or contains a primitive with the ID.
  public Optional<Resource> find(String id) {
    return resources.stream()
        .filter(each ->
            each.id().equals(id)
                || each.primitives().stream().anyMatch(inside -> inside.id().equals(id)))
        .findFirst();
  }

  /// All primitives, those of groups and clones too.
  public List<Primitive> primitives() {
    return resources.stream().flatMap(each -> each.primitives().stream()).toList();
  }

  /// Looks up a meta attribute on the resource, then on its group or clone, then in the defaults.
  public Optional<String> meta(Resource resource, String name) {
    Map<String, String> around = find(resource.id()).map(Resource::meta).orElse(Map.of());
    return Stream.of(resource.meta(), around, defaults)
        .filter(place -> place.containsKey(name))
        .map(place -> place.get(name))
        .findFirst();
  }

  /// A property of the cluster.
  public String property(String name, String otherwise) {
    return properties.getOrDefault(name, otherwise);
  }

  /// Whether the cluster is in maintenance mode.
  public boolean maintenance() {
    return isTrue(properties.get("maintenance-mode"));
  }

  /// Whether the cluster manages a resource.
  public boolean isManaged(Resource resource) {
    return !maintenance() && meta(resource, "is-managed").map(Model::isTrue).orElse(true);
  }
}
