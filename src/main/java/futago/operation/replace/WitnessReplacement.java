package futago.operation.replace;

import futago.cluster.model.Finding;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.operation.build.Plans;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.stage.Change;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.stage.Witness;
import futago.stage.backup.BackupInput;
import futago.stage.backup.BackupSteps;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Replaces the witness of a cluster whose nodes both stay. The installation's steps do that
/// without a restart, as long as nothing else changes.
record WitnessReplacement(ClusterContext cluster, PlanInput input) {
  /// These would restart or replace the database, for reasons that have nothing to do with the
  /// witness.
  private static final Pattern OMITTED =
      Pattern.compile("postgresql\\..*|pacemaker\\.(restart|in-effect)|backup\\.(restart|recover)");

  /// This empty file on the nodes lets a later run finish the replacement.
  private String marker() {
    return Witness.stateDirectory(input.spec()) + "/replacing";
  }

  private String isMarked() {
    return "[ -e %s ]".formatted(Shell.quote(marker()));
  }

  /// Whether the witness has another address or was reinstalled, or an earlier run did not finish.
  boolean isDue() throws RemoteException, InterruptedException {
    if (input.spec().witness().isEmpty() || !input.witnessed()) {
      return false;
    }
    Probe marked = Probe.yesOrNo("witness-replacing", isMarked());
    for (NodeSpec node : input.spec().nodes()) {
      if (cluster.probe(node, List.of(marked)).yes(marked)) {
        return true;
      }
    }
    return new WitnessMove(input).formerAddress().isPresent() || isBlank();
  }

  private boolean isBlank() throws RemoteException, InterruptedException {
    Optional<NodeSpec> host = input.spec().witness().flatMap(WitnessSpec::host);
    Probe knowsCluster =
        Probe.yesOrNo(
            "witness-knows-cluster",
            "[ -d %s ]".formatted(Shell.quote(Witness.stateDirectory(input.spec()))));
    return host.isPresent() && !cluster.probe(host.get(), List.of(knowsCluster)).yes(knowsCluster);
  }

  /// @param changes the result of [Site#changes]
  List<Finding> obstacles(List<Change> changes) {
    var move = new WitnessMove(input);
    Optional<Finding> otherChanges =
        changes.stream()
            .map(Change::field)
            .filter(field -> !move.includes(field))
            .reduce((one, other) -> one + ", " + other)
            .map(fields -> Finding.of("replacement.witness.other-changes", fields));
    return Stream.of(otherChanges, move.backupsLeftBehind()).flatMap(Optional::stream).toList();
  }

  Proposal.Ready propose(BackupInput backups) {
    String address = input.spec().witness().orElseThrow().address();
    List<Message> announcement =
        Stream.concat(
                Stream.of(Message.of("replacement.witness.announce", address)),
                new WitnessMove(input).reminder().stream())
            .toList();
    Proposal.Ready ready =
        Proposal.ready(plan(backups), announcement)
            .concluding(() -> List.of(Message.of("replacement.witness.done", address)))
            .advising(List.of(Message.of("replacement.unfinished")));
    return backups.lossWarning(input.spec()).map(ready::warning).orElse(ready);
  }

  private Plan plan(BackupInput backups) {
    Step begin =
        StepBuilder.of("replace.witness-begin")
            .always()
            .runs(Run.script("mkdir -p \"${1%/*}\" && : >\"$1\" && sync", marker()));
    Step finish =
        StepBuilder.of("replace.witness-finish").always().runs(Run.asRoot("rm", "-f", marker()));
    var stages = new ArrayList<Stage>();
    stages.add(new Stage("replace", List.of(begin)));
    for (Stage stage : Plans.installation(input, backups).stages()) {
      List<Step> steps =
          stage.steps().stream()
              .filter(step -> !OMITTED.matcher(step.id().value()).matches())
              .toList();
      if (!steps.isEmpty()) {
        stages.add(new Stage(stage.name(), steps));
      }
    }
    Stage last = stages.removeLast();
    List<Step> closing =
        Stream.of(last.steps(), new BackupSteps(input, backups).afterCopy(), List.of(finish))
            .flatMap(List::stream)
            .toList();
    stages.add(new Stage(last.name(), closing));
    return new Plan(input.spec(), input.act(), stages);
  }
}
