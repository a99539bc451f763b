package futago.cli.operations;

import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.OperationOptions;
import futago.cluster.health.BackupMessages;
import futago.cluster.model.Backups;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupOperation;
import futago.stage.backup.RestorePoint;
import futago.text.Message;
import futago.text.TimestampParser;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago restore`: point-in-time recovery (PITR), either to a separate copy or in place.
@Command
public final class RestoreCommand implements Callable<Integer> {
  private static final Pattern LABEL = Pattern.compile("\\d{8}-\\d{6}F(_\\d{8}-\\d{6}[DI])?");

  private final Cli cli;

  @Mixin private final OperationOptions options = new OperationOptions();

  @Option(names = "--to", paramLabel = "TIME", descriptionKey = "restore-to")
  private Optional<String> to = Optional.empty();

  @Option(names = "--table", paramLabel = "NAME", descriptionKey = "restore-table")
  private List<String> tables = List.of();

  @Option(names = "--database", paramLabel = "NAME", descriptionKey = "restore-database")
  private Optional<String> database = Optional.empty();

  @Option(names = "--schema", paramLabel = "NAME", descriptionKey = "restore-schema")
  private List<String> schemas = List.of();

  @Option(names = "--rows-only", descriptionKey = "restore-rows-only")
  private boolean rowsOnly;

  @Option(names = "--backup", paramLabel = "LABEL", descriptionKey = "restore-backup")
  private Optional<String> label = Optional.empty();

  @Option(names = "--rehearse", descriptionKey = "restore-rehearse")
  private boolean rehearse;

  @Option(names = "--replace-original", descriptionKey = "restore-replace-original")
  private boolean replaceOriginal;

  @Option(names = "--everything", descriptionKey = "restore-everything")
  private boolean everything;

  @Option(names = "--discard-copy", descriptionKey = "restore-discard")
  private boolean discard;

  @Option(names = "--erase-replaced", descriptionKey = "restore-erase")
  private boolean erase;

  @Option(names = "--confirm", paramLabel = "CLUSTER", descriptionKey = "restore-confirm")
  private Optional<String> confirm = Optional.empty();

  @Option(
      names = "--accept-corruption",
      paramLabel = "TOKEN",
      descriptionKey = "restore-accept-corruption")
  private Optional<String> corruptionToken = Optional.empty();

  public RestoreCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    ClusterSpec spec = options.file().read(cli);
    Optional<ZonedDateTime> targetTime =
        to.flatMap(typed -> TimestampParser.read(typed, ZonedDateTime.now(cli.context().clock())));
    checkOptions(spec, targetTime);
    try (var site = new BackupSite(cli, everything ? spec : spec.withoutWitness(), options)) {
      Backups backups = site.backups();
      var confirmation =
          new RestoreConfirmation(
              cli, site, spec.name(), confirm, corruptionToken, options.dryRun());
      if (discard || erase) {
        return site.run(discard ? BackupOperation.discard() : eraseReplaced(confirmation, backups));
      }
      if (everything) {
        return restoreEverything(spec, site, confirmation, backups, targetTime);
      }
      if (replaceOriginal) {
        confirmation.requireName(cli.text("backups.replace-original", spec.name()), backups);
        return site.replaceOriginal();
      }
      RestorePoint point = announced(point(backups, targetTime));
      String name = database.or(spec.postgresql().access()::database).orElse("postgres");
      return restoresPart()
          ? site.run(BackupOperation.importTables(point, name, relations(), rowsOnly))
          : site.copy(point, name);
    }
  }

  private boolean restoresPart() {
    return database.isPresent() || !relations().isEmpty();
  }

  private List<String> relations() {
    return Stream.concat(tables.stream(), schemas.stream().map(schema -> schema + ".*")).toList();
  }

  private void checkOptions(ClusterSpec spec, Optional<ZonedDateTime> targetTime)
      throws CliFailure {
    var problems = new ArrayList<Message>();
    boolean adoptsOnly = replaceOriginal && !everything;
    boolean needsNoTime = discard || erase || adoptsOnly;
    if (Stream.of(restoresPart(), everything, discard, erase, adoptsOnly)
                .filter(each -> each)
                .count()
            > 1
        || (!everything && to.isPresent() == needsNoTime)) {
      problems.add(Message.of("cli.restore.what"));
    }
    if (rehearse && (!everything || replaceOriginal)) {
      problems.add(Message.of("cli.restore.rehearse-what"));
    }
    // A copy of the production file would still name production's fence devices and witness.
    if (rehearse && (spec.hasFenceDevices() || spec.witness().isPresent())) {
      problems.add(Message.of("cli.restore.rehearse-protected"));
    }
    if (corruptionToken.isPresent() && !everything) {
      problems.add(Message.of("backups.corrupt-copy.needs-everything"));
    }
    if (rowsOnly && relations().isEmpty()) {
      problems.add(Message.of("cli.restore.rows-of-what"));
    }
    if (label.isPresent() && (needsNoTime || !LABEL.matcher(label.get()).matches())) {
      problems.add(Message.of("cli.restore.label", label.get()));
    }
    if (to.isPresent() && targetTime.isEmpty()) {
      problems.add(TimestampParser.problem(to.get()));
    }
    if (!problems.isEmpty()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, problems.stream().map(CliError::of).toList());
    }
  }

  private int restoreEverything(
      ClusterSpec spec,
      BackupSite site,
      RestoreConfirmation confirmation,
      Backups backups,
      Optional<ZonedDateTime> targetTime)
      throws Exception {
    site.allowReplacingDatabase();
    if (!backups.made().isEmpty()) {
      if (rehearse) {
        throw new CliFailure(ExitStatus.REFUSED, "cli.restore.rehearse-here", spec.name());
      }
      RestorePoint point = announced(point(backups, targetTime));
      confirmation.requireName(cli.text("backups.everything", spec.name()), backups);
      return confirmation.restoreAskingAboutCorruption(
          point, () -> site.run(BackupOperation.restoreAll(spec, point, false)));
    }
    RestorePoint point = announced(new RestorePoint(label, targetTime));
    String what =
        cli.text(backups.readOnly() ? "backups.everything" : "cli.restore.anew", spec.name());
    confirmation.requireName(
        replaceOriginal ? what + "\n" + cli.text("backups.replace-original", spec.name()) : what,
        backups);
    int status =
        confirmation.restoreAskingAboutCorruption(
            point, () -> backups.readOnly() ? site.restoreAgain(point) : site.recover(point));
    if (!site.isApplied(status)) {
      return status;
    }
    Backups restored = site.backups();
    if (!restored.readOnly()) {
      return status;
    }
    if (replaceOriginal || (!rehearse && confirmation.replacesOriginal(restored))) {
      return site.replaceOriginal();
    }
    cli.report(
        rehearse ? "cli.restore.rehearsed" : "cli.restore.read-only", options.file().typed());
    return status;
  }

  private RestorePoint announced(RestorePoint point) {
    cli.err(cli.texts().format(point.target(cli.context().clock().getZone())));
    return point;
  }

  private static Optional<RestorePoint> newest(Backups backups, ZonedDateTime time) {
    return Optional.of(RestorePoint.at(time, backups.labelFor(time.toInstant())))
        .filter(_ -> backups.canTryRestoreTo(time.toInstant()));
  }

  /// Resolves the recovery target. A time is required if a database exists, and the backups must
  /// cover it.
  private RestorePoint point(Backups backups, Optional<ZonedDateTime> targetTime)
      throws CliFailure {
    Optional<RestorePoint> point =
        targetTime.flatMap(time -> label.isEmpty() ? newest(backups, time) : named(backups, time));
    if (point.isEmpty()) {
      Message why =
          targetTime
              .map(time -> BackupMessages.time(time.toInstant()))
              .map(
                  time ->
                      label
                          .map(each -> Message.of("cli.restore.label-unreachable", each, time))
                          .orElse(Message.of("backups.unreachable", time)))
              .orElse(Message.of("cli.restore.when"));
      throw new CliFailure(
          ExitStatus.REFUSED,
          Stream.concat(
                  Stream.of(why, BackupMessages.last(Optional.of(backups))),
                  BackupMessages.recoverySummary(backups).stream())
              .map(CliError::of)
              .toList());
    }
    return point.get();
  }

  private Optional<RestorePoint> named(Backups backups, ZonedDateTime time) {
    boolean reaches =
        backups.made().stream()
            .filter(backup -> label.equals(Optional.of(backup.label())))
            .flatMap(backup -> backups.recoveryRanges(backup).stream())
            .anyMatch(span -> span.has(time.toInstant()));
    return Optional.of(new RestorePoint(label, Optional.of(time)))
        .filter(_ -> reaches || backups.readOnly());
  }

  private BackupOperation eraseReplaced(RestoreConfirmation confirmation, Backups backups)
      throws CliFailure, InterruptedException {
    if (backups.replaced().isEmpty()) {
      throw new CliFailure(
          ExitStatus.REFUSED,
          backups.activeNode().isEmpty() ? "backups.untold" : "cli.restore.none-replaced");
    }
    confirmation.requireName(
        cli.text("backups.forget", String.join(", ", backups.replaced())), backups);
    return BackupOperation.deleteReplaced(backups.replaced());
  }
}
