package futago.ui.settings;

import futago.spec.Problem;
import futago.spec.WebhookUrl;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The `alerts` array of a draft. The form edits the first entry of each kind and preserves the
/// others.
record AlertDraft(ObjectNode root) {
  private static final Pattern ENTRY_PATH = Pattern.compile("alerts\\[\\d+]\\.([a-z]+).*");

  /// The fields of each kind of entry. The first field identifies the kind.
  private static final List<List<FormField>> ENTRIES =
      List.of(
          List.of(AlertFields.MAIL, AlertFields.BY, AlertFields.USER, AlertFields.FROM),
          List.of(AlertFields.WEBHOOK, AlertFields.KIND),
          List.of(AlertFields.NTFY),
          List.of(AlertFields.ALIVE),
          List.of(AlertFields.WATCH));

  static boolean has(FormField field) {
    return ENTRIES.stream().anyMatch(entry -> entry.contains(field));
  }

  /// Maps a problem's JSON path to the path of its form field.
  static Problem atFormField(Problem problem) {
    Matcher place = ENTRY_PATH.matcher(problem.path());
    return place.matches() ? new Problem("alerts." + place.group(1), problem.message()) : problem;
  }

  Optional<String> at(FormField field) {
    return ENTRIES.stream()
        .filter(entry -> entry.contains(field))
        .findFirst()
        .flatMap(this::first)
        .map(entry -> entry.get(name(field)))
        .map(JsonNode::asString);
  }

  void put(Map<FormField, String> typed) {
    ArrayNode all = root.withArrayProperty("alerts");
    for (List<FormField> fields : ENTRIES) {
      ObjectNode entry = first(fields).orElseGet(all::addObject);
      for (FormField field : fields) {
        String value = typed.getOrDefault(field, "").strip();
        if (value.isEmpty()) {
          entry.remove(name(field));
        } else {
          entry.put(name(field), value);
        }
      }
      if (!entry.has(name(fields.getFirst()))) {
        entry.removeAll();
      }
      all.removeIf(JsonNode::isEmpty);
    }
    if (all.isEmpty()) {
      root.remove("alerts");
    }
  }

  /// Removes all values that are or might be secrets.
  void removeSecrets() {
    for (JsonNode each : root.path("alerts")) {
      if (each instanceof ObjectNode entry) {
        if (entry.path("by").asString("").contains("@")) {
          entry.remove("by");
        }
        for (FormField field : List.of(AlertFields.WEBHOOK, AlertFields.NTFY, AlertFields.ALIVE)) {
          if (entry.has(name(field))) {
            Optional<WebhookUrl> address =
                AlertFields.address(field, entry.get(name(field)).asString());
            entry.put(name(field), address.map(WebhookUrl::redacted).orElse(""));
          }
        }
      }
    }
  }

  private Optional<ObjectNode> first(List<FormField> fields) {
    return root.path("alerts")
        .valueStream()
        .filter(entry -> entry.has(name(fields.getFirst())))
        .map(ObjectNode.class::cast)
        .findFirst();
  }

  private static String name(FormField field) {
    return field.path().substring("alerts.".length());
  }
}
