package futago.cli.progress;

import futago.engine.Refusal;
import futago.engine.RunOutcome;
import futago.engine.RunSummary;
import futago.engine.StepFailure;
import futago.remote.NodeLock;
import futago.text.Texts;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;

/// Prints the outcome of a run. If the run did not succeed, it also prints all known details of the
/// cause and the next step.
public final class OutcomePrinter {
  private final PrintStream out;
  private final StepNames names;
  private final Phrases phrases;

  public OutcomePrinter(PrintStream out, StepNames names, Texts texts, Style style) {
    this.out = out;
    this.names = names;
    this.phrases = new Phrases(texts, style);
  }

  /// Prints the outcome of a run.
  ///
  /// @param outcome the outcome
  /// @param journal the run's journal file, if it has one
  /// @param resumeCommand the command line that resumes the run, without `--confirm` options
  public void print(RunOutcome outcome, Optional<Path> journal, String resumeCommand) {
    out.println();
    switch (outcome) {
      case RunOutcome.Done done -> done(done.summary());
      case RunOutcome.Failed failed -> {
        failed.failures().forEach(this::failure);
        journal.ifPresent(file -> line("cli.outcome.journal", file));
        line("cli.outcome.again", resumeCommand);
      }
      case RunOutcome.Refused refused -> {
        out.println(phrases.style().warning(phrases.format("cli.outcome.refused")));
        refused.refusals().forEach(this::refusal);
        String confirmOptions = confirmOptions(refused);
        if (!confirmOptions.isEmpty()) {
          line("cli.outcome.erase", resumeCommand + confirmOptions);
        }
        journal.ifPresent(file -> line("cli.outcome.journal", file));
      }
      case RunOutcome.Cancelled cancelled -> {
        line("cli.outcome.cancelled", names.of(cancelled.next()));
        journal.ifPresent(file -> line("cli.outcome.journal", file));
        line("cli.outcome.go-on", resumeCommand);
      }
    }
    out.flush();
  }

  private void done(RunSummary summary) {
    if (summary.applied() == 0) {
      line(
          "cli.outcome.nothing",
          Integer.toString(summary.satisfied()),
          phrases.duration(summary.duration()),
          Integer.toString(summary.roundTrips()));
      return;
    }
    out.println(
        phrases
            .style()
            .good(
                phrases.format(
                    "cli.outcome.done",
                    Integer.toString(summary.applied()),
                    Integer.toString(summary.satisfied()),
                    Integer.toString(summary.changes()),
                    phrases.duration(summary.duration()))));
    line(
        "cli.outcome.shares",
        phrases.duration(summary.remote()),
        phrases.duration(own(summary)),
        Integer.toString(summary.roundTrips()));
  }

  private static Duration own(RunSummary summary) {
    return summary.duration().minus(summary.remote());
  }

  private void failure(StepFailure failure) {
    out.println(
        phrases
            .style()
            .bad(phrases.format("cli.outcome.failed", names.of(failure.step()), failure.node())));
    out.println("  " + phrases.format(failure.what()));
    failure
        .action()
        .ifPresent(action -> indented("cli.outcome.action", phrases.runText().action(action)));
    failure.status().ifPresent(status -> indented("cli.outcome.status", Integer.toString(status)));
    quoted("cli.outcome.stderr", failure.error());
    quoted("cli.outcome.stdout", failure.output());
    indented("cli.outcome.cure", phrases.format(failure.remedy()));
    out.println();
  }

  private void refusal(Refusal refusal) {
    out.println(
        "  "
            + phrases.format(
                "cli.outcome.conflict",
                names.of(refusal.step()),
                refusal.node(),
                phrases.runText().conflict(refusal.node(), refusal.conflict())));
  }

  /// Returns the `--confirm` options that override the conflicts. Locks and split-brain sides are
  /// skipped, because the user only has to wait or choose, as are conflicts whose message already
  /// has the remedy.
  private static String confirmOptions(RunOutcome.Refused refused) {
    return refused.refusals().stream()
        .filter(refusal -> !isLock(refusal) && !refusal.conflict().isSide())
        .map(refusal -> " --confirm " + refusal.conflict().subject())
        .distinct()
        .collect(Collectors.joining());
  }

  private static boolean isLock(Refusal refusal) {
    String subject = refusal.conflict().subject();
    return subject.isEmpty() || subject.equals(NodeLock.confirmationToken(refusal.node()));
  }

  private void quoted(String key, String text) {
    if (!text.isBlank()) {
      out.println("  " + phrases.format(key));
      text.lines().forEach(line -> out.println("    | " + line));
    }
  }

  private void indented(String key, Object... arguments) {
    out.println("  " + phrases.format(key, arguments));
  }

  private void line(String key, Object... arguments) {
    Object[] values = new Object[arguments.length];
    for (int i = 0; i < arguments.length; i++) {
      values[i] = arguments[i].toString();
    }
    out.println(phrases.format(key, values));
  }
}
