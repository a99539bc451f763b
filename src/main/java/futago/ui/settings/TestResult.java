package futago.ui.settings;

import futago.text.Message;
import java.util.List;

/// The result of testing a backup repository or a notification channel from the hosts.
public record TestResult(boolean passed, List<Message> messages) {
  public TestResult {
    messages = List.copyOf(messages);
  }

  /// Creates the result of a test that failed or could not run.
  public static TestResult failed(Message... why) {
    return new TestResult(false, List.of(why));
  }
}
