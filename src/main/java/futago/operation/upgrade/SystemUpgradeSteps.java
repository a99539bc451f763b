package futago.operation.upgrade;

import futago.engine.Step;
import futago.operation.Proposal;
import futago.operation.action.DiskDifferences;
import futago.operation.action.ReadinessCheck;
import futago.operation.action.SwitchoverStep;
import futago.operation.build.Site;
import futago.operation.update.ReleaseSteps;
import futago.platform.Platform;
import futago.remote.RemoteException;
import futago.stage.StepBuilder;
import futago.stage.backup.BackupStages;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The steps of a system upgrade that concern the whole cluster. {@link ReleaseSteps} has those for
/// one node.
record SystemUpgradeSteps(UpgradeSite site) {
  /// The timeout of the resource's start, which includes rebuilding the indexes.
  private static final Duration MOVE_TIMEOUT = Duration.ofMinutes(62);

  private static final Set<String> FENCE_HANDLERS =
      Set.of(
          "drbd.handlers",
          "drbd.rollback",
          "drbd.rollback-service",
          "drbd.resource",
          "drbd.adjust");

  /// Prepares both nodes for running different releases. DRBD's own fence handler cannot read the
  /// node states of Pacemaker 3, which appear only when the second node leaves the cluster.
  List<Step> preparation(Site hosts) {
    Platform wrapped = hosts.platform().with(hosts.platform().drbd().withWrappers());
    UpgradeSteps shared =
        UpgradeSteps.of(site, new Site(hosts.nodes(), hosts.survey(), wrapped, hosts.alerts()));
    var steps = new ArrayList<>(UpgradeSteps.fromInstallation(shared.input(), FENCE_HANDLERS));
    steps.addAll(shared.nodePrograms());
    steps.add(UpgradeSteps.sendProgram(site));
    steps.add(
        UpgradeOutput.step("releasing.collations")
            .runs(UpgradeProgram.callAsPostgres("watch_collations")));
    steps.addAll(shared.backups(BackupStages.backUp(false), BackupStages.drill()));
    return steps;
  }

  /// Moves the database to the standby.
  Step switchover() {
    return SwitchoverStep.of(
        "releasing.switchover",
        site.cluster(),
        site.program().platform(),
        site.standby(),
        DiskDifferences.NONE,
        MOVE_TIMEOUT);
  }

  /// Verifies a cluster whose nodes both run the new release.
  List<Step> completion(Site hosts) {
    UpgradeSteps shared = UpgradeSteps.of(site, hosts);
    String programs = hosts.platform().postgresqlPrograms(site.state().version());
    var steps = new ArrayList<Step>();
    steps.add(
        StepBuilder.of("releasing.readiness", site.standby())
            .always()
            .guardedBy(
                new ReadinessCheck(
                    site.cluster(), programs, site.active().name(), site.standby().name())));
    steps.addAll(shared.nodePrograms());
    steps.addAll(shared.backups(BackupStages.backUp(true), BackupStages.drill()));
    steps.add(new ReleaseSteps(site.cluster(), site.status()).verified());
    return steps;
  }

  /// Returns the messages after the switchover, preceded by the indexes that are invalid then.
  Proposal.Conclusion afterSwitchover(Message... lines) {
    return () -> {
      Optional<Message> invalid;
      try {
        invalid = CollatedIndexes.read(site.afterSwitchover()).invalid();
      } catch (RemoteException _) {
        invalid = Optional.of(Message.of("release.note.indexes-unknown"));
      }
      return Stream.concat(invalid.stream(), Stream.of(lines)).toList();
    };
  }
}
