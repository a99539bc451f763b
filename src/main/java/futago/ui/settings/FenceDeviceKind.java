package futago.ui.settings;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/// A selectable kind of fence device and the options that the user fills in. The kinds are listed
/// in `installer-resources/ui/power-switches.json`.
///
/// @param agent the fence agent
/// @param needs the required options, each with the name of its label
/// @param takes the optional options, each with the name of its label
/// @param preset default option values
record FenceDeviceKind(
    String agent,
    Map<String, String> needs,
    Map<String, String> takes,
    Map<String, String> preset) {
  /// No fence device.
  static final FenceDeviceKind NONE = new FenceDeviceKind("none", null, null, null);

  /// Any agent, with free-form options.
  static final FenceDeviceKind OTHER = new FenceDeviceKind("other", null, null, null);

  private static final List<FenceDeviceKind> LISTED = listed();

  static final List<FenceDeviceKind> ALL =
      Stream.of(Stream.of(NONE), LISTED.stream(), Stream.of(OTHER)).flatMap(all -> all).toList();

  /// All options for which at least one kind has a field.
  static final List<String> OPTIONS =
      LISTED.stream().flatMap(kind -> kind.fields().keySet().stream()).distinct().toList();

  FenceDeviceKind {
    needs = ordered(needs);
    takes = ordered(takes);
    preset = ordered(preset);
  }

  /// Returns the kind of a configured device. A device that lacks the kind's required options is
  /// treated as [#OTHER] and shown unchanged.
  static FenceDeviceKind of(String agent, Map<String, String> options) {
    return LISTED.stream()
        .filter(kind -> kind.agent.equals(agent))
        .filter(kind -> options.keySet().containsAll(kind.needs.keySet()))
        .findFirst()
        .orElse(OTHER);
  }

  /// The options that have a field, each with the name of its label.
  Map<String, String> fields() {
    var all = new LinkedHashMap<>(needs);
    all.putAll(takes);
    return all;
  }

  /// The kind's fence agent; empty for [#NONE] and [#OTHER].
  String defaultAgent() {
    return LISTED.contains(this) ? agent : "";
  }

  /// The message key of the kind's name.
  String title() {
    return "ui.switch." + agent;
  }

  /// Returns the message key of an option's label; empty if the option has no field.
  Optional<String> nameOf(String option) {
    return Optional.ofNullable(fields().get(option)).map(name -> "ui.switch." + name);
  }

  private static Map<String, String> ordered(Map<String, String> map) {
    return Collections.unmodifiableMap(
        new LinkedHashMap<>(Objects.requireNonNullElse(map, Map.of())));
  }

  private static List<FenceDeviceKind> listed() {
    try (InputStream in = FenceDeviceKind.class.getResourceAsStream("/ui/power-switches.json")) {
      return List.of(new JsonMapper().readValue(in, FenceDeviceKind[].class));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
