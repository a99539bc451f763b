package futago.cli;

import futago.cli.build.ApplyCommand;
import futago.cli.build.CheckCommand;
import futago.cli.build.DemoCommand;
import futago.cli.build.InitCommand;
import futago.cli.build.PlanCommand;
import futago.cli.build.RecoverSpecCommand;
import futago.cli.build.RemoveCommand;
import futago.cli.build.SchemaCommand;
import futago.cli.cluster.AlertsCommand;
import futago.cli.cluster.BackupsCommand;
import futago.cli.cluster.HistoryCommand;
import futago.cli.cluster.ProbeCommand;
import futago.cli.cluster.ReportCommand;
import futago.cli.cluster.StatusCommand;
import futago.cli.context.Cli;
import futago.cli.context.CliContext;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.database.ActivityCommand;
import futago.cli.database.DatabaseCommand;
import futago.cli.database.LoginCommand;
import futago.cli.drill.DrillCommand;
import futago.cli.lab.LabCommand;
import futago.cli.operations.ActionSubcommands;
import futago.cli.operations.BackupCommand;
import futago.cli.operations.GrowCommand;
import futago.cli.operations.ImportCommand;
import futago.cli.operations.ReplaceNodeCommand;
import futago.cli.operations.RestoreCommand;
import futago.cli.operations.StartCommand;
import futago.cli.operations.StopCommand;
import futago.cli.operations.UpdateCommand;
import futago.cli.operations.UpgradeCommand;
import futago.cli.operations.VerifyDisksCommand;
import futago.cli.progress.Style;
import futago.cli.shell.CompletionCommand;
import futago.cli.shell.ManualCommand;
import futago.local.FutagoVersion;
import futago.log.DebugLog;
import futago.text.Message;
import futago.text.Texts;
import java.io.File;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ScopeType;

/// The root command `futago`. Without a subcommand it opens the GUI, with the given cluster file if
/// there is one. If the GUI is unavailable, it prints the reason and runs `check` on the file, or
/// the terminal demo.
@Command(name = "futago", synopsisSubcommandLabel = "COMMAND", versionProvider = Version.class)
public final class FutagoCommand implements Callable<Integer> {
  private static final List<String> LANGUAGES = List.of("en", "ja");

  /// These commands describe all others, so they need the full model.
  private static final List<String> DESCRIBING_ALL = List.of("completion", "manual");

  private final Cli cli;

  private FutagoCommand(Cli cli) {
    this.cli = cli;
  }

  /// Runs a command line to completion.
  ///
  /// @return the exit status, one of {@link ExitStatus}
  public static int run(CliContext context, String... arguments) {
    var early = new EarlyArguments(List.of(arguments));
    Optional<String> language = early.language();
    Cli cli =
        new Cli(
            context,
            Texts.in(language.map(Locale::of).orElseGet(context::locale)),
            early.style(context));
    int status =
        language.isPresent() && !LANGUAGES.contains(language.get())
            ? cli.fail(new CliFailure(ExitStatus.BAD_INPUT, "cli.language.unknown", language.get()))
            : executeWithLog(cli, early);
    context.out().flush();
    context.err().flush();
    return status;
  }

  private static int executeWithLog(Cli cli, EarlyArguments early) {
    var failures = new CommandFailures(cli);
    Thread.UncaughtExceptionHandler previous = Thread.getDefaultUncaughtExceptionHandler();
    try (var log =
        DebugLog.open(cli.context()::stateDirectory, () -> describe(early), cli.context().err())) {
      Thread.setDefaultUncaughtExceptionHandler((_, error) -> failures.internalError(error));
      if (early.debug()) {
        cli.err(cli.texts().format(log.beVerbose()));
      }
      int status;
      try {
        status = execute(cli, early.arguments().toArray(String[]::new));
      } catch (RuntimeException | Error e) {
        status = failures.fail(e);
      }
      if (status != ExitStatus.DONE && !early.debug()) {
        log.connectionFailures().ifPresent(file -> cli.report("log.connection", file.toString()));
      }
      return status;
    } finally {
      Thread.setDefaultUncaughtExceptionHandler(previous);
    }
  }

  /// The version and the command. The arguments are left out: one might be a mistyped password.
  private static String describe(EarlyArguments early) {
    return FutagoVersion.text()
        + early.command().filter(commands()::containsKey).map(name -> ", " + name).orElse("");
  }

  /// Runs a command or opens the GUI. The GUI bypasses picocli, because building the command model
  /// would take a fifth of its startup time.
  private static int execute(Cli cli, String... arguments) {
    var early = new EarlyArguments(List.of(arguments));
    Optional<String> file = early.file();
    if (file.isPresent() && !new File(file.get()).isFile()) {
      return commandLine(cli, Optional.of("check")).execute("check", file.get());
    }
    if (arguments.length > 0 && file.isEmpty()) {
      return commandLine(cli, early.command()).execute(arguments);
    }
    return open(cli, file);
  }

