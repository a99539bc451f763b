package futago.ui.settings;

import futago.operation.build.HostReport;
import futago.text.Message;
import java.util.List;

/// The state of a host's connection test.
sealed interface NodeCheck {
  /// The host has not been tested.
  record None() implements NodeCheck {}

  /// The test is running.
  record Testing() implements NodeCheck {}

  /// The host responded.
  record Found(HostReport report) implements NodeCheck {}

  /// The test failed.
  ///
  /// @param why the error and its remedy
  record Failed(List<Message> why) implements NodeCheck {
    public Failed {
      why = List.copyOf(why);
    }
  }
}
