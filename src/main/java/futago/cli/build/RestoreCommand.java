package futago.cli.build;

import futago.cli.ask.Confirmation;
import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.operation.OperationOptions;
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
  private static final String REPLACE = "replace";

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
      if (discard || erase) {
        return site.run(discard ? BackupOperation.discard() : eraseReplaced(spec, backups));
      }
      if (everything) {
        return restoreEverything(spec, site, backups, targetTime);
      }
      if (replaceOriginal) {
        requireName(spec, cli.text("backups.replace-original", spec.name()));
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
      ClusterSpec spec, BackupSite site, Backups backups, Optional<ZonedDateTime> targetTime)
      throws Exception {
    site.allowReplacingDatabase();
    if (!backups.made().isEmpty()) {
      if (rehearse) {
        throw new CliFailure(ExitStatus.REFUSED, "cli.restore.rehearse-here", spec.name());
      }
      RestorePoint point = announced(point(backups, targetTime));
      requireName(spec, cli.text("backups.everything", spec.name()));
      return site.run(BackupOperation.restoreAll(spec, point, false));
    }
    RestorePoint point = announced(new RestorePoint(label, targetTime));
    String what =
        cli.text(backups.readOnly() ? "backups.everything" : "cli.restore.anew", spec.name());
    requireName(
        spec,
        replaceOriginal ? what + "\n" + cli.text("backups.replace-original", spec.name()) : what);
    int status = backups.readOnly() ? site.restoreAgain(point) : site.recover(point);
    if (!site.isApplied(status) || !site.backups().readOnly()) {
      return status;
    }
    if (replaceOriginal || (!rehearse && confirmsReplacingOriginal(spec))) {
      return site.replaceOriginal();
    }
    cli.report(
        rehearse ? "cli.restore.rehearsed" : "cli.restore.read-only", options.file().typed());
    return status;
  }

  private boolean confirmsReplacingOriginal(ClusterSpec spec) {
    String question =
        cli.text("backups.replace-original", spec.name())
            + "\n"
            + cli.text("cli.restore.type-replace", REPLACE)
            + ": ";
    return confirm.isEmpty()
        && cli.context()
            .prompter()
            .flatMap(prompter -> prompter.line(question))
            .filter(answer -> answer.strip().equalsIgnoreCase(REPLACE))
            .isPresent();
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

  private BackupOperation eraseReplaced(ClusterSpec spec, Backups backups) throws CliFailure {
    if (backups.replaced().isEmpty()) {
      throw new CliFailure(
          ExitStatus.REFUSED,
          backups.toldBy().isEmpty() ? "backups.untold" : "cli.restore.none-replaced");
    }
    requireName(spec, cli.text("backups.forget", String.join(", ", backups.replaced())));
    return BackupOperation.deleteReplaced(backups.replaced());
  }

  private void requireName(ClusterSpec spec, String what) throws CliFailure {
    cli.err(what);
    if (options.dryRun()) {
      return;
    }
    Confirmation.requireName(
        cli,
        spec.name(),
        confirm,
        cli.text("backups.type-name", spec.name()) + ": ",
        "cli.restore.unconfirmed");
  }
}
