package futago.ui.build;

/// A range of selected lines, from the anchor to the lead in either direction.
record LogSelection(long anchor, long lead) {
  static final LogSelection NONE = new LogSelection(-1, -1);

  static LogSelection only(long number) {
    return new LogSelection(number, number);
  }

  boolean isNone() {
    return anchor < 0;
  }

  /// Extends the selection to a line.
  LogSelection extendTo(long number) {
    return new LogSelection(isNone() ? number : anchor, number);
  }

  long first() {
    return Math.min(anchor, lead);
  }

  long last() {
    return Math.max(anchor, lead);
  }

  boolean contains(long number) {
    return first() <= number && number <= last();
  }
}
