package futago.operation;

import futago.spec.ClusterSpec;
import futago.text.AsciiNormalizer;
import futago.text.Message;

/// A text that the user must type, because "yes" is too easy to answer.
///
/// @param subject what the text names, so that a command line can supply it with an option
/// @param question says what will be lost, and asks for the text
public record TypedConfirmation(Subject subject, String expected, Message question) {
  /// What a confirmation names.
  public enum Subject {
    CLUSTER,
    OLD_NODE,
    STANDBY_NODE,
    DISK_DIFFERENCES,
    CORRUPT_COPY,
    /// Something on a host that a step would overwrite.
    CONFLICT
  }

  /// Asks for the cluster's name.
  public static TypedConfirmation ofCluster(ClusterSpec spec) {
    return new TypedConfirmation(
        Subject.CLUSTER, spec.name(), Message.of("operation.type-name", spec.name()));
  }

  /// Whether the user's input confirms the operation.
  public boolean accepts(String typed) {
    String text = AsciiNormalizer.text(typed).strip();
    return subject == Subject.CORRUPT_COPY
        ? text.equalsIgnoreCase(expected)
        : text.equals(expected);
  }
}
