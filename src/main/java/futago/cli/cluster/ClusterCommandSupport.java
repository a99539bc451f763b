package futago.cli.cluster;

import futago.cli.ask.Confirmation;
import futago.cli.ask.FullScriptOption;
import futago.cli.ask.LoginPrompts;
import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cluster.action.ActionListener;
import futago.cluster.action.ActionPlan;
import futago.cluster.action.ActionRequest;
import futago.cluster.action.ActionResult;
import futago.cluster.action.ClusterActions;
import futago.cluster.model.Finding;
import futago.cluster.reading.ClusterNodes;
import futago.slide.SlideText;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.time.Duration;
import java.util.List;

/// Shared logic of the commands for a running cluster. It connects to each node lazily, because one
/// might be down, and shows an action before executing it.
public final class ClusterCommandSupport {
  private final Cli cli;
  private final ClusterSpec spec;
  private final boolean fullScripts;

  /// Asks the user to confirm an action.
  @FunctionalInterface
  interface Question {
    /// Asks for confirmation.
    ///
    /// @throws CliFailure if the user declines
    void ask() throws CliFailure;
  }

  public ClusterCommandSupport(Cli cli, ClusterSpec spec) {
    this(cli, spec, new FullScriptOption());
  }

  /// @param fullScripts whether to show scripts in full instead of summarizing them
  ClusterCommandSupport(Cli cli, ClusterSpec spec, FullScriptOption fullScripts) {
    this.cli = cli;
    this.spec = spec;
    this.fullScripts = fullScripts.wanted();
  }

  /// Returns lazy connections to both nodes. No node is contacted yet.
  public ClusterNodes nodes(boolean acceptHostKeys) {
    return new LoginPrompts(cli, acceptHostKeys).connectOnDemand(spec);
  }

  /// Plans a request, shows the plan, asks for confirmation and executes it.
  ///
  /// @param yes whether to skip the confirmation
  /// @return the exit status
  /// @throws CliFailure if the action is refused or fails, with the cause and its remedy
  int execute(ActionRequest request, ActionOptions options, boolean yes)
      throws CliFailure, InterruptedException {
    try (ClusterNodes nodes = nodes(options.hostKeys.accept())) {
      var actions = new ClusterActions(spec, nodes);
      return execute(
          actions,
          request,
          options,
          () -> {
            if (!yes) {
              Confirmation.require(cli, cli.text("cli.cluster.confirm"));
            }
          });
    }
  }

  /// Plans, shows and executes a request with a custom confirmation. Transient refusals are retried
  /// for the time given by `--wait`.
  int execute(
      ClusterActions actions, ActionRequest request, ActionOptions options, Question question)
      throws CliFailure, InterruptedException {
    Duration timeout = options.wait.timeout();
    ActionPlan plan = actions.plan(request, timeout, refused -> printWaiting(refused, timeout));
    if (!(plan instanceof ActionPlan.Ready ready)) {
      return decline(plan);
    }
    show(ready);
    question.ask();
    return conclude(actions.execute(ready, options.lock.breakLock(), new Progress()));
  }

  /// Reports why a plan is not executed.
  int decline(ActionPlan plan) throws CliFailure {
    return switch (plan) {
      case ActionPlan.Refused refused -> throw failure(ExitStatus.REFUSED, refused.why());
      case ActionPlan.NothingToDo nothing -> {
        cli.out(cli.texts().format(nothing.message()));
        yield ExitStatus.DONE;
      }
      case ActionPlan.Ready ready -> throw new IllegalArgumentException("to be done: " + ready);
    };
  }

  private final class Progress implements ActionListener {
    @Override
    public void line(String line) {
      cli.out("  " + line);
    }

    @Override
    public void notice(Message what) {
      cli.out(cli.texts().format(what));
    }
  }

  private void printWaiting(ActionPlan.Refused refused, Duration timeout) {
    cli.out(
        cli.text(
            "cli.cluster.waiting", cli.texts().format(refused.why().what()), timeout.toSeconds()));
  }

  private void show(ActionPlan.Ready plan) {
    cli.out(cli.texts().format(plan.expectation()));
    var text = new SlideText(cli.texts(), fullScripts);
    for (ActionPlan.Work work : plan.work()) {
      cli.out(cli.text("cli.cluster.commands", work.node()));
      text.work(work.commands()).forEach(line -> cli.out(cli.style().faint(line)));
    }
  }

  private int conclude(ActionResult result) throws CliFailure {
    return switch (result) {
      case ActionResult.Done done -> {
        cli.out(
            cli.text(
                "cli.cluster.done",
                cli.texts().format(done.message()),
                "%.1f".formatted(done.took().toMillis() / 1000.0)));
        done.report().forEach(line -> cli.out(cli.texts().format(line)));
        yield ExitStatus.DONE;
      }
      case ActionResult.Refused refused -> throw failure(ExitStatus.REFUSED, refused.why());
      case ActionResult.Failed failed -> throw failure(ExitStatus.FAILED, failed.why());
    };
  }

  static CliFailure failure(int status, Finding why) {
    return new CliFailure(status, List.of(CliError.of(why.what(), why.cure())));
  }
}
