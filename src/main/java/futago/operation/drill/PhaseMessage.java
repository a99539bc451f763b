package futago.operation.drill;

import futago.operation.drill.DrillStep.AskPowerOn;
import futago.text.Message;
import java.util.List;
import java.util.stream.Collectors;

/// Chooses the message for a drill phase whose steps might need manual action.
final class PhaseMessage {
  private PhaseMessage() {}

  /// Returns a request to power nodes on if the steps need that, and otherwise the default message.
  ///
  /// @param otherwise the key of the default message
  static Message of(List<DrillStep> steps, String otherwise) {
    String off =
        steps.stream()
            .filter(AskPowerOn.class::isInstance)
            .map(step -> ((AskPowerOn) step).node())
            .collect(Collectors.joining(", "));
    return off.isEmpty() ? Message.of(otherwise) : Message.of("drill.phase.ask-switch-on", off);
  }
}
