package futago.engine;

import futago.text.Message;

/// A step ID of the form `STAGE.STEP`, such as `messaging.corosync`. It identifies the step in the
/// text bundles (`step.messaging.corosync.title`), in the journal, and for `--from` and `--until`.
///
/// A plan that repeats a step for each node appends the node's name, as in `update.reboot@bob`. The
/// steps share their texts, which receive the name as `{0}`.
public record StepId(String value) implements Comparable<StepId> {
  public StepId {
    if (!value.matches("[a-z]+\\.[a-z0-9-]+(@[A-Za-z0-9._-]+)?")) {
      throw new IllegalArgumentException("not a step id: " + value);
    }
  }

  public static StepId of(String value) {
    return new StepId(value);
  }

  /// Returns the key of one of the step's texts, such as `title`.
  public String textKey(String part) {
    return "step." + value.replaceFirst("@.*", "") + "." + part;
  }

  /// Returns the step's title.
  public Message title() {
    return Message.of(textKey("title"), node());
  }

  /// Returns the explanation of why the step is needed.
  public Message why() {
    return Message.of(textKey("why"), node());
  }

  /// Returns the appended node name, or an empty string.
  private String node() {
    return value.replaceFirst("^[^@]*@?", "");
  }

  /// Returns the stage name, which is the part before the dot.
  public String stage() {
    return value.substring(0, value.indexOf('.'));
  }

  @Override
  public int compareTo(StepId other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
