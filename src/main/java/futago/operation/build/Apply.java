package futago.operation.build;

import futago.cluster.model.Finding;
import futago.command.Secret;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.stage.Change;
import futago.stage.CommonProbes;
import futago.stage.backup.RepositoryCheck;
import futago.stage.postgresql.Parameters;
import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Builds the cluster, resumes building it, or brings it in line with a changed `cluster.json`.
///
/// @param selection the steps to run, and what they may overwrite
public record Apply(RunOptions selection, BuildSecrets secrets) implements Operation {
  public static final String NAME = "apply";

  private static final String BACKUP_STAGE = "backup";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Proposal.Ready propose(ClusterContext cluster)
      throws PlanningException, RemoteException, InterruptedException {
    return propose(Site.of(cluster));
  }

  /// Makes the proposal for hosts that have just been inspected.
  public Proposal.Ready propose(Site site) throws RemoteException, InterruptedException {
    Proposal.Ready steps = proposeSteps(site);
    // Until Pacemaker manages the database, a restart disrupts no client.
    Proposal.Ready ready =
        CommonProbes.isManaged(site.survey().facts())
            ? steps.exceptFor(Disruptions.FOUND_BY_CHECKS)
            : steps;
    return site.largeDiskNotice()
        .map(notice -> ready.concluding(() -> List.of(notice)))
        .orElse(ready);
  }

  private Proposal.Ready proposeSteps(Site site) throws RemoteException, InterruptedException {
    Plan plan =
        site.withAlerts(secrets.alerts())
            .installation(secrets.postgres(), secrets.fenceDevices(), secrets.backups());
    ClusterSpec spec = plan.spec();
    boolean setsUpBackups =
        spec.backup().isPresent()
            && selection.selects(plan, step -> step.id().stage().equals(BACKUP_STAGE));
    List<Change> changes = site.changes();
    RepositoryCheck repository = secrets.backups().repositoryCheck();
    if (!(repository instanceof RepositoryCheck.Failed failed)) {
      Proposal.Ready plain = ready(plan, changes);
      Proposal.Ready ready =
          secrets
              .backups()
              .lossWarning(spec)
              .filter(_ -> setsUpBackups)
              .map(plain::warning)
              .orElse(plain);
      return setsUpBackups && changes.stream().anyMatch(Parameters::enablesArchiving)
          ? ready.warning(Message.of("backups.restart"))
          : ready;
    }
    boolean runsAllSteps = selection.from().isEmpty() && selection.until().isEmpty();
    return setsUpBackups && runsAllSteps
        ? withoutBackups(plan, changes, postponement(spec, failed))
        : ready(plan, changes);
  }

  /// A repository that fails must not keep the cluster from being built. The operation still ends
  /// with a refusal, because the cluster is not what `cluster.json` asks for.
  private Proposal.Ready withoutBackups(Plan plan, List<Change> changes, Finding why) {
    return ready(plan.without(BACKUP_STAGE), changes)
        .warning(Change.joined(List.of(why.what(), why.remedy())).orElseThrow())
        .followedBy(() -> Optional.of(new Decided(NAME, new Proposal.Refused(why, false))));
  }

  private static Finding postponement(ClusterSpec spec, RepositoryCheck.Failed failed) {
    Message reason =
        failed
            .why()
            .getOrDefault(spec.firstNode().name(), failed.why().get(spec.secondNode().name()));
    return Finding.of("backups.postponed", spec.backup().orElseThrow().to(), reason);
  }

  private Proposal.Ready ready(Plan plan, List<Change> changes) {
    Secret postgres = secrets.postgres();
    return Proposal.ready(plan, ChangeList.describe(changes))
        .assuming(changes)
        .harmlessIf(changes.stream().noneMatch(Disruptions::includes))
        .withOptions(postgres.isEmpty() ? selection : selection.masking(Set.of(postgres)));
  }
}
