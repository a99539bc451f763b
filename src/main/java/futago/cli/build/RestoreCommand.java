package futago.cli.build;

import futago.cli.ask.Confirmation;
import futago.cli.ask.HostKeyOption;
import futago.cli.ask.LockOption;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.context.Trouble;
import futago.cluster.health.BackupWords;
import futago.cluster.model.Backups;
import futago.command.Shell;
import futago.platform.BackupProgram;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupSteps;
import futago.stage.backup.BackupWork;
import futago.stage.backup.RestorePoint;
import futago.text.Message;
import futago.text.TypedMoment;
import java.time.ZonedDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `futago restore`: back to a moment, beside the database or in its place.
@Command
public final class RestoreCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final SpecFile file = new SpecFile();
  @Mixin private final HostKeyOption hostKeys = new HostKeyOption();
  @Mixin private final LockOption lock = new LockOption();
  @Mixin private final RunSettings settings = new RunSettings();
  @Spec private CommandSpec command;

  @Option(names = "--to", paramLabel = "TIME", descriptionKey = "restore-to")
  private Optional<String> to = Optional.empty();

  @Option(names = "--table", paramLabel = "NAME", descriptionKey = "restore-table")
  private List<String> tables = List.of();

  @Option(names = "--database", paramLabel = "NAME", descriptionKey = "restore-database")
  private Optional<String> database = Optional.empty();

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
    ClusterSpec spec = file.read(cli);
    boolean some = database.isPresent() || !tables.isEmpty();
    if (Stream.of(some, everything, discard, erase).filter(each -> each).count() > 1
        || (!everything && to.isPresent() == (discard || erase))) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.restore.what");
    }
    Optional<ZonedDateTime> moment =
        to.flatMap(typed -> TypedMoment.read(typed, ZonedDateTime.now(cli.context().clock())));
    if (to.isPresent() && moment.isEmpty()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "backups.moment", to.get());
    }
    String again =
        "futago " + Shell.quote(command.root().commandLine().getParseResult().originalArgs());
    var words = new HashSet<>(lock.subjects(spec));
    try (var site =
        new BackupSite(
            cli, everything ? spec : spec.withoutWitness(), hostKeys.accept(), settings, again)) {
      Backups backups = site.backups();
      if (discard || erase) {
        return site.run(discard ? BackupWork.discard() : forget(spec, backups), words);
      }
      if (everything) {
        boolean anew = backups.made().isEmpty();
        RestorePoint point =
            anew ? new RestorePoint(Optional.empty(), moment) : point(backups, moment);
        requireName(spec, cli.text(anew ? "cli.restore.anew" : "backups.everything", spec.name()));
        words.add(BackupSteps.recovery(spec));
        return anew
            ? site.recover(point, words)
            : site.run(BackupWork.everything(spec, point), words);
      }
      RestorePoint point = point(backups, moment);
      String name = database.or(spec.postgresql().access()::database).orElse("postgres");
      int status =
          site.run(some ? BackupWork.takeOver(point, name, tables) : BackupWork.copy(point), words);
      if (status == ExitStatus.DONE && !some) {
        cli.tell(
            "cli.restore.look",
            backups.toldBy().orElseThrow(),
            BackupProgram.OWN + "/copy",
            spec.postgresql().port(),
            name);
      }
      return status;
    }
  }

  /// Where there is a database, nobody goes back without saying to when.
  private static RestorePoint point(Backups backups, Optional<ZonedDateTime> moment)
      throws CliFailure {
    Optional<Backups.Backup> start = moment.flatMap(each -> backups.startFor(each.toInstant()));
    if (start.isEmpty()) {
      Message why =
          moment
              .map(each -> Message.of("backups.unreachable", BackupWords.time(each.toInstant())))
              .orElse(Message.of("cli.restore.when"));
      throw new CliFailure(
          ExitStatus.REFUSED,
          Stream.concat(
                  Stream.of(why, BackupWords.last(Optional.of(backups))),
                  BackupWords.reach(backups).stream())
              .map(Trouble::of)
              .toList());
    }
    return new RestorePoint(start.map(Backups.Backup::label), moment);
  }

  private BackupWork forget(ClusterSpec spec, Backups backups) throws CliFailure {
    if (backups.replaced().isEmpty()) {
      throw new CliFailure(
          ExitStatus.REFUSED,
          backups.toldBy().isEmpty() ? "backups.untold" : "cli.restore.none-replaced");
    }
    requireName(spec, cli.text("backups.forget", String.join(", ", backups.replaced())));
    return BackupWork.forget(backups.replaced());
  }

  private void requireName(ClusterSpec spec, String what) throws CliFailure {
    cli.err(what);
    Confirmation.requireName(
        cli,
        spec.name(),
        confirm,
        cli.text("backups.type-name", spec.name()) + ": ",
        "cli.restore.unconfirmed");
  }
}
