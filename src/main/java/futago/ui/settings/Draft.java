package futago.ui.settings;

import futago.spec.AccessSpec;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.Problem;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import futago.spec.TunnelUse;
import futago.text.AsciiNormalizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The form's input as spec JSON. It is validated by the normal spec parser, so the form needs no
/// rules of its own. Settings that have no form field are preserved from the opened file.
final class Draft {
  private static final JsonMapper MAPPER = new JsonMapper();

  /// All fields with a fixed JSON path, which excludes those of fence devices.
  static final List<FormField> FIELDS =
      Stream.of(FormField.ALL, List.of(SortLanguageView.FIELD), AlertFields.ALL)
          .flatMap(List::stream)
          .toList();

  private final ObjectNode root;

  private Draft(ObjectNode root) {
    this.root = root;
  }

  /// The result of parsing a draft.
  ///
  /// @param spec the spec; empty if there are problems
  record ParseResult(Optional<ClusterSpec> spec, List<Problem> problems) {
    ParseResult {
      problems = List.copyOf(problems);
    }
  }

  /// Creates a draft that sets nothing except the login rules and the tunnel of a new cluster.
  static Draft empty() {
    ObjectNode root = MAPPER.createObjectNode();
    AccessSpec.NEW.policy().forEach(root.putObject("postgresql")::put);
    root.putObject("drbd").put("tunnel", TunnelUse.AUTO.word());
    ArrayNode nodes = root.putArray("nodes");
    nodes.addObject();
    nodes.addObject();
    return new Draft(root);
  }

  static Draft of(ClusterSpec spec) {
    return new Draft((ObjectNode) MAPPER.readTree(SpecWriter.writeForEditing(spec)));
  }

  /// Restores a draft from the result of [#withoutSecrets].
  static Draft of(ObjectNode json) {
    return new Draft(json.deepCopy());
  }

  /// Returns a copy that is safe to write to disk. Rejected fence device options and rejected
  /// backup locations are removed, because they might contain passwords.
  ObjectNode withoutSecrets() {
    ObjectNode copy = root.deepCopy();
    List<String> wrong = read().problems().stream().map(Problem::path).toList();
    for (int node = 0; node < 2; node++) {
      String place = FormField.fenceExtraOptions(node).path();
      if (copy.path("nodes").path(node).path("fencing").path("options")
          instanceof ObjectNode options) {
        options
            .properties()
            .removeIf(it ->
                !FenceDeviceKind.OPTIONS.contains(it.getKey())
                    && wrong.stream()
                        .anyMatch(path ->
                            path.startsWith(place)
                                && path.substring(place.length()).contains(it.getKey())));
      }
    }
    if (wrong.contains(FormField.BACKUP.path())) {
      copy.withObjectProperty("backup").remove("to");
    }
    if (wrong.contains(FormField.OFFSITE.path())) {
      copy.withObjectProperty("backup").remove("offsite");
    }
    new AlertDraft(copy).removeSecrets();
    return copy;
  }

  /// Returns a field's value; empty if it is omitted.
  Optional<String> at(FormField field) {
    if (AlertDraft.has(field)) {
      return new AlertDraft(root).at(field);
    }
    JsonNode node = root;
    JsonNode owner = root;
    for (String name : names(field)) {
      owner = node;
      node = name.matches("[0-9]") ? node.path(Integer.parseInt(name)) : node.path(name);
    }
    if (field.kind() == FormField.Kind.GROUP) {
      return Optional.of(owner.isMissingNode() ? field.preset() : "" + node.isObject());
    }
    if (node.isArray()) {
      return Optional.of(
          node.valueStream().map(JsonNode::asString).collect(Collectors.joining(", ")));
    }
    return node.isMissingNode() ? Optional.empty() : Optional.of(node.asString());
  }

  /// Returns a machine's SSH jump host, which has no form field.
  Optional<String> jump(int host) {
    JsonNode owner =
        host == ConnectModel.WITNESS ? root.path("witness") : root.path("nodes").path(host);
    JsonNode jump = owner.path("ssh").path("jump");
    return jump.isMissingNode() ? Optional.empty() : Optional.of(jump.asString());
  }

  /// Leaves out the defaults of [#empty] that the talk's CentOS 6 lacks. They have no form field.
  Draft forTalk() {
    ObjectNode copy = root.deepCopy();
    copy.withObjectProperty("postgresql").remove("otherSuperusers");
    copy.withObjectProperty("drbd").remove("tunnel");
    return new Draft(copy);
  }

