package futago.ui.settings;

import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import java.util.List;
import java.util.function.Consumer;

/// What the alert section of the form needs from outside the form.
@FunctionalInterface
public interface AlertTester {
  /// Sends a test alert from both hosts in the background.
  ///
  /// @param channels those channels of the spec that are to be tested
  /// @param done receives the result on the JavaFX thread
  void test(ClusterSpec spec, List<AlertChannel> channels, Consumer<TestResult> done);
}
