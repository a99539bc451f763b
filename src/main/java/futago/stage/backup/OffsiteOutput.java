package futago.stage.backup;

import futago.command.Action;
import futago.engine.OutputReader;
import futago.engine.StepFailure;
import futago.engine.Target;
import futago.platform.program.NodeResult;
import futago.platform.program.OffsiteError;
import futago.remote.CommandResult;
import futago.stage.StepBuilder;
import futago.text.Message;
import futago.text.TimestampParser;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/// Interprets the output of the scripts in `installer-resources/offsite`.
final class OffsiteOutput implements OutputReader {
  private OffsiteOutput() {}

  /// Starts a step that runs one of them on the witness.
  static StepBuilder step(String id) {
    return StepBuilder.of(id).on(Target.WITNESS).readBy(new OffsiteOutput());
  }

  @Override
  public List<Message> notices(CommandResult result) {
    return NodeResult.parse(result.output()).stream()
        .flatMap(each -> describe(each).stream())
        .toList();
  }

  private static Optional<Message> describe(NodeResult result) {
    return switch (result.code()) {
      case "fetched" -> Optional.of(reach(Instant.ofEpochSecond(result.number(0))));
      case "missing" -> Optional.of(Message.of("offsite.said.missing", result.value(0)));
      case "not-fetched" ->
          Optional.of(
              Message.of("offsite.said.not-fetched", OffsiteError.of(result.value(0)).problem()));
      default -> Optional.empty();
    };
  }

  /// Says up to when a copy has data.
  static Message reach(Instant time) {
    return Message.of(
        "offsite.said.reach", TimestampParser.localAndUtc(time, ZoneId.systemDefault()));
  }

  @Override
  public StepFailure explain(StepFailure failure, Action action) {
    return OffsiteError.in(failure.error())
        .map(error -> failure.explainedAs(failure.what(), error.withRemedy()))
        .orElse(failure);
  }
}
