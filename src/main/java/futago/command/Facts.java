package futago.command;

import java.util.HashMap;
import java.util.Map;

/// The results of the {@link Probe}s that ran on one node.
///
/// @param node the node's name
/// @param answers the results by probe name
public record Facts(String node, Map<String, Answer> answers) {
  public Facts {
    answers = Map.copyOf(answers);
  }

  /// The exit status and output of a probe, without the trailing line break.
  ///
  /// @param error the standard error
  public record Answer(int status, String output, String error) {
    /// The status of a probe that timed out, the same as in timeout(1).
    public static final int TIMED_OUT = 124;

    /// Creates an answer with empty standard error.
    public Answer(int status, String output) {
      this(status, output, "");
    }

    /// Whether the probe succeeded.
    public boolean yes() {
      return status == 0;
    }
  }

  /// Returns the raw result of a probe, for callers that validate it themselves.
  ///
  /// @throws IllegalStateException if the probe was never run, which is a bug in the step
  public Answer of(Probe probe) {
    Answer answer = answers.get(probe.name());
    if (answer == null) {
      throw new IllegalStateException("probe " + probe.name() + " was not asked on " + node);
    }
    return answer;
  }

  /// Returns these answers together with later ones from the same node.
  public Facts with(Facts later) {
    var all = new HashMap<>(answers);
    all.putAll(later.answers);
    return new Facts(node, all);
  }

  /// Whether the probe answered yes.
  ///
  /// @throws UnansweredProbeException if the result is neither yes nor no
  public boolean yes(Probe probe) {
    return validAnswer(probe).yes();
  }

  /// Returns the output of a probe, without surrounding whitespace.
  ///
  /// @throws UnansweredProbeException if the result is not a valid answer
  public String text(Probe probe) {
    return validAnswer(probe).output().strip();
  }

  /// Whether the probe was run and gave a valid answer.
  public boolean isAnswered(Probe probe) {
    Answer answer = answers.get(probe.name());
    return answer != null && probe.format().accepts(answer);
  }

  private Answer validAnswer(Probe probe) {
    Answer answer = of(probe);
    if (!probe.format().accepts(answer)) {
      throw new UnansweredProbeException(node, probe, answer);
    }
    return answer;
  }
}
