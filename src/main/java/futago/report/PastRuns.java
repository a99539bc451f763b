package futago.report;

import futago.engine.JournalReader;
import futago.engine.RunEvent;
import futago.engine.RunOutcome;
import futago.engine.StepFailure;
import futago.engine.StepId;
import futago.spec.PlatformName;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The past runs of a cluster, read from its journals.
///
/// @param runs the runs, oldest first
/// @param unreadable the names of journals that could not be read
record PastRuns(List<PastRun> runs, List<String> unreadable) {
  static final String VERIFY = "verify";

  /// An action's output can be long, and only its end is of interest.
  private static final int KEPT_LINES = 12;

  PastRuns {
    runs = List.copyOf(runs);
    unreadable = List.copyOf(unreadable);
  }

  /// Reads the journals one at a time. A damaged journal is listed as unreadable and does not
  /// affect the others.
  ///
  /// @throws IOException if the directory cannot be read
  static PastRuns read(Path state, String cluster) throws IOException {
    var runs = new ArrayList<PastRun>();
    var unreadable = new ArrayList<String>();
    for (Path file : JournalReader.all(state, cluster)) {
      String name = file.getFileName().toString();
      try {
        run(name, JournalReader.read(file)).ifPresent(runs::add);
      } catch (IOException damaged) {
        unreadable.add(name);
      }
    }
    return new PastRuns(runs, unreadable);
  }

  /// Builds a run from its events; empty if the journal ends before the run started.
  static Optional<PastRun> run(String name, List<RunEvent> events) {
    if (events.isEmpty() || !(events.getFirst() instanceof RunEvent.RunStarted started)) {
      return Optional.empty();
    }
    var reading = new Reading();
    events.forEach(reading::take);
    return Optional.of(
        new PastRun(
            name,
            started.operation().orElseGet(() -> commandOf(started.steps())),
            started.at(),
            events.getLast().at(),
            started.steps(),
            reading.outcome,
            reading.steps,
            reading.commands.stream().map(Open::closed).toList(),
            reading.failures,
            reading.proof));
  }

  /// Infers the command of a run that names no operation. Earlier releases did not name backups and
  /// restores either.
  private static String commandOf(List<StepId> steps) {
    for (StepId step : steps) {
      if (step.stage().equals("remove") || step.stage().equals("restore")) {
        return step.stage();
      }
      if (step.equals(StepId.of("backup.now"))) {
        return "backup";
      }
      if (step.equals(StepId.of("backup.drill"))) {
        return "drill restore";
      }
    }
    return "apply";
  }

  /// Infers the platform of the most recent build from its step ids.
  Optional<PlatformName> platform() {
    return runs.stream()
        .flatMap(run -> run.planned().stream())
        .map(StepId::value)
        .reduce(
            Optional.empty(), (found, step) -> platformOf(step).or(() -> found), (_, last) -> last);
  }

  private static Optional<PlatformName> platformOf(String step) {
    return switch (step) {
      case "messaging.corosync" -> Optional.of(PlatformName.DEBIAN_COROSYNC);
      case "heartbeat.configuration" -> Optional.of(PlatformName.EL6_HEARTBEAT);
      default -> Optional.empty();
    };
  }

  private record Key(StepId step, String node, int index) {}

  /// A command whose finish event might not have been read yet.
  private static final class Open {
    private final RunEvent.ActionStarted started;
    private final Deque<String> output = new ArrayDeque<>();
    private Optional<RunEvent.ActionFinished> finished = Optional.empty();

    private Open(RunEvent.ActionStarted started) {
      this.started = started;
    }

    private PastCommand closed() {
      return new PastCommand(
          started.at(),
          started.step(),
          started.node(),
          started.action(),
          finished.map(RunEvent.ActionFinished::status),
          finished.map(RunEvent.ActionFinished::duration),
          List.copyOf(output));
    }
  }

  private static final class Reading {
    private final List<PastStep> steps = new ArrayList<>();
    private final List<Open> commands = new ArrayList<>();
    private final Map<Key, Open> open = new HashMap<>();
    private final Map<String, Open> latest = new HashMap<>();
    private final List<StepFailure> failures = new ArrayList<>();
    private final List<Message> proof = new ArrayList<>();
    private Optional<RunOutcome> outcome = Optional.empty();

    private void take(RunEvent event) {
      switch (event) {
        case RunEvent.ActionStarted started -> {
          var begun = new Open(started);
          commands.add(begun);
          open.put(new Key(started.step(), started.node(), started.index()), begun);
          latest.put(started.node(), begun);
        }
        case RunEvent.ActionFinished finished -> {
          Open ended = open.remove(new Key(finished.step(), finished.node(), finished.index()));
          if (ended != null) {
            ended.finished = Optional.of(finished);
          }
        }
        case RunEvent.OutputLine line -> output(line);
        case RunEvent.Finished finished ->
            steps.add(new PastStep(finished.step(), finished.outcome(), finished.duration()));
        case RunEvent.Failed failed -> failures.add(failed.failure());
        case RunEvent.RunFinished finished -> outcome = Optional.of(finished.outcome());
        case RunEvent.Noticed notice
            when notice.step().equals(ImportSection.PROOF)
                && notice.what().key().startsWith("import.") ->
            proof.add(notice.what());
        case RunEvent.RunStarted _,
            RunEvent.Started _,
            RunEvent.Checked _,
            RunEvent.OutputOmitted _,
            RunEvent.Progressed _,
            RunEvent.Delayed _,
            RunEvent.Noticed _,
            RunEvent.Inspected _,
            RunEvent.Verified _ -> {}
      }
    }

    private void output(RunEvent.OutputLine line) {
      Open printing = latest.get(line.node());
      if (printing == null || !line.step().stage().equals(VERIFY)) {
        return;
      }
      if (printing.output.size() == KEPT_LINES) {
        printing.output.removeFirst();
      }
      printing.output.addLast(line.line());
    }
  }
}
