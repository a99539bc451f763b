package futago.cli.progress;

/// Terminal colors, or none. Colored text must also be understandable without its color.
public enum Style {
  /// No colors.
  PLAIN,
  /// The eight standard ANSI colors.
  COLORED;

  /// Formats emphasized text in bold.
  public String bold(String text) {
    return with("1", text);
  }

  /// Formats a success in green.
  public String good(String text) {
    return with("32", text);
  }

  /// Formats an error in bold red.
  public String bad(String text) {
    return with("1;31", text);
  }

  /// Formats a warning or notice in yellow.
  public String warning(String text) {
    return with("33", text);
  }

  /// Dims less important text.
  public String faint(String text) {
    return with("2", text);
  }

  private String with(String code, String text) {
    return switch (this) {
      case PLAIN -> text;
      case COLORED -> "\u001b[" + code + "m" + text + "\u001b[0m";
    };
  }
}
