package futago.operation;

import futago.spec.ClusterSpec;
import futago.text.AsciiNormalizer;
import futago.text.Message;
import java.util.List;

/// A text that the user must type, because "yes" is too easy to answer.
///
/// @param subject what the text names, so that a command line can supply it with an option
/// @param question says what will be lost, and asks for the text
/// @param alternatives more specific texts, which are accepted too
public record TypedConfirmation(
    Subject subject, String expected, Message question, List<String> alternatives) {
  private static final String TAKE = "take-";

  /// What a confirmation names.
  public enum Subject {
    CLUSTER,
    NODE,
    /// A database, a login or a table, which can have any name.
    OBJECT,
    DISK_DIFFERENCES,
    CORRUPT_COPY,
    /// An address that another machine might have.
    VIRTUAL_IP,
    /// Something on a host that a step would overwrite.
    CONFLICT;

    /// Whether a text has the form of this subject. One operation can need several texts.
    public boolean fits(String text) {
      return switch (this) {
        case CLUSTER -> !CORRUPT_COPY.fits(text) && !VIRTUAL_IP.fits(text);
        case NODE -> !CONFLICT.fits(text) && !VIRTUAL_IP.fits(text);
        case OBJECT -> true;
        case DISK_DIFFERENCES -> text.matches("\\d+");
        case CORRUPT_COPY -> text.matches("(?i)corrupt-\\p{XDigit}{8}");
        case VIRTUAL_IP -> text.matches(TAKE + "(\\d+(\\.\\d+){3}|\\p{XDigit}*:.*:.*)");
        case CONFLICT -> text.contains(":") && !VIRTUAL_IP.fits(text);
      };
    }

    /// Whether the text overrides a refusal. That is no consent to the operation itself.
    public boolean isOverride() {
      return this == DISK_DIFFERENCES || this == VIRTUAL_IP;
    }
  }

  public TypedConfirmation(Subject subject, String expected, Message question) {
    this(subject, expected, question, List.of());
  }

  /// Asks for the cluster's name.
  public static TypedConfirmation ofCluster(ClusterSpec spec) {
    return new TypedConfirmation(
        Subject.CLUSTER,
        spec.name(),
        Message.of("operation.type-name", spec.name()),
        List.of(nameWithAddress(spec)));
  }

  /// Asks for the name of a database, a login or a table.
  public static TypedConfirmation ofObject(String name, Message question) {
    return new TypedConfirmation(
        Subject.OBJECT, name, question, List.of(AsciiNormalizer.text(name).strip()));
  }

  /// Asks for a text that tells a restored copy from the original cluster, which has the same name.
  public static TypedConfirmation ofRestoredCopy(ClusterSpec spec) {
    String text = nameWithAddress(spec);
    return new TypedConfirmation(Subject.CLUSTER, text, Message.of("operation.type-copy", text));
  }

  /// Accepts what either a cluster or its restored copy might accept, and suggests the safer text.
  public static TypedConfirmation ofClusterOrCopy(ClusterSpec spec) {
    return new TypedConfirmation(
        Subject.CLUSTER, nameWithAddress(spec), ofCluster(spec).question(), List.of(spec.name()));
  }

  /// Asks whether to start the virtual IP although it is not known to be free.
  static TypedConfirmation ofVirtualIp(ClusterSpec spec) {
    String text = TAKE + spec.virtualIp().address();
    return new TypedConfirmation(
        Subject.VIRTUAL_IP, text, Message.of("address.override.type", text));
  }

  private static String nameWithAddress(ClusterSpec spec) {
    return spec.name() + "@" + spec.nodes().getFirst().address();
  }

  /// Whether the user's input confirms the operation.
  public boolean accepts(String typed) {
    String text = AsciiNormalizer.text(typed).strip();
    return subject == Subject.CORRUPT_COPY
        ? text.equalsIgnoreCase(expected)
        : text.equals(expected) || alternatives.contains(text);
  }
}
