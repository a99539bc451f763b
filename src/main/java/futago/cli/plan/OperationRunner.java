package futago.cli.plan;

import futago.cli.ask.LoginPrompts;
import futago.cli.ask.SecretPrompt;
import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.progress.Progress;
import futago.cluster.model.Finding;
import futago.cluster.reading.ClusterNodes;
import futago.engine.Confirmations;
import futago.engine.Plan;
import futago.engine.RunOutcome;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.OperationRun;
import futago.operation.Proposal;
import futago.operation.Recheck;
import futago.remote.RemoteException;
import futago.slide.PlanJson;
import futago.slide.SlideText;
import futago.slide.Slides;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Runs any operation from the command line: proposes, announces, confirms and executes it, or
/// shows it as a dry run.
public final class OperationRunner implements AutoCloseable {
  private final Cli cli;
  private final OperationOptions options;
  private final ClusterContext cluster;

  private boolean showsCommands;

  /// Prepares the connections. No host is contacted yet.
  public OperationRunner(Cli cli, ClusterSpec spec, OperationOptions options) {
    this(cli, spec, new LoginPrompts(cli, options.acceptHostKeys()).connectOnDemand(spec), options);
  }

  /// Uses the given connections, and closes them with this runner.
  public OperationRunner(Cli cli, ClusterSpec spec, ClusterNodes nodes, OperationOptions options) {
    this.cli = cli;
    this.options = options;
    this.cluster =
        new ClusterContext(spec, nodes, cli.context().clock(), 1, SecretPrompt.resolver(cli));
  }

  /// Returns the cluster, for a command that also reads it.
  public ClusterContext cluster() {
    return cluster;
  }

  /// Shows the commands and their output instead of the steps, which suits a short operation. The
  /// options `--json` and `--verbose` override this.
  public OperationRunner showingCommands() {
    showsCommands = !options.json() && !options.settings.verbose();
    return this;
  }

  /// Runs an operation. Retryable refusals are waited out for the time given by `--wait`. After a
  /// prompt, the operation runs only if it would still do what was announced.
  ///
  /// @return the exit status
  /// @throws CliFailure if the operation is refused or not confirmed
  public int run(Operation operation, Consent consent)
      throws CliFailure, RemoteException, InterruptedException {
    Proposal proposal = propose(operation);
    if (proposal instanceof Proposal.Overridable refused) {
      proposal = overridden(refused, consent);
    }
    if (!(proposal instanceof Proposal.Ready ready) || options.dryRun) {
      return run(operation.name(), proposal, consent);
    }
    ready.announcement().forEach(this::print);
    RunDisplay display = display(ready);
    Confirmations confirmations = confirm(ready, display, consent);
    if (canPrompt()) {
      Optional<Finding> obstacle = Recheck.obstacle(ready, propose(operation));
      if (obstacle.isPresent()) {
        throw failure(ExitStatus.REFUSED, obstacle.get());
      }
    }
    return execute(operation.name(), ready, display, confirmations);
  }

  private Proposal propose(Operation operation) throws RemoteException, InterruptedException {
    return cluster.propose(operation, options.wait.timeout(), this::printWaiting);
  }

  private boolean canPrompt() {
    return cli.context().prompter().isPresent();
  }

  /// Like {@link #run(Operation, Consent)}, for a proposal that has been made already.
  public int run(String name, Proposal proposal, Consent consent)
      throws CliFailure, InterruptedException {
    return switch (proposal) {
      case Proposal.Refused refused -> throw failure(ExitStatus.REFUSED, refused.why());
      case Proposal.Overridable refused -> run(name, overridden(refused, consent), consent);
      case Proposal.NothingToDo nothing -> {
        print(nothing.message());
        yield ExitStatus.DONE;
      }
      case Proposal.Ready ready -> {
        ready.announcement().forEach(this::print);
        if (options.dryRun) {
          yield dryRun(ready);
        }
        RunDisplay display = display(ready);
        yield execute(name, ready, display, confirm(ready, display, consent));
      }
    };
  }

  /// Returns what runs if the user overrides the refusal.
  ///
  /// @throws CliFailure if there is neither an option nor a prompt for the override
  private Proposal.Ready overridden(Proposal.Overridable refused, Consent consent)
      throws CliFailure {
    if (!consent.mightOverride(!options.dryRun && canPrompt())) {
      throw failure(ExitStatus.REFUSED, refused.why());
    }
    return refused.anyway();
  }

  private RunDisplay display(Proposal.Ready proposal) {
    return showsCommands
        ? new CommandDisplay(cli, proposal.plan(), options.fullScripts.wanted())
        : new StepDisplay(
            cli, options.settings, proposal.plan(), cli.context().clock(), options.commandLine());
  }

  /// Shows what will happen, including what the tokens overwrite, and obtains the consent.
  private Confirmations confirm(Proposal.Ready proposal, RunDisplay display, Consent consent)
      throws CliFailure {
    display.preview();
    Confirmations confirmations =
        canPrompt() && !proposal.tokens().isEmpty()
            ? DryRunResult.run(cluster, proposal).show(cli, proposal.tokens(), this::print)
            : Confirmations.of(proposal.tokens());
    consent.require(cli, proposal);
    return confirmations;
  }

  private int execute(
      String name, Proposal.Ready proposal, RunDisplay display, Confirmations confirmations)
      throws CliFailure, InterruptedException {
    OperationRun run;
    RunOutcome outcome;
    try (Progress progress = display.progress()) {
      Optional<Path> state = Optional.of(cli.context().stateDirectory());
      run =
          new OperationRun(
              cluster, name, proposal, confirmations, options.lock.breakLock(), state, progress);
      try (var _ =
          cli.context().interrupts().handle(RunDisplay.stopping(cli, run::cancel, progress))) {
        outcome = run.run();
      }
    }
    run.journalProblem().ifPresent(problem -> cli.err(cli.texts().format(problem)));
    display.conclude(outcome, run.journal(), conclusion(proposal, outcome));
    return RunDisplay.exitStatus(outcome);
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

  private void printWaiting(Finding why) {
    print(Message.of("cli.cluster.waiting", why.what(), options.wait.timeout().toSeconds()));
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
