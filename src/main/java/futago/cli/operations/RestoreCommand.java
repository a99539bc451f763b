package futago.cli.operations;

import futago.cli.ask.NewMachineOptions;
import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.Consent;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.cluster.model.Backups;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.operation.TypedConfirmation.Subject;
import futago.operation.backup.DiscardCopy;
import futago.operation.backup.EraseReplaced;
import futago.operation.backup.ReplaceOriginal;
import futago.operation.backup.RestoreCopy;
import futago.operation.backup.RestoreEverything;
import futago.operation.backup.RestoreTables;
import futago.spec.ClusterSpec;
import futago.stage.backup.RestorePoint;
import futago.text.Message;
import futago.text.TimestampParser;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
  @Mixin private final NewMachineOptions spares = new NewMachineOptions();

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

  public RestoreCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    ClusterSpec spec = options.file().read(cli);
    Optional<ZonedDateTime> targetTime =
        to.flatMap(typed -> TimestampParser.read(typed, ZonedDateTime.now(cli.context().clock())));
    checkOptions(targetTime);
    var target = new RestorePoint(label, targetTime, to.map(TimestampParser::occurrence).orElse(0));
    if (discard && !options.dryRun() && !options.consent().yes()) {
      Consent.requireTerminal(cli);
    }
    Consent consent = options.consent().withoutQuestion();
    // A file with a witness or fence devices is production's, or would reach production's.
    if (rehearse && (spares.areGiven() || spec.hasFenceDevices() || spec.witness().isPresent())) {
      return new RehearsalRun(cli, options, spares).run(spec, target, consent);
    }
    try (OperationRunner runner = BackupCommand.connect(cli, spec, options)) {
      int status = runner.run(operation(spec, target), consent);
      boolean isUndecided = everything && !replaceOriginal && !options.dryRun();
      return status == ExitStatus.DONE && isUndecided ? offerToReplaceOriginal(runner) : status;
    }
  }

  private Operation operation(ClusterSpec spec, RestorePoint target) {
    if (everything) {
      return new RestoreEverything(
          target, purpose(), cli.context().home(), Map.of(), options.consent().conflictTokens());
    }
    if (discard) {
      return new DiscardCopy();
    }
    if (erase) {
      return new EraseReplaced();
    }
    if (replaceOriginal) {
      return new ReplaceOriginal(false);
    }
    String name = database.or(spec.postgresql().access()::database).orElse("postgres");
    return restoresPart()
        ? new RestoreTables(target, name, relations(), rowsOnly)
        : new RestoreCopy(target, name);
  }

  private RestoreEverything.Purpose purpose() {
    if (rehearse) {
      return RestoreEverything.Purpose.REHEARSAL;
    }
    return replaceOriginal
        ? RestoreEverything.Purpose.REPLACE_ORIGINAL
        : RestoreEverything.Purpose.UNDECIDED;
  }

  /// Asks whether a cluster that was restored on new hosts replaces the original, or says how to
  /// continue.
  private int offerToReplaceOriginal(OperationRunner runner) throws Exception {
    ClusterContext cluster = runner.cluster();
    if (cluster.status().backups().filter(Backups::readOnly).isEmpty()) {
      return ExitStatus.DONE;
    }
    if (!rehearse
        && options.consent().answersFor(Subject.CLUSTER).isEmpty()
        && runner.canPrompt()
        && confirmsReplacement(cluster)) {
      return runner.run(new ReplaceOriginal(true), Consent.given());
    }
    if (rehearse) {
      cli.report(
          "cli.restore.rehearsed",
          options.file().typed(),
          TypedConfirmation.ofRestoredCopy(cluster.spec()).expected());
    } else {
      cli.report("cli.restore.read-only", options.file().typed());
    }
    return ExitStatus.DONE;
  }

  private boolean confirmsReplacement(ClusterContext cluster) throws Exception {
    Operation replacement = new ReplaceOriginal(false);
    if (!(replacement.propose(cluster) instanceof Proposal.Ready shown)) {
      return false;
    }
    shown.announcement().forEach(line -> cli.err(cli.texts().format(line)));
    String question = cli.text("cli.restore.type-replace", REPLACE) + ": ";
    String typed = cli.context().prompter().flatMap(prompter -> prompter.line(question)).orElse("");
    if (!typed.strip().equalsIgnoreCase(REPLACE)) {
      return false;
    }
    OperationRunner.requireUnchanged(shown, replacement.propose(cluster));
    return true;
  }

  private boolean restoresPart() {
    return database.isPresent() || !relations().isEmpty();
  }

  private List<String> relations() {
    return Stream.concat(tables.stream(), schemas.stream().map(schema -> schema + ".*")).toList();
  }

  private void checkOptions(Optional<ZonedDateTime> targetTime) throws CliFailure {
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
    if (spares.areGiven() && !rehearse) {
      problems.add(Message.of("cli.recover.needs-rehearse"));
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
}
