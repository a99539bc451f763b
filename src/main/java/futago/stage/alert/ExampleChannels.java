package futago.stage.alert;

import futago.engine.StepState;
import futago.spec.AlertChannel;
import futago.spec.ExampleSpec;
import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the values of `futago init` that were left in the alert channels. A test alert does not
/// show them all, because a real mail server accepts a message for the example recipient.
final class ExampleChannels {
  private ExampleChannels() {}

  static Optional<StepState> conflict(List<AlertChannel> channels) {
    return channels.stream()
        .flatMap(ExampleChannels::exampleValues)
        .distinct()
        .reduce((first, second) -> first + ", " + second)
        .map(values -> new StepState.Conflict(Message.of("template.alerts", values), ""));
  }

  private static Stream<String> exampleValues(AlertChannel channel) {
    return channel.mail().stream()
        .flatMap(mail ->
            Stream.concat(
                Stream.of(channel.to().split(", "))
                    .filter(ExampleSpec.MAIL_RECIPIENT::equalsIgnoreCase),
                Stream.of(mail.by())
                    .filter(by -> (by + ":").contains("//" + ExampleSpec.MAIL_SERVER + ":"))));
  }
}
