package futago.ui.operations;

import futago.cluster.model.Finding;
import futago.cluster.model.Tone;
import futago.text.Message;
import java.util.List;

/// The state of one item of the checklist.
///
/// @param line the state in one sentence
record Check(Badge badge, Message line) {
  static final Check WAITING = new Check(Badge.UNKNOWN, Message.of("checklist.waiting"));
  static final Check NOT_SIMULATED =
      new Check(Badge.NOT_SIMULATED, Message.of("checklist.simulated"));

  enum Badge {
    OK("checklist.badge.ok", Tone.GOOD),
    OFF("checklist.badge.off", Tone.WARN),
    ATTENTION("checklist.badge.attention", Tone.WARN),
    PENDING("checklist.badge.pending", Tone.WARN),
    CRITICAL("checklist.badge.critical", Tone.BAD),
    NOTICE("checklist.badge.notice", Tone.PLAIN),
    UNKNOWN("checklist.badge.unknown", Tone.PLAIN),
    UNCHECKED("checklist.badge.unchecked", Tone.PLAIN),
    NOT_SIMULATED("checklist.badge.simulated", Tone.PLAIN);

    final String label;
    final Tone tone;

    Badge(String label, Tone tone) {
      this.label = label;
      this.tone = tone;
    }
  }

  /// Returns the first finding, or else that all is well.
  static Check of(List<Finding> findings, Message ok) {
    return findings.stream()
        .findFirst()
        .map(first -> new Check(Badge.ATTENTION, first.what()))
        .orElse(new Check(Badge.OK, ok));
  }
}
