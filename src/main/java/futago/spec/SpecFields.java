package futago.spec;

import futago.command.Secret;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Flattens a spec into the fields that describe the cluster, for comparing two specs. Fields that
/// matter only to the control machine, such as SSH settings, are omitted.
public final class SpecFields {
  private static final Pattern LOCAL =
      Pattern.compile("platform|pacemaker\\..*|sources\\..*|backup\\.identity|.*\\.ssh\\..*");

  /// Fields that are listed in summarized form.
  private static final Pattern SUMMARIZED = Pattern.compile("alerts.*|.*\\.disk\\..*");

  private SpecFields() {}

  /// Returns the values keyed by path, such as `nodes[0].address`.
  public static SortedMap<String, String> of(ClusterSpec spec) {
    var fields = new TreeMap<String, String>();
    collect("", SpecWriter.tree(spec), fields);
    fields
        .keySet()
        .removeIf(path -> LOCAL.matcher(path).matches() || SUMMARIZED.matcher(path).matches());
    for (int node = 0; node < spec.nodes().size(); node++) {
      String path = JsonPath.item("nodes", node) + ".disk";
      DiskSpec disk = spec.diskOf(spec.nodes().get(node));
      fields.put(path, disk(disk));
      // A field of its own, because another size does not make it another disk.
      if (disk instanceof DiskSpec.Volume volume) {
        fields.put(path + ".volumeGiB", Integer.toString(volume.sizeGiB()));
      }
    }
    if (!spec.alerts().channels().isEmpty()) {
      fields.put(
          "alerts",
          spec.alerts().channels().stream()
              .map(SpecFields::channel)
              .collect(Collectors.joining("; ")));
    }
    return fields;
  }

  /// Returns a field's value for display. Only a fence option can be a secret.
  public static String masked(String path, String value) {
    String option = path.replaceFirst("^nodes\\[\\d]\\.fencing\\.options\\.", "");
    return FencingSpec.isSecretOption(option) ? Secret.MASK : value;
  }

  private static void collect(String path, JsonNode node, Map<String, String> fields) {
    if (node.isObject()) {
      String prefix = path.isEmpty() ? "" : path + ".";
      node.forEachEntry((name, member) -> collect(prefix + name, member, fields));
    } else if (node.path(0).isObject()) {
      for (int index = 0; index < node.size(); index++) {
        collect(JsonPath.item(path, index), node.get(index), fields);
      }
    } else if (node.isArray()) {
      fields.put(
          path, node.valueStream().map(JsonNode::asString).collect(Collectors.joining(", ")));
    } else {
      fields.put(path, node.asString());
    }
  }

  private static String disk(DiskSpec disk) {
    return switch (disk) {
      case DiskSpec.Device device -> device.device();
      case DiskSpec.Volume volume -> volume.device();
      case DiskSpec.Image image -> "%s (%d MiB)".formatted(image.image(), image.sizeMiB());
    };
  }

  private static String channel(AlertChannel channel) {
    return channel.displayName() + channel.mail().map(mail -> " (" + mail.by() + ")").orElse("");
  }
}
