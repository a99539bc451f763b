package futago.ui.settings;

import futago.text.Message;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// The result of testing some settings on the hosts.
public record TestResult(Verdict verdict, List<Message> messages) {
  /// From the best to the worst.
  public enum Verdict {
    PASSED,
    /// Nothing has failed, but something needs a confirmation or could not be tested yet.
    CAUTION,
    FAILED
  }

  public TestResult {
    messages = List.copyOf(messages);
  }

  public TestResult(boolean passed, List<Message> messages) {
    this(passed ? Verdict.PASSED : Verdict.FAILED, messages);
  }

  /// Creates the result of a test that failed or could not run.
  public static TestResult failed(Message... why) {
    return new TestResult(false, List.of(why));
  }

  public boolean passed() {
    return verdict == Verdict.PASSED;
  }

  /// Combines the results of two tests. A failure is reported without what has passed.
  public TestResult and(TestResult other) {
    Verdict worse = Collections.max(List.of(verdict, other.verdict));
    return new TestResult(
        worse,
        Stream.of(this, other)
            .filter(each -> worse != Verdict.FAILED || !each.passed())
            .flatMap(each -> each.messages.stream())
            .toList());
  }
}
