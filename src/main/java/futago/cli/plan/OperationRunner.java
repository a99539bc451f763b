package futago.cli.plan;

import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.progress.Progress;
import futago.cluster.model.Finding;
import futago.engine.Confirmations;
import futago.engine.Plan;
import futago.engine.RunOutcome;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.OperationRun;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.Recheck;
import futago.remote.RemoteException;
import futago.slide.PlanJson;
import futago.slide.SlideText;
import futago.slide.Slides;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/// Runs any operation from the command line: proposes, announces, confirms and executes it, or
/// shows it as a dry run.
public final class OperationRunner implements AutoCloseable {
  private final Cli cli;
  private final ClusterContext cluster;
  private final PlanOptions options;
  private final Path state;
  private WaitBudget waitBudget;
  private boolean showsCommands;

  /// Reads the spec that the options name. No host is contacted yet.
  public OperationRunner(Cli cli, PlanOptions options) throws CliFailure, IOException {
    this(
        cli,
        CliConnections.onDemand(cli, options.file().read(cli), options.acceptHostKeys()),
        options);
  }

  /// Uses the cluster's connections, and closes them with this runner.
  public OperationRunner(Cli cli, ClusterContext cluster, PlanOptions options) {
    this(cli, cluster, options, cli.context().stateDirectory());
  }

  /// @param state the directory for the journals
  public OperationRunner(Cli cli, ClusterContext cluster, PlanOptions options, Path state) {
    this.cli = cli;
    this.cluster = cluster;
    this.options = options;
    this.state = state;
    this.waitBudget = new WaitBudget(cluster, options.waitTimeout());
  }

  /// Returns the cluster, for a command that also reads it.
  public ClusterContext cluster() {
    return cluster;
  }

  /// Shows the commands and their output instead of the steps, which suits a short operation. The
  /// options `--json` and `--verbose` override this.
  public OperationRunner showingCommands() {
    showsCommands = !options.json() && !options.verbose();
    return this;
  }

  /// Runs an operation and its follow-ups. Retryable refusals are waited out for the time given by
  /// `--wait`. After a prompt, the operation runs only if it would still do what was announced.
  ///
  /// @return the exit status
  /// @throws CliFailure if the operation is refused or not confirmed
  public int run(Operation operation, Consent consent)
      throws CliFailure, PlanningException, RemoteException, InterruptedException {
    Proposal proposal = propose(operation);
    switch (proposal) {
      case Proposal.NothingToDo nothing -> {
        print(nothing.message());
        return ExitStatus.DONE;
      }
      case Proposal.Refused refused -> throw failure(ExitStatus.REFUSED, refused.why());
      case Proposal.Overridable refused
          when !consent.mightOverride(!options.dryRun() && canPrompt()) ->
          throw failure(ExitStatus.REFUSED, refused.why());
      case Proposal.Overridable _, Proposal.Ready _ -> {}
    }
    Proposal.Ready ready = proposal.runnable().orElseThrow();
    if (options.dryRun()) {
      return dryRun(ready);
    }
    Confirmations confirmations = confirm(ready, consent);
    if (canPrompt() && ready.needsConfirmation()) {
      requireUnchanged(ready, propose(operation));
    }
    return execute(operation.name(), ready, confirmations, consent);
  }

  /// Returns an operation's proposal, after waiting out retryable refusals as [#run] does.
  public Proposal propose(Operation operation)
      throws PlanningException, RemoteException, InterruptedException {
    return waitBudget.propose(operation, this::printWaiting);
  }

  /// Requires that an operation would still do what the user has confirmed.
  public static void requireUnchanged(Proposal.Ready confirmed, Proposal current)
      throws CliFailure {
    Optional<Finding> obstacle = Recheck.obstacle(confirmed, current);
    if (obstacle.isPresent()) {
      throw failure(ExitStatus.REFUSED, obstacle.get());
    }
  }

  /// Whether there is a terminal to prompt on.
  public boolean canPrompt() {
    return cli.context().prompter().isPresent();
  }

