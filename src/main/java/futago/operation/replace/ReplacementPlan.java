package futago.operation.replace;

import futago.cluster.health.ClusterHealth;
import futago.engine.Guard;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.action.ReadinessCheck;
import futago.operation.build.Plans;
import futago.spec.WitnessRepository;
import futago.stage.PlanInput;
import futago.stage.Replacement;
import futago.stage.StepBuilder;
import futago.stage.backup.BackupInput;
import futago.stage.backup.BackupSteps;
import futago.stage.backup.OffsiteSteps;
import futago.stage.messaging.CorosyncSteps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Arranges the installation's steps, and a few more, into the plan that replaces a node.
///
/// The installation starts the cluster software first and DRBD second. Here, Pacemaker already has
/// its resources and starts them as soon as the new node joins, so the join comes last. No step
/// that could restart PostgreSQL is included.
final class ReplacementPlan {
  /// The time for the client checks to pass and for DRBD's fencing constraint to go.
  private static final Duration SETTLING = Duration.ofMinutes(5);

  private static final List<String> CHECKS_BEFORE_LEAVING =
      List.of("ossettings.switch", "drbd.disk");

  private static final List<String> BACKUP_SOFTWARE =
      List.of("backup.pgbackrest", "backup.program", "backup.blocks");

  private static final List<String> REPOSITORY_ACCESS =
      List.of(
          "backup.witness",
          "backup.vault-program",
          "backup.rclone",
          "backup.fetch",
          "backup.vault",
          "backup.vault-service",
          "backup.witness-key",
          "backup.host-key",
          "backup.place",
          "backup.secrets");

  /// The new node can take over as soon as it joins, and must be able to archive WAL by then.
  private static final List<String> ARCHIVING =
      List.of("backup.lost", "backup.archive", "backup.spec");

  /// With a download of the off-site copy, which can take hours, these wait until the data has its
  /// second copy. The WAL waits meanwhile.
  private static final Pattern AFTER_DOWNLOAD =
      Pattern.compile("backup\\.(rclone|fetch|vault|vault-service|lost|archive|spec)");

  private static final List<String> WITNESS_PORT =
      List.of("ossettings.witness-port", "ossettings.witness");

  /// These revoke the old node's key and give the survivor its new peer, so the old node must have
  /// left.
  private static final List<String> ENROLLMENT =
      List.of(
          "install.record-account",
          "install.record-port",
          "install.record",
          "install.record-login");

  private static final List<String> RECORD_ACTIVATION =
      List.of("messaging.record-service", "messaging.record-handler");

  /// Comes last, because the replacement does not depend on it.
  private static final String WITNESS_TEST = "alert.witness-test";

  private final ClusterContext cluster;
  private final PlanInput input;
  private final Replacement replacement;
  private final BackupInput backups;
  private final Survivor survivor;
  private final List<Step> installation;
  private final NewNodeSteps newNode;

  ReplacementPlan(ClusterContext cluster, PlanInput input, BackupInput backups, Survivor survivor) {
    this.cluster = cluster;
    this.input = input;
    this.replacement = input.hosts().replacement().orElseThrow();
    this.backups = backups;
    this.survivor = survivor;
    this.installation = Plans.installation(input, backups).steps();
    this.newNode = new NewNodeSteps(input, replacement);
  }

  /// Whether the old node is still a member of the cluster, and has to be stopped.
  static boolean retiresOldNode(Replacement replacement, Survivor survivor) {
    return survivor.hasPeer() && !replacement.hasReached(Replacement.Progress.DETACHED);
  }

  /// Whether the witness needs its off-site copy set up again.
  static boolean hasNewWitness(PlanInput input, BackupInput backups) {
    return input.spec().offsite().isPresent()
        && (backups.isLost() || new WitnessMove(input).formerAddress().isPresent());
  }

  Plan build() {
    List<Stage> stages =
        Stream.of(
                new Stage("install", prepare()),
                new Stage("replace", removeOldNode()),
                new Stage("ossettings", settings()),
                new Stage("drbd", replicate()),
                new Stage("messaging", join()),
                new Stage("pacemaker", loadResources()),
                new Stage("backup", resumeBackups()),
                new Stage("alert", alerts()),
                new Stage("verify", verify()))
            .filter(stage -> !stage.steps().isEmpty())
            .toList();
    return new Plan(input.spec(), input.act(), stages);
  }

  /// Everything that is slow or likely to fail, while a running old node still protects the data.
  private List<Step> prepare() {
    return joined(
        StepBuilder.inOrder(newNode.begin(), newNode.postgresUser(survivor.uid(), survivor.gid())),
        stageWithout("install", joined(List.of("install.changes"), ENROLLMENT)),
        only(CHECKS_BEFORE_LEAVING),
        backupSteps(
            revokesBackupKey() ? BACKUP_SOFTWARE : joined(BACKUP_SOFTWARE, REPOSITORY_ACCESS)),
        StepBuilder.inOrder(checkReadiness()));
  }

  /// Users install extensions and locales by hand, and a new node that lacks one would fail only at
  /// the next failover.
  private StepBuilder checkReadiness() {
    String programs = input.platform().postgresqlPrograms(input.spec().postgresql().version());
    return StepBuilder.of("replace.add-ons")
        .plannedIf(survivor.serving())
        .on(replacement.newcomer())
        .always()
        .guardedBy(
            new ReadinessCheck(
                cluster, programs, replacement.survivor().name(), replacement.newcomer().name()));
  }