  /// Copies a shared disk setting to each node that has no disk of its own.
  Draft withPerNodeDisks() {
    JsonNode common = root.path("drbd").path("disk");
    if (!common.has("device")) {
      return this;
    }
    ObjectNode copy = root.deepCopy();
    for (JsonNode node : copy.path("nodes")) {
      if (node instanceof ObjectNode object && object.path("disk").isMissingNode()) {
        object.set("disk", common.deepCopy());
      }
    }
    return new Draft(copy);
  }

  /// Returns a copy without any alert channel, including those that have no form field.
  Draft withoutAlerts() {
    return new Draft(root.deepCopy().without("alerts"));
  }

  /// Returns a node's fence device.
  Optional<FenceDeviceDraft> fenceDevice(int node) {
    return FenceDeviceDraft.of(root.path("nodes").path(node));
  }

  /// Returns a copy with the form's input applied.
  ///
  /// @param typed the input by field; blank and absent values are omitted
  /// @param fenceDevices each node's fence device
  Draft with(Map<FormField, String> typed, List<Optional<FenceDeviceDraft>> fenceDevices) {
    var draft = new Draft(root.deepCopy());
    FIELDS.stream()
        .filter(field -> !AlertDraft.has(field))
        .forEach(field -> draft.put(field, typed.getOrDefault(field, "")));
    new AlertDraft(draft.root).put(typed);
    for (int i = 0; i < fenceDevices.size(); i++) {
      ObjectNode node = draft.owner(List.of("nodes", Integer.toString(i)));
      node.remove("fencing");
      fenceDevices.get(i).ifPresent(device -> device.putAt(node));
    }
    if (fenceDevices.stream().anyMatch(Optional::isPresent)) {
      // This setting can only disable fencing, which would contradict the fence devices.
      draft.owner(List.of("pacemaker")).remove("fencing");
    }
    draft.dropEmpty();
    return draft;
  }

  /// Parses and validates the draft like any other spec.
  ParseResult read() {
    try {
      return new ParseResult(
          Optional.of(SpecReader.parse(MAPPER.writeValueAsString(root))), List.of());
    } catch (InvalidSpecException e) {
      return new ParseResult(
          Optional.empty(), e.problems().stream().map(AlertDraft::atFormField).toList());
    }
  }

  private void put(FormField field, String value) {
    List<String> names = names(field);
    ObjectNode owner = owner(names.subList(0, names.size() - 1));
    String name = names.getLast();
    boolean isYesOrNo = field.kind() == FormField.Kind.FLAG || field.kind() == FormField.Kind.GROUP;
    if (value.isBlank() || (isYesOrNo && value.equals("false"))) {
      owner.remove(name);
      return;
    }
    String text =
        field.kind() == FormField.Kind.NUMBER ? AsciiNormalizer.text(value) : value.strip();
    switch (field.kind()) {
      case TEXT -> owner.put(name, text);
      case FLAG -> owner.put(name, true);
      case GROUP -> owner(names);
      case NUMBER -> {
        // Keep non-numeric input as a string so that the spec parser reports it.
        if (text.matches("-?[0-9]{1,18}")) {
          owner.put(name, Long.parseLong(text));
        } else {
          owner.put(name, text);
        }
      }
    }
  }

  private ObjectNode owner(List<String> names) {
    JsonNode at = root;
    for (String name : names) {
      if (at instanceof ArrayNode list) {
        at = list.get(Integer.parseInt(name));
      } else {
        var object = (ObjectNode) at;
        at = object.get(name) == null ? object.putObject(name) : object.get(name);
      }
    }
    return (ObjectNode) at;
  }

  /// Removes empty objects so that they count as missing, not as invalid. This applies to disks,
  /// replication networks, a witness without an address and backups without a repository.
  private void dropEmpty() {
    for (JsonNode node : root.path("nodes")) {
      dropIfEmpty((ObjectNode) node, "disk");
      dropIfEmpty((ObjectNode) node, "replication");
    }
    dropIfEmpty((ObjectNode) root.path("drbd"), "disk");
    dropIfEmpty(root, "failover");
    if (root.path("witness").path("address").isMissingNode()) {
      root.remove("witness");
    }
    if (root.path("backup").path("to").isMissingNode()) {
      root.remove("backup");
    }
  }

  private static void dropIfEmpty(ObjectNode owner, String name) {
    if (owner.path(name).isEmpty()) {
      owner.remove(name);
    }
  }

  private static List<String> names(FormField field) {
    return List.of(field.path().replace("[", ".").replace("]", "").split("\\."));
  }
}
