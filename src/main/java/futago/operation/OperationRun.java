package futago.operation;

import futago.engine.Confirmations;
import futago.engine.EventListener;
import futago.engine.Journal;
import futago.engine.Plan;
import futago.engine.RunEvent;
import futago.engine.RunOutcome;
import futago.engine.Runner;
import futago.remote.NodeLock;
import futago.text.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.Optional;
import java.util.function.Consumer;

/// One execution of an operation's plan on the engine. Both front ends use it.
///
/// The run writes a journal if it can. Unlike an installation, it also runs if it cannot, because a
/// full disk on the control machine must not prevent a switchover or a restore.
public final class OperationRun {
  private final Runner runner;
  private final EventListener listener;
  private final Optional<Path> state;
  private final Plan plan;
  private final Clock clock;
  private Optional<Journal> journal = Optional.empty();
  private Optional<Message> journalProblem = Optional.empty();

  /// Prepares the run.
  ///
  /// @param name see {@link Operation#name}
  /// @param breakLock whether to break the lock of a run that has stopped refreshing it
  /// @param state the state directory for the journal; empty writes none
  public OperationRun(
      ClusterContext cluster,
      String name,
      Proposal.Ready proposal,
      boolean breakLock,
      Optional<Path> state,
      EventListener listener) {
    this(cluster, name, proposal, Confirmations.of(proposal.tokens()), breakLock, state, listener);
  }

  /// Prepares a run with these confirmations instead of the proposal's tokens.
  public OperationRun(
      ClusterContext cluster,
      String name,
      Proposal.Ready proposal,
      Confirmations confirmations,
      boolean breakLock,
      Optional<Path> state,
      EventListener listener) {
    this.plan = proposal.plan().named(name);
    this.clock = cluster.clock().withZone(ZoneOffset.UTC);
    this.state = state;
    this.listener = listener;
    this.runner =
        cluster.runner(plan, breakLock ? withLocks(confirmations) : confirmations, this::onEvent);
  }

  private Confirmations withLocks(Confirmations confirmations) {
    var tokens = new HashSet<>(confirmations.tokens());
    plan.nodes().forEach(node -> tokens.add(NodeLock.confirmationToken(node.name())));
    return new Confirmations(tokens, confirmations.shown());
  }

  /// Runs the plan. See {@link Runner#run}.
  public RunOutcome run() {
    try {
      if (state.isPresent()) {
        journal = Optional.of(Journal.begin(state.get(), plan.spec().name(), clock.instant()));
      }
    } catch (IOException e) {
      noteJournalProblem(e);
    }
    try {
      return runner.run();
    } finally {
      withJournal(Journal::close);
    }
  }

  /// Cancels the run. See {@link Runner#cancel}.
  public void cancel() {
    runner.cancel();
  }

  /// Returns the journal of the finished run.
  public Optional<Path> journal() {
    return journal.map(Journal::file);
  }

  /// Returns why the journal of the finished run is missing or incomplete, if it is.
  public Optional<Message> journalProblem() {
    return journalProblem;
  }

  private void onEvent(RunEvent event) {
    withJournal(open -> open.onEvent(event));
    listener.onEvent(event);
  }

  private void withJournal(Consumer<Journal> use) {
    try {
      journal.ifPresent(use);
    } catch (UncheckedIOException e) {
      noteJournalProblem(e.getCause());
    }
  }

  private void noteJournalProblem(IOException cause) {
    journalProblem = Optional.of(Message.of("operation.no-journal", cause.toString()));
  }
}