  private List<Step> removeOldNode() {
    var oldNode = new OldNodeSteps(input, replacement);
    var mayLeave =
        new SurvivorGuard(cluster, input, now -> now.obstacleToLeaving(input.spec(), replacement));
    var hasLeft =
        new SurvivorGuard(
            cluster, input, now -> now.obstacleToDetaching(input.spec(), replacement));
    return joined(
        StepBuilder.inOrder(
            oldNode.retire().plannedIf(retiresOldNode(replacement, survivor)).guardedBy(mayLeave),
            oldNode.awaitLeavingWitness()),
        only(WITNESS_PORT),
        new CorosyncSteps(input).connectToWitness(replacement.survivor()),
        StepBuilder.inOrder(
            oldNode.revokeCertificate().guardedBy(hasLeft), oldNode.detach().guardedBy(hasLeft)));
  }

  /// These steps close the survivor's firewall to the old node, so they come after its removal.
  private List<Step> settings() {
    return joined(
        stageWithout("ossettings", joined(CHECKS_BEFORE_LEAVING, WITNESS_PORT)),
        only(List.of("postgresql.clients")),
        only(ENROLLMENT),
        backupSteps(repositorySteps(false)));
  }

  private List<String> repositorySteps(boolean postponed) {
    boolean downloads = backups.isLost() && input.spec().offsite().isPresent();
    return (revokesBackupKey() ? joined(REPOSITORY_ACCESS, ARCHIVING) : ARCHIVING)
        .stream()
            .filter(id -> postponed == (downloads && AFTER_DOWNLOAD.matcher(id).matches()))
            .toList();
  }

  /// The new shared secret locks the old node out. The survivor must use it before the new node
  /// waits for the connection.
  private List<Step> replicate() {
    return only(
        List.of(
            "drbd.handlers",
            "messaging.record-service",
            "messaging.record-handler",
            "drbd.rollback",
            "drbd.rollback-service",
            "drbd.usage-count",
            "drbd.resync",
            "drbd.tunnel",
            "drbd.tunnel-keys",
            "drbd.tunnel-service",
            "drbd.tunnel-check",
            "drbd.key",
            "drbd.resource",
            "drbd.mount-point",
            "drbd.adjust",
            "drbd.start",
            "drbd.reconnect",
            "drbd.storage",
            "drbd.identity"));
  }

  private List<Step> join() {
    return joined(
        only(List.of("pacemaker.configuration")),
        List.of(newNode.addressInterface(), newNode.clearCib()),
        stageWithout(
            "messaging",
            joined(RECORD_ACTIVATION, List.of("messaging.start", "messaging.witness-vote"))),
        List.of(new CorosyncSteps(input).admitNewcomer(replacement.survivor())),
        only(List.of("messaging.start", "messaging.witness-vote")));
  }

  private List<Step> loadResources() {
    return only(
        List.of(
            "pacemaker.load",
            "pacemaker.watchdog",
            "pacemaker.watchdog-level",
            "pacemaker.guard",
            "pacemaker.guard-service",
            "pacemaker.guard-leftovers",
            "pacemaker.health",
            "pacemaker.health-service"));
  }

  private List<Step> alerts() {
    return stageWithout(
        "alert", List.of("alert.off", "alert.witness-off", WITNESS_TEST, "alert.no-exporters"));
  }

  private List<Step> verify() {
    Guard healthy =
        cluster.guard(
            SETTLING,
            status ->
                Optional.of(ClusterHealth.of(status))
                    .filter(health -> !health.healthy())
                    .map(health -> health.findings().getFirst()));
    return joined(
        stageWithout("verify", List.of("verify.switchover", "verify.switch-back")),
        List.of(StepBuilder.of("replace.healthy").always().guardedBy(healthy)),
        newNode.finish(),
        // The result of the last drill might have been on the old node. The timer runs a new one.
        StepBuilder.inOrder(BackupSteps.marker(input)),
        only(List.of(WITNESS_TEST)),
        hasNewWitness(input, backups)
            ? new OffsiteSteps(input, backups).installation()
            : List.of());
  }

  /// If so, the old node must have left before the new one gets its access.
  private boolean revokesBackupKey() {
    return WitnessRepository.isUsedBy(input.spec());
  }

  private List<Step> resumeBackups() {
    boolean hasMoved = new WitnessMove(input).formerAddress().isPresent();
    return joined(
        backupSteps(joined(repositorySteps(true), List.of("backup.first", "backup.timer"))),
        hasMoved ? new BackupSteps(input, backups).afterCopy() : List.of());
  }

  /// Returns these steps in the installation's order, which depends on the kind of repository.
  private List<Step> backupSteps(List<String> ids) {
    return installation.stream()
        .filter(step -> input.backedUp() && ids.contains(step.id().value()))
        .toList();
  }

  /// Returns these installation steps in the given order. The installation omits those that the
  /// cluster does not need.
  private List<Step> only(List<String> ids) {
    return ids.stream()
        .flatMap(id -> installation.stream().filter(step -> step.id().value().equals(id)))
        .toList();
  }

  private List<Step> stageWithout(String stage, List<String> ids) {
    return installation.stream()
        .filter(step -> step.id().stage().equals(stage) && !ids.contains(step.id().value()))
        .toList();
  }

  @SafeVarargs
  private static <T> List<T> joined(List<T>... parts) {
    var all = new ArrayList<T>();
    for (List<T> part : parts) {
      all.addAll(part);
    }
    return all;
  }
}
