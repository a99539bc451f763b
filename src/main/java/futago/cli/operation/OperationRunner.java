package futago.cli.operation;

import futago.cli.ask.LoginPrompts;
import futago.cli.ask.SecretPrompt;
import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cluster.model.Finding;
import futago.engine.NoSuchStepException;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.remote.RemoteException;
import futago.slide.PlanJson;
import futago.slide.SlideText;
import futago.slide.Slides;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;

/// Runs any operation from the command line: proposes, announces, confirms and executes it, or
// shows it as a dry run.

public final class OperationRunner implements AutoCloseable {
  private final Cli cli;
  private final OperationOptions options;
  private final ClusterContext cluster;

  /// Prepares the connections. No host is contacted yet.
  public OperationRunner(Cli cli, ClusterSpec spec, OperationOptions options) {
    this.cli = cli;
    this.options = options;
    this.cluster =
        new ClusterContext(
            spec,
            new LoginPrompts(cli, options.hostKeys.accept()).connectOnDemand(spec),
            cli.context().clock(),
            1,
            SecretPrompt.resolver(cli));
  }

  /// Returns the cluster, for a command that also reads it.
  public ClusterContext cluster() {
    return cluster;
  }

  /// Runs an operation.
  ///
  /// @return the exit status
  /// @throws CliFailure if the operation is refused or not confirmed
  public int run(Operation operation, Consent consent)
      throws CliFailure, IOException, NoSuchStepException, RemoteException, InterruptedException {
    return switch (cluster.propose(operation, options.wait.timeout(), this::printWaiting)) {
      case Proposal.Refused refused ->
          throw new CliFailure(
              ExitStatus.REFUSED, List.of(CliError.of(refused.why().what(), refused.why().cure())));
      case Proposal.NothingToDo nothing -> {
        print(nothing.message());
        yield ExitStatus.DONE;
      }
      case Proposal.Ready ready -> {
        ready.announcement().forEach(this::print);
        Plan plan = ready.plan().named(operation.name());
        if (options.dryRun) {
          yield dryRun(plan, ready);
        }
        consent.require(cli, ready);
        yield execute(plan, ready);
      }
    };
  }

  private int execute(Plan plan, Proposal.Ready proposal)
      throws IOException, NoSuchStepException, InterruptedException {
    int status =
        new PlanRun(
                cli,
                options.settings,
                cluster.hosts(),
                plan,
                runOptions(proposal),
                options.commandLine(),
                cli.context().clock(),
                cli.context().stateDirectory())
            .run();
    if (status == ExitStatus.DONE) {
      proposal.conclusion().describe().forEach(this::print);
    } else if (status != ExitStatus.REFUSED) {
      proposal.advice().forEach(this::print);
    }
    return status;
  }

  /// Shows the steps, and checks on the nodes which of them are pending.
  private int dryRun(Plan plan, Proposal.Ready proposal) throws CliFailure, NoSuchStepException {
    DryRunResult result = DryRunResult.run(cli, plan, cluster.hosts(), runOptions(proposal));
    if (options.json()) {
      cli.out(PlanJson.of(plan, cli.texts()));
    } else {
      cli.out("");
      new SlideText(cli.texts(), options.fullScripts.wanted())
          .lines(Slides.of(plan, cli.texts()))
          .forEach(cli::out);
    }
    result.requireRunnable();
    print(Message.of("cli.operation.dry-run", result.todo().size()));
    return ExitStatus.DONE;
  }

  private RunOptions runOptions(Proposal.Ready proposal) {
    var tokens = new HashSet<>(proposal.tokens());
    tokens.addAll(options.lock.subjects(cluster.spec()));
    return RunOptions.defaults().withTexts(cli.texts()::has).erasing(tokens);
  }

  private void printWaiting(Finding why) {
    print(Message.of("cli.cluster.waiting", why.what(), options.wait.timeout().toSeconds()));
  }

  /// Prints a message. With `--json`, standard output must contain only JSON.
  private void print(Message message) {
    (options.json() ? cli.context().err() : cli.context().out())
        .println(cli.texts().format(message));
  }

  @Override
  public void close() {
    cluster.nodes().close();
  }
}