  private static int open(Cli cli, Optional<String> file) {
    Optional<Message> missing =
        cli.context().window().open(cli.texts().locale(), file.map(Path::of));
    if (missing.isEmpty()) {
      return ExitStatus.DONE;
    }
    cli.err(cli.texts().format(missing.get()));
    return file.isPresent()
        ? commandLine(cli, Optional.of("check")).execute("check", file.get())
        : commandLine(cli, Optional.of("demo")).execute("demo", "--fast");
  }

  static Map<String, Function<Cli, Object>> commands() {
    var all = new LinkedHashMap<String, Function<Cli, Object>>();
    all.put("init", InitCommand::new);
    all.put("recover-spec", RecoverSpecCommand::new);
    all.put("schema", SchemaCommand::new);
    all.put("plan", PlanCommand::new);
    all.put("check", CheckCommand::new);
    all.put("apply", ApplyCommand::new);
    all.put("import", ImportCommand::new);
    all.put("database", DatabaseCommand::with);
    all.put("login", LoginCommand::with);
    all.put("activity", ActivityCommand::new);
    all.put("status", StatusCommand::new);
    all.put("history", HistoryCommand::new);
    all.putAll(ActionSubcommands.all());
    all.put("stop", StopCommand::new);
    all.put("start", StartCommand::new);
    all.put("verify-disks", VerifyDisksCommand::new);
    all.put("update", UpdateCommand::new);
    all.put("upgrade", UpgradeCommand::new);
    all.put("grow", GrowCommand::new);
    all.put("replace-node", ReplaceNodeCommand::new);
    all.put("probe", ProbeCommand::new);
    all.put("drill", DrillCommand::new);
    all.put("backup", BackupCommand::new);
    all.put("backups", BackupsCommand::new);
    all.put("restore", RestoreCommand::new);
    all.put("alerts", AlertsCommand::new);
    all.put("report", ReportCommand::new);
    all.put("remove", RemoveCommand::new);
    all.put("demo", DemoCommand::new);
    all.put("lab", LabCommand::with);
    all.put("completion", CompletionCommand::new);
    all.put("manual", ManualCommand::new);
    return all;
  }

  /// Builds the picocli model with all commands.
  static CommandLine commandLine(Cli cli) {
    return commandLine(cli, Optional.empty());
  }

  /// Builds the picocli model with only the named command, if it exists. Building all commands
  /// takes longer than most of them take to run.
  private static CommandLine commandLine(Cli cli, Optional<String> named) {
    var root = new CommandLine(new FutagoCommand(cli));
    options().forEach(root.getCommandSpec()::addOption);
    Map<String, Function<Cli, Object>> commands = commands();
    if (named
        .filter(commands::containsKey)
        .filter(name -> !DESCRIBING_ALL.contains(name))
        .isPresent()) {
      root.addSubcommand(named.get(), commands.get(named.get()).apply(cli));
    } else {
      CommandGroups.names()
          .forEach(name -> root.addSubcommand(name, commands.get(name).apply(cli)));
      CommandGroups.install(root, cli.texts());
    }
    root.setCaseInsensitiveEnumValuesAllowed(true);
    root.setOut(writer(cli.context().out()));
    root.setErr(writer(cli.context().err()));
    root.setColorScheme(
        CommandLine.Help.defaultColorScheme(cli.style() == Style.COLORED ? Ansi.ON : Ansi.OFF));
    root.setResourceBundle(new HelpTexts(root, cli.texts()));
    root.setUsageHelpWidth(90);
    var failures = new CommandFailures(cli);
    root.setParameterExceptionHandler(failures);
    root.setExecutionExceptionHandler(failures);
    return root;
  }

  /// The global options. They are handled before picocli parses the arguments, or by picocli
  /// itself.
  private static List<OptionSpec> options() {
    return List.of(
        option("lang", EarlyArguments.LANGUAGE).paramLabel("en|ja").type(String.class).build(),
        option("no-color", EarlyArguments.NO_COLOR).build(),
        option("debug", EarlyArguments.DEBUG).build(),
        option("help", "-h", "--help").usageHelp(true).build(),
        OptionSpec.builder("-V", "--version").descriptionKey("version").versionHelp(true).build());
  }

  private static OptionSpec.Builder option(String key, String... names) {
    return OptionSpec.builder(names).descriptionKey(key).scopeType(ScopeType.INHERIT);
  }

  private static PrintWriter writer(PrintStream stream) {
    return new PrintWriter(new OutputStreamWriter(stream, stream.charset()), true);
  }

  @Override
  public Integer call() {
    return open(cli, Optional.empty());
  }
}
