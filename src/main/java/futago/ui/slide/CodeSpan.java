package futago.ui.slide;

/// A run of text with one highlighting style.
public record CodeSpan(Kind kind, String text) {
  /// The highlighting category.
  public enum Kind {
    PLAIN,
    /// A value from the cluster spec.
    VALUE,
    COMMENT,
    OPTION,
    QUOTED,
    /// The mask that replaces a secret.
    SECRET;

    String style() {
      return name().toLowerCase(java.util.Locale.ROOT);
    }
  }
}
