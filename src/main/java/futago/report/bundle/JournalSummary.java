package futago.report.bundle;

import futago.engine.RunEvent;
import futago.engine.RunOutcome;
import futago.engine.StepFailure;
import futago.engine.StepId;
import futago.engine.StepState;
import futago.text.Message;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The steps of a run, and why it ended.
record JournalSummary(Anonymizer anonymizer) {
  /// The steps that neither query a database nor show Pacemaker's exit reasons.
  private static final Pattern HAS_PUBLIC_OUTPUT =
      Pattern.compile(
          "(?!install\\.changes)(install|ossettings|drbd)\\..*|messaging\\.(corosync|start|witness-vote)");

  private static final int OUTPUT_LINES = 40;

  List<String> of(List<RunEvent> events) {
    var lines = new ArrayList<String>();
    for (RunEvent event : events) {
      describe(event)
          .ifPresent(line -> lines.add(event.at().truncatedTo(ChronoUnit.SECONDS) + " " + line));
    }
    return lines;
  }

  private Optional<String> describe(RunEvent event) {
    return switch (event) {
      case RunEvent.RunStarted run ->
          Optional.of(run.operation().orElse("apply or remove").split(" ", 2)[0] + " started");
      case RunEvent.Checked(_, StepId step, String node, StepState.Missing missing) ->
          Optional.of(note(step, node, missing.why()));
      case RunEvent.Delayed delayed ->
          Optional.of(note(delayed.step(), delayed.node(), delayed.why()));
      case RunEvent.Finished finished ->
          Optional.of(
              "%s %s in %d s"
                  .formatted(finished.step(), finished.outcome(), finished.duration().toSeconds()));
      case RunEvent.Failed failed -> Optional.of(describe(failed.failure()));
      case RunEvent.RunFinished(_, RunOutcome.Refused refused) ->
          Optional.of(
              refused.refusals().stream()
                  .map(
                      each -> "Refused: " + note(each.step(), each.node(), each.conflict().found()))
                  .collect(Collectors.joining("\n")));
      case RunEvent.RunFinished run -> Optional.of(run.outcome().getClass().getSimpleName());
      default -> Optional.empty();
    };
  }

  private String describe(StepFailure failure) {
    // Without a command, the output is that of the probes of many steps.
    boolean isPublic = failure.action().isPresent() && isPublic(failure.step());
    String summary =
        "%s on %s: %s%s\n  %s"
            .formatted(
                failure.step(),
                failure.node(),
                text(failure.what(), isPublic),
                failure.status().map(status -> " (exit status " + status + ")").orElse(""),
                text(failure.remedy(), isPublic));
    return isPublic ? summary + lastLines(failure.output()) + lastLines(failure.error()) : summary;
  }

  private String note(StepId step, String node, Message message) {
    return step + " on " + node + ": " + text(message, isPublic(step));
  }

  private String text(Message message, boolean isPublic) {
    return isPublic ? anonymizer.publicMessage(message) : anonymizer.message(message);
  }

  private static boolean isPublic(StepId step) {
    return HAS_PUBLIC_OUTPUT.matcher(step.value()).matches();
  }

  private static String lastLines(String output) {
    return output
        .lines()
        .skip(Math.max(0, output.lines().count() - OUTPUT_LINES))
        .map(line -> "\n  | " + line)
        .collect(Collectors.joining());
  }
}
