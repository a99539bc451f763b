package futago.ui.frame;

import futago.cluster.reading.ClusterNodes;
import futago.engine.Plan;
import futago.engine.Refusal;
import futago.engine.RunOutcome;
import futago.engine.StepState;
import futago.operation.ClusterContext;
import futago.operation.OperationRun;
import futago.operation.Proposal;
import futago.operation.build.Apply;
import futago.operation.build.ChangeList;
import futago.operation.build.PostgresPassword;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.settings.TestResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Runs the build's preflight checks for a page of the wizard.
record PreflightTester(ConnectTask connectTask) {
  void test(ClusterSpec spec, Consumer<TestResult> done) {
    new SiteTester(connectTask).start(spec, this::check, done);
  }

  private TestResult check(Site site) throws RemoteException, InterruptedException {
    ClusterSpec spec = site.survey().spec();
    // Backups and alerts need secrets, and have tests of their own.
    Plan plan = site.installation(PostgresPassword.UNKNOWN).without("backup").without("alert");
    var nodes = new ClusterNodes(spec, host -> () -> site.nodes().get(host.name()));
    var cluster = new ClusterContext(spec, nodes, connectTask.frame().context().clock(), 1);
    RunOutcome outcome =
        new OperationRun(cluster, Apply.NAME, Optional.empty())
            .dryRun(Proposal.ready(plan, List.of()), _ -> {});
    List<Message> changes = ChangeList.describe(site.changes());
    return describe(outcome)
        .and(
            new TestResult(
                changes.isEmpty() ? TestResult.Verdict.PASSED : TestResult.Verdict.CAUTION,
                changes));
  }

  private static TestResult describe(RunOutcome outcome) {
    return switch (outcome) {
      case RunOutcome.Done _ -> new TestResult(true, List.of(Message.of("wizard.test.preflight")));
      case RunOutcome.Cancelled _ -> TestResult.failed();
      case RunOutcome.Failed failed ->
          new TestResult(
              false,
              failed.failures().stream()
                  .flatMap(each -> Stream.of(each.what(), each.remedy()))
                  .toList());
      case RunOutcome.Refused refused -> {
        List<StepState.Conflict> conflicts =
            refused.refusals().stream().map(Refusal::conflict).toList();
        Stream<Message> found = conflicts.stream().map(StepState.Conflict::found).distinct();
        yield conflicts.stream().anyMatch(conflict -> conflict.subject().isEmpty())
            ? new TestResult(false, found.toList())
            : new TestResult(
                TestResult.Verdict.CAUTION,
                Stream.concat(found, Stream.of(Message.of("wizard.test.confirmation"))).toList());
      }
    };
  }
}
