package futago.cluster.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import futago.text.Message;

/// A condition of the cluster that the user should know about, with its remedy.
///
/// @param what the condition, including the node or resource concerned
/// @param remedy what to do next
public record Finding(Message what, @JsonProperty("cure") Message remedy) {
  /// Creates a finding from a message key. The remedy has the same key with `.cure` appended, and
  /// the same arguments.
  public static Finding of(String key, Object... arguments) {
    return new Finding(Message.of(key, arguments), Message.of(key + ".cure", arguments));
  }
}
