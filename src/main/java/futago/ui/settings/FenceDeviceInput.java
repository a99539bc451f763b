package futago.ui.settings;

import futago.command.Secret;
import futago.spec.FencingSpec;
import futago.ui.theme.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.StringProperty;

/// The form's input for one node's fence device. A field that the selected kind lacks keeps its
/// value for a kind that has it.
final class FenceDeviceInput {
  private final int node;
  private final Function<FormField, StringProperty> typed;
  private final Value<FenceDeviceKind> kind = new Value<>(FenceDeviceKind.NONE);

  /// The values of the secret options, for which the form shows a mask.
  private final Map<String, String> secrets = new HashMap<>();

  /// @param typed returns the text property of a field
  FenceDeviceInput(int node, Function<FormField, StringProperty> typed) {
    this.node = node;
    this.typed = typed;
  }

  ReadOnlyObjectProperty<FenceDeviceKind> kind() {
    return kind;
  }

  /// Fills the fields from a draft.
  void load(Optional<FenceDeviceDraft> opened) {
    FenceDeviceKind found =
        opened.map(it -> FenceDeviceKind.of(it.agent(), it.options())).orElse(FenceDeviceKind.NONE);
    kind.set(found);
    text(FormField.fenceAgent(node)).set(opened.map(FenceDeviceDraft::agent).orElse(""));
    text(FormField.fenceSecret(node)).set(opened.map(FenceDeviceDraft::secret).orElse(""));
    FenceDeviceKind.OPTIONS.forEach(option -> text(FormField.fenceOption(node, option)).set(""));
    distribute(opened.map(FenceDeviceDraft::options).orElse(Map.of()));
  }

  /// Changes the kind, keeping the options that both kinds have.
  void choose(FenceDeviceKind next) {
    if (next.equals(kind.get())) {
      return;
    }
    var kept = new LinkedHashMap<>(options());
    kept.values().removeIf(String::isBlank);
    kept.entrySet().removeAll(kind.get().preset().entrySet());
    boolean free = next.equals(FenceDeviceKind.OTHER);
    kept.keySet().removeIf(option -> !free && !next.fields().containsKey(option));
    next.preset().forEach(kept::putIfAbsent);
    kind.set(next);
    text(FormField.fenceAgent(node)).set(next.defaultAgent());
    text(FormField.fenceSecret(node)).set("");
    distribute(kept);
  }

  /// Returns the fence device as entered; empty if the node has none.
  Optional<FenceDeviceDraft> draft() {
    return kind.get().equals(FenceDeviceKind.NONE)
        ? Optional.empty()
        : Optional.of(
            new FenceDeviceDraft(
                value(FormField.fenceAgent(node)), options(), value(FormField.fenceSecret(node))));
  }

  /// Maps a spec path to the path of the field that displays it.
  String fieldOf(String specPath) {
    String options = FormField.fenceExtraOptions(node).path();
    if (specPath.startsWith(options)) {
      boolean shown =
          kind.get().fields().keySet().stream()
              .anyMatch(option -> FormField.fenceOption(node, option).path().equals(specPath));
      return shown ? specPath : options;
    }
    return specPath.endsWith(".secret") ? specPath : FormField.fenceAgent(node).path();
  }

  private Map<String, String> options() {
    var options = new LinkedHashMap<String, String>();
    kind.get()
        .fields()
        .keySet()
        .forEach(option -> {
          String value = value(FormField.fenceOption(node, option));
          if (!value.isEmpty() || kind.get().needs().containsKey(option)) {
            options.put(option, value);
          }
        });
    options.putAll(FenceOptionsFormat.read(value(FormField.fenceExtraOptions(node))));
    secrets.forEach((option, secret) -> options.replace(option, Secret.MASK, secret));
    return options;
  }

  /// Distributes options to their fields, and puts the rest in the field for other options.
  private void distribute(Map<String, String> options) {
    var others = new LinkedHashMap<>(options);
    var fields = new HashMap<>(options);
    fields.keySet().retainAll(kind.get().fields().keySet());
    others.keySet().removeAll(fields.keySet());
    fields.forEach((option, value) -> text(FormField.fenceOption(node, option)).set(value));
    secrets.clear();
    secrets.putAll(others);
    secrets.keySet().removeIf(option -> !FencingSpec.isSecretOption(option));
    secrets.keySet().forEach(option -> others.put(option, Secret.MASK));
    text(FormField.fenceExtraOptions(node)).set(FenceOptionsFormat.write(others));
  }

  private StringProperty text(FormField field) {
    return typed.apply(field);
  }

  private String value(FormField field) {
    return text(field).get().strip();
  }
}
