package futago.spec;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Turns the fields of [SpecFields] back into a spec. The result has no SSH settings and no
/// notification channels, which those fields omit or summarize.
public final class FieldAssembly {
  private static final Pattern OF_NODE = Pattern.compile("nodes\\[([01])]\\.(.+)");
  private static final Pattern IMAGE = Pattern.compile("(.+) \\(([0-9]{1,9}) MiB\\)");
  private static final Pattern NUMBER =
      Pattern.compile(
          "disk\\.volumeGiB|(drbd|postgresql)\\.port|virtualIp\\.prefix|backup\\.keepDays|heartbeat\\.udpport|failover\\.\\w+Seconds");
  private static final String SETTINGS = SettingsMapper.PATH + ".";

  private FieldAssembly() {}

  /// Returns the spec that has these fields.
  ///
  /// @throws InvalidSpecException if a field is missing, unknown or invalid
  public static ClusterSpec of(Map<String, String> fields) throws InvalidSpecException {
    ObjectNode root = JsonMapper.shared().createObjectNode();
    ArrayNode array = root.putArray("nodes");
    List<ObjectNode> nodes = List.of(array.addObject(), array.addObject());
    new TreeMap<>(fields).forEach((path, value) -> put(root, nodes, path, value));
    if (nodes.getFirst().has("disk")
        && nodes.getFirst().get("disk").equals(nodes.getLast().get("disk"))) {
      section(root, "drbd").set("disk", nodes.getFirst().get("disk"));
      nodes.forEach(node -> node.remove("disk"));
    }
    // Only a witness that Futago logs in to makes an off-site copy.
    if (root.path("backup").has("offsite")) {
      section(section(root, "witness"), "ssh");
    }
    // An empty object has no fields, but "options" is required.
    nodes.stream()
        .filter(node -> node.has("fencing"))
        .forEach(node -> section(section(node, "fencing"), "options"));
    return SpecReader.parse(root.toString());
  }

  private static void put(ObjectNode root, List<ObjectNode> nodes, String path, String value) {
    Matcher ofNode = OF_NODE.matcher(path);
    if (ofNode.matches()) {
      ObjectNode node = nodes.get(Integer.parseInt(ofNode.group(1)));
      if (ofNode.group(2).equals("disk")) {
        putDisk(section(node, "disk"), value);
      } else {
        put(node, ofNode.group(2), value);
      }
    } else if (path.startsWith(SETTINGS)) {
      // The name of an extension's setting contains a dot.
      section(section(root, "postgresql"), "settings")
          .put(path.substring(SETTINGS.length()), value);
    } else if (!path.equals("alerts")) {
      put(root, path, value);
    }
  }

  private static void put(ObjectNode owner, String path, String value) {
    List<String> names = List.of(path.split("\\.", -1));
    ObjectNode parent = owner;
    for (String name : names.subList(0, names.size() - 1)) {
      parent = section(parent, name);
    }
    if (NUMBER.matcher(path).matches() && value.matches("[0-9]{1,9}")) {
      parent.put(names.getLast(), Integer.parseInt(value));
    } else {
      parent.put(names.getLast(), value);
    }
  }

  private static void putDisk(ObjectNode disk, String value) {
    Matcher image = IMAGE.matcher(value);
    if (image.matches()) {
      disk.put("image", image.group(1)).put("sizeMiB", Integer.parseInt(image.group(2)));
    } else {
      disk.put("device", value);
    }
  }

  private static ObjectNode section(ObjectNode owner, String name) {
    return owner.get(name) instanceof ObjectNode existing ? existing : owner.putObject(name);
  }
}
