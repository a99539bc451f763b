package futago.cli.cluster;

import futago.cli.ask.Confirmation;
import futago.cli.ask.LoginQuestions;
import futago.cli.ask.WholeOption;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.context.Trouble;
import futago.cluster.action.ActionListener;
import futago.cluster.action.ActionPlan;
import futago.cluster.action.ActionRequest;
import futago.cluster.action.ActionResult;
import futago.cluster.action.ClusterActions;
import futago.cluster.model.Finding;
import futago.cluster.reading.ClusterNodes;
import futago.remote.ssh.Credentials;
import futago.remote.ssh.EnvironmentCredentials;
import futago.slide.SlideText;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.time.Duration;
import java.util.List;

/// What the commands on a running cluster have in common: both nodes are connected to only when
/// they are needed, for one of them may be dead; what will be done is shown before it is done.
public final class ClusterWork {
  private final Cli cli;
  private final ClusterSpec spec;
  private final boolean whole;

  /// Asks whether it is to be done.
  @FunctionalInterface
  interface Question {
    /// Asks.
    ///
    /// @throws CliFailure if it is not
    void ask() throws CliFailure;
  }

  public ClusterWork(Cli cli, ClusterSpec spec) {
    this(cli, spec, new WholeOption());
  }

  /// @param whole whether what is run is shown whole, not in brief
  ClusterWork(Cli cli, ClusterSpec spec, WholeOption whole) {
    this.cli = cli;
    this.spec = spec;
    this.whole = whole.wanted();
  }

  /// The way to both nodes; nothing is contacted yet.
  public ClusterNodes nodes(boolean acceptHostKeys) {
    cli.context().connector().prepare();
    var questions = new LoginQuestions(cli, acceptHostKeys);
    Credentials credentials =
        new EnvironmentCredentials(cli.context().environment()).orElse(questions);
    return new ClusterNodes(
        spec, node -> () -> cli.context().connector().connect(node, credentials, questions));
  }

  /// Shows what a request comes to, asks, and does it.
  ///
  /// @param yes whether not to ask
  /// @return the exit status
  /// @throws CliFailure if it is refused or fails, with cause and cure
  int carryOut(ActionRequest request, ActionOptions options, boolean yes)
      throws CliFailure, InterruptedException {
    try (ClusterNodes nodes = nodes(options.hostKeys.accept())) {
      var actions = new ClusterActions(spec, nodes);
      return carryOut(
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

  /// The same with a question of its own. What stands in the way and may pass by itself is waited
  /// for.
  int carryOut(
      ClusterActions actions, ActionRequest request, ActionOptions options, Question question)
      throws CliFailure, InterruptedException {
    Duration patience = options.wait.patience();
    ActionPlan plan = actions.plan(request, patience, refused -> sayWaiting(refused, patience));
    if (!(plan instanceof ActionPlan.Ready ready)) {
      return decline(plan);
    }
    show(ready);
    question.ask();
    return conclude(actions.carryOut(ready, options.lock.takeOver(), new Progress()));
  }

  /// Says why nothing is done.
  int decline(ActionPlan plan) throws CliFailure {
    return switch (plan) {
      case ActionPlan.Refused refused -> throw failure(ExitStatus.REFUSED, refused.why());
      case ActionPlan.NothingToDo nothing -> {
        cli.out(cli.texts().say(nothing.said()));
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
    public void noticed(Message what) {
      cli.out(cli.texts().say(what));
    }
  }

  private void sayWaiting(ActionPlan.Refused refused, Duration patience) {
    cli.out(
        cli.text(
            "cli.cluster.waiting", cli.texts().say(refused.why().what()), patience.toSeconds()));
  }

  private void show(ActionPlan.Ready plan) {
    cli.out(cli.texts().say(plan.expectation()));
    var text = new SlideText(cli.texts(), whole);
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
                cli.texts().say(done.said()),
                "%.1f".formatted(done.took().toMillis() / 1000.0)));
        done.report().forEach(line -> cli.out(cli.texts().say(line)));
        yield ExitStatus.DONE;
      }
      case ActionResult.Refused refused -> throw failure(ExitStatus.REFUSED, refused.why());
      case ActionResult.Failed failed -> throw failure(ExitStatus.FAILED, failed.why());
    };
  }

  static CliFailure failure(int status, Finding why) {
    return new CliFailure(status, List.of(Trouble.of(why.what(), why.cure())));
  }
}
