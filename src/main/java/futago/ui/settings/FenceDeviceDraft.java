package futago.ui.settings;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A node's fence device in a draft, not yet validated.
///
/// @param agent the fence agent
/// @param options the agent's options
/// @param secret the name of the option whose value is prompted for; blank for the default
record FenceDeviceDraft(String agent, Map<String, String> options, String secret) {
  /// Reads the fence device from a node's JSON.
  static Optional<FenceDeviceDraft> of(JsonNode node) {
    JsonNode fencing = node.path("fencing");
    var options = new LinkedHashMap<String, String>();
    fencing
        .path("options")
        .properties()
        .forEach(it -> options.put(it.getKey(), it.getValue().asString()));
    return fencing.isMissingNode()
        ? Optional.empty()
        : Optional.of(
            new FenceDeviceDraft(
                fencing.path("agent").asString(""), options, fencing.path("secret").asString("")));
  }

  /// Writes the fence device to a node's JSON.
  void putAt(ObjectNode node) {
    ObjectNode fencing = node.putObject("fencing").put("agent", agent);
    ObjectNode all = fencing.putObject("options");
    options.forEach(all::put);
    if (!secret.isBlank()) {
      fencing.put("secret", secret);
    }
  }
}