  /// Shows what will happen, including what the tokens overwrite, and obtains the consent.
  ///
  /// @return the proposal's tokens, which now cover only what a prompt has shown
  public Confirmations confirm(Proposal.Ready proposal, Consent consent) throws CliFailure {
    announce(proposal);
    display(proposal).preview();
    Confirmations given = proposal.options().confirmations();
    if (!proposal.needsConfirmation()) {
      return given;
    }
    Confirmations shown =
        canPrompt() && !given.tokens().isEmpty()
            ? DryRunResult.run(cluster, proposal).show(cli, given.tokens(), this::print)
            : given;
    consent.require(cli, proposal);
    return canPrompt() || consent.yes() ? shown : shown.withholding(proposal.withheld());
  }

  /// Runs a proposal that has been confirmed, and then its follow-up.
  ///
  /// @param consent confirms the follow-up
  /// @return the exit status
  public int execute(
      String name, Proposal.Ready proposal, Confirmations confirmations, Consent consent)
      throws CliFailure, PlanningException, RemoteException, InterruptedException {
    Confirmations all =
        options.lock.breakLock()
            ? confirmations.breakingLocksOf(proposal.plan().nodes())
            : confirmations;
    RunDisplay display = display(proposal);
    var run = new OperationRun(cluster, name, Optional.of(state));
    RunOutcome outcome;
    try (Progress progress = display.progress();
        var _ =
            cli.context().interrupts().handle(RunDisplay.stopping(cli, run::cancel, progress))) {
      outcome = run.execute(proposal.withOptions(proposal.options().confirming(all)), progress);
    }
    run.journalProblem().ifPresent(problem -> cli.err(cli.texts().format(problem)));
    display.conclude(outcome, run.journal(), conclusion(proposal, outcome));
    // The run has changed the cluster, which needs time to settle again.
    waitBudget = new WaitBudget(cluster, options.waitTimeout());
    Optional<Operation> followUp = run.followUp(proposal, outcome);
    return followUp.isPresent() ? run(followUp.get(), consent) : RunDisplay.exitStatus(outcome);
  }

  private void announce(Proposal.Ready proposal) {
    proposal.warnings().forEach(warning -> cli.err(cli.texts().format(warning)));
    proposal.announcement().forEach(this::print);
  }

  private RunDisplay display(Proposal.Ready proposal) {
    return showsCommands
        ? new CommandDisplay(cli, proposal.plan(), options.fullScripts.wanted())
        : new StepDisplay(cli, options, proposal.plan(), cluster.clock().withZone(ZoneOffset.UTC));
  }

  private static List<Message> conclusion(Proposal.Ready proposal, RunOutcome outcome)
      throws InterruptedException {
    return switch (outcome) {
      case RunOutcome.Done _ -> proposal.conclusion().describe();
      case RunOutcome.Failed _, RunOutcome.Cancelled _ -> proposal.advice();
      case RunOutcome.Refused _ -> List.of();
    };
  }

  /// Shows the steps, and checks on the nodes which of them are pending.
  private int dryRun(Proposal.Ready proposal) throws CliFailure {
    announce(proposal);
    Plan plan = proposal.plan();
    if (options.json()) {
      cli.out(PlanJson.of(plan, cli.texts()));
    } else {
      cli.out("");
      new SlideText(cli.texts(), options.fullScripts.wanted())
          .lines(Slides.of(plan, cli.texts()))
          .forEach(cli::out);
    }
    DryRunResult result = DryRunResult.run(cluster, proposal);
    result.requireRunnable();
    print(Message.of("cli.operation.dry-run", result.todo().size()));
    return ExitStatus.DONE;
  }

  private void printWaiting(Finding why, Duration longest) {
    print(Message.of("cli.cluster.waiting", why.what(), longest.toSeconds()));
    print("  " + cli.texts().format(why.remedy()));
  }

  /// Prints a message to standard output, or with `--json` to standard error.
  public void print(Message message) {
    print(cli.texts().format(message));
  }

  /// Prints a line to standard output, or with `--json` to standard error.
  public void print(String line) {
    (options.json() ? cli.context().err() : cli.context().out()).println(line);
  }

  /// Converts a finding to the error that ends a command.
  public static CliFailure failure(int status, Finding why) {
    return new CliFailure(status, List.of(CliError.of(why.what(), why.remedy())));
  }

  @Override
  public void close() {
    cluster.nodes().close();
  }
}
