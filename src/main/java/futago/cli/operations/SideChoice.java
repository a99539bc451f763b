package futago.cli.operations;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.Consent;
import futago.cli.plan.ConsentOptions;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.SplitBrainSide;
import futago.cluster.model.StaleData;
import futago.cluster.reading.SplitBrainSideReader;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation.Subject;
import futago.operation.action.ActionOperation;
import futago.operation.action.ActionRequest;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The dialog of the commands that discard one node's data. It shows what each node has and
/// requires typing a node name, because "yes" is too easy to answer.
///
/// @param isEligible whether a node with the given proposal can be chosen
record SideChoice(
    Cli cli,
    Questions questions,
    Function<String, ActionRequest> request,
    Predicate<Proposal> isEligible) {
  /// The message keys of the dialog.
  ///
  /// @param name the prompt for one of the eligible nodes
  /// @param unnamed the error if no node is given
  /// @param confirm the final confirmation, after the commands have been shown
  record Questions(String name, String unnamed, String confirm) {}

  /// @param yes whether the final question has been answered in advance
  private record SideConsent(ConsentOptions options, boolean yes, String question)
      implements Consent {
    @Override
    public void require(Cli cli, Proposal.Ready proposal) throws CliFailure {
      options.withoutQuestion().require(cli, proposal);
      if (!yes) {
        Consent.requireYes(cli, question);
      }
    }

    @Override
    public boolean mightOverride(boolean canPrompt) {
      return options.mightOverride(canPrompt);
    }
  }

  /// Lets the user choose a node and executes the request for it.
  ///
  /// @param chosen the value of the command's own option for the node
  /// @return the exit status
  int execute(OperationOptions options, Optional<String> chosen) throws Exception {
    Optional<String> named = namedNode(options, chosen);
    try (var runner = new OperationRunner(cli, options)) {
      ClusterContext cluster = runner.cluster();
      ClusterStatus status = settledStatus(runner, named);
      List<String> eligible = eligibleNodes(cluster, status);
      // Only the node knows that its replay of the WAL archive keeps failing.
      if (eligible.isEmpty()
          && named.isPresent()
          && isEligible.test(actionOn(named.get()).propose(cluster))) {
        eligible = List.of(named.get());
      }
      if (eligible.isEmpty() || isSettling(cluster, status, named)) {
        ActionOperation declined = likeliestAction(cluster.spec(), status, named);
        return runner.run(
            new Operation.Decided(declined.name(), declined.propose(cluster, status)),
            options.consent());
      }
      show(runner, new SplitBrainSideReader(cluster.spec(), cluster.nodes()).read());
      String node = named.isPresent() ? named.get() : ask(String.join(", ", eligible));
      // A user who was prompted for the name has not seen the commands yet, and `--confirm` does
      // not say whether the node keeps or loses its data, so ask again.
      boolean isConfirmed = chosen.isPresent() || options.consent().yes();
      var consent =
          new SideConsent(options.consent(), isConfirmed, cli.text(questions.confirm(), node));
      return runner.showingCommands().run(actionOn(node), consent);
    }
  }

  /// Reads the status, after waiting up to `--wait` for the cluster to settle. The user must not
  /// compare the nodes while both can still accept writes.
  private ClusterStatus settledStatus(OperationRunner runner, Optional<String> named)
      throws PlanningException, RemoteException, InterruptedException {
    ClusterContext cluster = runner.cluster();
    ClusterStatus status = cluster.status();
    if (!isSettling(cluster, status, named)) {
      return status;
    }
    runner.propose(likeliestAction(cluster.spec(), status, named));
    return cluster.status();
  }

  /// Whether the request is refused for both nodes, for a reason that might clear.
  private boolean isSettling(ClusterContext cluster, ClusterStatus status, Optional<String> named) {
    Proposal likeliest = likeliestAction(cluster.spec(), status, named).propose(cluster, status);
    return likeliest instanceof Proposal.Refused refused
        && refused.retryable()
        && nodeNames(cluster.spec()).stream()
            .allMatch(node -> actionOn(node).propose(cluster, status) instanceof Proposal.Refused);
  }

  private List<String> eligibleNodes(ClusterContext cluster, ClusterStatus status) {
    return nodeNames(cluster.spec()).stream()
        .filter(node -> isEligible.test(actionOn(node).propose(cluster, status)))
        .toList();
  }

  /// Returns the action whose refusal best explains why no node can be chosen.
  private ActionOperation likeliestAction(
      ClusterSpec spec, ClusterStatus status, Optional<String> named) {
    return actionOn(
        named
            .filter(nodeNames(spec)::contains)
            .or(() -> status.oldData().map(StaleData::node))
            .orElse(spec.firstNode().name()));
  }

  private static List<String> nodeNames(ClusterSpec spec) {
    return spec.nodes().stream().map(NodeSpec::name).toList();
  }

  private static Optional<String> namedNode(OperationOptions options, Optional<String> chosen)
      throws CliFailure {
    Stream<String> confirmed =
        options.consent().texts().stream().filter(text -> !Subject.VIRTUAL_IP.fits(text));
    List<String> names = Stream.concat(chosen.stream(), confirmed).distinct().toList();
    if (names.size() > 1) {
      throw new CliFailure(
          ExitStatus.BAD_INPUT, "cli.operation.two-nodes", String.join(", ", names));
    }
    return names.stream().findFirst();
  }

  private ActionOperation actionOn(String node) {
    return new ActionOperation(request.apply(node));
  }

  private void show(OperationRunner runner, List<SplitBrainSide> sides) {
    for (SplitBrainSide side : sides) {
      runner.print(side.node());
      Stream.concat(
              side.lines(cli.context().clock().getZone()).stream(), side.identifiers().stream())
          .forEach(line -> runner.print("  " + cli.texts().format(line)));
    }
  }

  private String ask(String names) throws CliFailure {
    return cli.context()
        .prompter()
        .flatMap(prompter -> prompter.line(cli.text(questions.name(), names) + " "))
        .map(String::strip)
        .filter(typed -> !typed.isEmpty())
        .orElseThrow(() -> new CliFailure(ExitStatus.REFUSED, questions.unnamed(), names));
  }
}
