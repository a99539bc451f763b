package futago.operation;

import futago.engine.EventListener;
import futago.engine.Journal;
import futago.engine.NoSuchStepException;
import futago.engine.Plan;
import futago.engine.RunEvent;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.engine.Runner;
import futago.text.FileErrors;
import futago.text.Message;
import futago.text.Texts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;

/// One execution of an operation on the engine, with its journal. Nothing else starts the engine or
/// opens a journal.
///
/// The run continues if its journal cannot be written, because a full disk on the control machine
/// must not prevent a switchover or a restore.
public final class OperationRun {
  private final ClusterContext cluster;
  private final String name;
  private final Optional<Path> state;
  private Optional<Runner> runner = Optional.empty();
  private volatile boolean canceled;
  private Optional<Journal> journal = Optional.empty();
  private Optional<Message> journalProblem = Optional.empty();

  /// @param name see {@link Operation#name}
  /// @param state the state directory for the journal; empty writes none
  public OperationRun(ClusterContext cluster, String name, Optional<Path> state) {
    this.cluster = cluster;
    this.name = name;
    this.state = state;
  }

  /// Checks the steps of a proposal, and writes no journal. See {@link Runner#dryRun}.
  public RunOutcome dryRun(Proposal.Ready proposal, EventListener listener) {
    return createRunner(proposal, listener).dryRun();
  }

  /// Runs a proposal that the user has confirmed. See {@link Runner#run}.
  public RunOutcome execute(Proposal.Ready proposal, EventListener listener) {
    try {
      return run(proposal, EventListener.all(this::record, listener));
    } finally {
      closeJournal();
    }
  }

  /// Runs one part of a longer task. The caller holds the node locks, and records the start and the
  /// end of the whole task.
  public RunOutcome executePart(Proposal.Ready part, EventListener listener) {
    return run(
        part.withoutLocks(),
        event -> {
          if (!(event instanceof RunEvent.RunStarted || event instanceof RunEvent.RunFinished)) {
            record(event);
          }
          listener.onEvent(event);
        });
  }

  private RunOutcome run(Proposal.Ready proposal, EventListener listener) {
    Runner created = createRunner(proposal, listener);
    return proposal.locksNodes() ? created.run() : created.runWithoutLocks();
  }

  private synchronized Runner createRunner(Proposal.Ready proposal, EventListener listener) {
    RunOptions options =
        proposal.options().withTexts(Texts.in(Locale.ENGLISH)::has).atPace(cluster.pace());
    Plan plan = proposal.plan().named(name);
    Clock clock = cluster.clock().withZone(ZoneOffset.UTC);
    try {
      runner = Optional.of(new Runner(plan, cluster.hosts(), listener, options, clock));
    } catch (NoSuchStepException e) {
      throw new IllegalArgumentException("the options select no step of the plan", e);
    }
    if (canceled) {
      runner.get().cancel();
    }
    return runner.get();
  }

  /// Cancels the run, even if it has not started yet. See {@link Runner#cancel}.
  public synchronized void cancel() {
    canceled = true;
    runner.ifPresent(Runner::cancel);
  }

  /// Returns the operation that continues the finished run, if any.
  ///
  /// @throws InterruptedException if there is one, but the user canceled during the last step
  public Optional<Operation> followUp(Proposal.Ready proposal, RunOutcome outcome)
      throws InterruptedException {
    Optional<Operation> next = proposal.followUp(outcome);
    if (next.isPresent() && canceled) {
      throw new InterruptedException("the operation was canceled");
    }
    return next;
  }

  /// Appends an event to the journal. The start of a run opens the journal, and its end closes it.
  public synchronized void record(RunEvent event) {
    try {
      if (event instanceof RunEvent.RunStarted && state.isPresent()) {
        journal = Optional.of(Journal.begin(state.get(), cluster.spec().name(), event.at()));
      }
      journal.ifPresent(open -> open.onEvent(event));
    } catch (IOException e) {
      noteJournalProblem(e);
    } catch (UncheckedIOException e) {
      noteJournalProblem(e.getCause());
    }
    if (event instanceof RunEvent.RunFinished) {
      closeJournal();
    }
  }

  private synchronized void closeJournal() {
    try {
      journal.ifPresent(Journal::close);
    } catch (UncheckedIOException e) {
      noteJournalProblem(e.getCause());
    }
  }

  private void noteJournalProblem(IOException failure) {
    journalProblem = Optional.of(Message.of("operation.no-journal", FileErrors.reason(failure)));
  }

  /// Returns the journal of the finished run.
  public synchronized Optional<Path> journal() {
    return journal.map(Journal::file);
  }

  /// Returns why the journal of the finished run is missing or incomplete, if it is.
  public synchronized Optional<Message> journalProblem() {
    return journalProblem;
  }
}
