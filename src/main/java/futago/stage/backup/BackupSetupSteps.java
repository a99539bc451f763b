package futago.stage.backup;

import futago.command.Action;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.engine.StepState;
import futago.platform.Services;
import futago.platform.program.BackupProgram;
import futago.spec.BackupRepository;
import futago.spec.BackupSpec;
import futago.spec.WitnessRepository;
import futago.stage.CheckContext;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The backup setup steps that run on both nodes, regardless of which one is active.
record BackupSetupSteps(PlanInput input, BackupInput backupInput) {
  /// The assumed size of a database that does not exist yet.
  private static final long NEW_BYTES = 32L << 20;

  private static final int COMPRESSION_RATIO = 3;

  /// Stands for the PostgreSQL project's current pgBackRest, which is at least 2.59.
  private static final int CURRENT_MINOR_VERSION = 59;

  private BackupSpec backup() {
    return input.spec().backup().orElseThrow();
  }

  /// Reports the result of the repository check ({@link RepositoryCheck}).
  StepBuilder repository() {
    return BackupOutput.step("backup.place")
        .probing(BackupProbes.database(input.spec()))
        .rule(context ->
            problem(context)
                .map(why ->
                    backupInput.repositoryCheck() instanceof RepositoryCheck.FailedInUse
                        ? new StepState.Missing(why)
                        : new StepState.Conflict(why, "")))
        .missingIf(_ -> backupInput.awaitsAccount(), "backups.missing.not-yet")
        .runs(node ->
            List.of(
                new BackupFiles(input.spec())
                    .checkRepository(
                        backupInput.secrets(),
                        "try",
                        "futago-trial-" + node.name(),
                        RepositoryCheck.TIMEOUT)));
  }

  private Optional<Message> problem(CheckContext context) {
    String to = backup().to();
    return switch (backupInput.repositoryCheck()) {
      case RepositoryCheck.Failed(var why) -> failure(why, context);
      case RepositoryCheck.FailedInUse(var why) -> failure(why, context);
      case RepositoryCheck.KeyNotSaved() ->
          Optional.of(Message.of("backups.place", to, Message.of("backups.key.unkept")));
      case RepositoryCheck.WrongKey() -> Optional.of(Message.of("backups.locked", to));
      case RepositoryCheck.HasBackups(_, String version) ->
          Optional.of(Message.of("backups.other-version", to, version))
              .filter(_ -> !version.equals(input.spec().postgresql().version()));
      case RepositoryCheck.Empty(var free, _) -> {
        long needed =
            repositoryBytes(
                BackupProbes.database(input.spec(), context.all())
                    .map(BackupProbes.Database::bytes)
                    .orElse(NEW_BYTES));
        yield free.filter(bytes -> bytes < needed)
            .map(bytes -> Message.of("backups.small", to, bytes >> 20, needed >> 20));
      }
    };
  }

  /// Returns a low estimate: one full backup per week plus two, well compressed, without WAL.
  private long repositoryBytes(long databaseBytes) {
    long fullBackups = Math.ceilDiv(backup().keepDays(), 7) + 2L;
    return Math.max(2 * databaseBytes, fullBackups * databaseBytes / COMPRESSION_RATIO);
  }

  private Optional<Message> failure(Map<String, Message> why, CheckContext context) {
    return Optional.ofNullable(why.get(context.node().name()))
        .map(each -> Message.of("backups.place", backup().to(), each));
  }

  /// Installs pgBackRest from the same package repository as PostgreSQL.
  StepBuilder pgbackrest() {
    var actions = new ArrayList<>(input.platform().packages().refresh());
    actions.addAll(input.platform().packages().install(List.of("pgbackrest")));
    boolean needsEpel = input.platform().repositories().isPresent();
    return BackupOutput.step("backup.pgbackrest")
        .probing(_ ->
            needsEpel
                ? List.of(BackupProbes.VERSION, BackupProbes.LIBSSH2)
                : List.of(BackupProbes.VERSION))
        .rule(context ->
            needsEpel && context.text(BackupProbes.LIBSSH2).equals("unavailable")
                ? context.refused("backups.epel")
                : Optional.empty())
        .missingIf(
            context -> context.text(BackupProbes.VERSION).startsWith("absent"),
            "stage.missing.packages",
            "pgbackrest")
        .runs(actions);
  }

  /// Installs `futago-backup`, its configuration and its systemd units.
  StepBuilder program() {
    var actions = new ArrayList<Action>();
    actions.add(
        Run.asRoot(
            "install",
            "-d",
            "-m",
            "0755",
            BackupFiles.PARTS,
            BackupProgram.SETTINGS,
            BackupProgram.SETTINGS + "/conf.d"));
    actions.add(
        Run.asRoot(
            "install",
            "-d",
            "-m",
            "0700",
            "-o",
            "postgres",
            "-g",
            "postgres",
            BackupProgram.STATE_DIRECTORY));
    actions.addAll(
        new BackupFiles(input.spec())
            .files(input.platform().postgresqlPrograms(input.spec().postgresql().version())));
    return BackupOutput.step("backup.program")
        .probing(BackupProbes.VERSION)
        .rule(this::unsupportedVersion)
        .runs(actions);
  }

  private Optional<StepState> unsupportedVersion(CheckContext context) {
    String mine = context.text(BackupProbes.VERSION);
    String other =
        context.all().get(input.spec().peerOf(context.node()).name()).text(BackupProbes.VERSION);
    boolean installed = mine.startsWith("pgBackRest");
    boolean newerComes = !installed && input.usesPgdg();
    Matcher version = Pattern.compile(" 2\\.(\\d+)").matcher(mine);
    if (newerComes || version.find()) {
      int minor = newerComes ? CURRENT_MINOR_VERSION : Integer.parseInt(version.group(1));
      Optional<String> problem = VersionLimits.problem(backup().repository(), minor);
      if (problem.isPresent()) {
        return context.refused("backups.version." + problem.get(), "2." + minor);
      }
    }
    return installed && other.startsWith("pgBackRest") && !mine.equals(other)
        ? context.refused("backups.version.differs", mine, other)
        : Optional.empty();
  }

  /// Older versions cannot read block-level increments, so they begin only once both nodes can.
  /// SFTP repositories get none; see `transfer.sh`.
  StepBuilder blockIncrements() {
    String flag = BackupProgram.SETTINGS + "/block-incremental";
    Probe isOn = Probe.yesOrNo("block-incremental", "[ -e " + flag + " ]");
    return StepBuilder.of("backup.blocks")
        .plannedIf(backup().repository().kind() != BackupRepository.Kind.SFTP)
        .probing(BackupProbes.VERSION, isOn)
        .doneWhen(context -> context.yes(isOn))
        .missingIf(
            context ->
                input.spec().nodes().stream()
                    .map(node -> context.all().get(node.name()).text(BackupProbes.VERSION))
                    .allMatch(VersionLimits::hasBlockIncrements),
            "backups.missing.not-yet")
        .runs(Run.asRoot("touch", flag));
  }

  StepBuilder secrets() {
    return BackupOutput.step("backup.secrets")
        .doneWhen(context ->
            !backupInput.secrets().key().isEmpty()
                && backupInput
                    .secrets()
                    .equals(backupInput.storedSecrets().get(context.node().name())))
        .orMissing("backups.missing.secrets")
        .runs(
            BackupProgram.call("keep", backup().repository().kind().id())
                .withInput(backupInput.secrets().input()));
  }

  /// Trusts the first answer of a server that Futago does not log in to.
  StepBuilder hostKey() {
    BackupRepository place = backup().repository();
    String name = WitnessAccount.knownAs(place);
    Probe known =
        Probe.yesOrNo(
            "backup-host",
            "[ -e %1$s/known_hosts ] || exit 1; ssh-keygen -F %2$s -f %1$s/known_hosts >/dev/null"
                .formatted(BackupProgram.SETTINGS, Shell.quote(name)));
    return BackupOutput.step("backup.host-key")
        .plannedIf(place.kind().usesSsh() && !WitnessRepository.isUsedBy(input.spec()))
        .probing(known)
        .missingIf(context -> !context.yes(known), "backups.missing.not-yet")
        .runs(BackupProgram.call("meet", place.host(), Integer.toString(place.port())));
  }

  StepBuilder timer() {
    Probe runs = Probe.yesOrNo("backup-timer", Services.RUNS + "runs " + BackupFiles.TIMER);
    return BackupOutput.step("backup.timer")
        .probing(runs)
        .missingIf(context -> !context.yes(runs), "backups.missing.not-yet")
        .runs(
            input.platform().services().enable(BackupFiles.TIMER),
            input.platform().services().restart(BackupFiles.TIMER));
  }
}
