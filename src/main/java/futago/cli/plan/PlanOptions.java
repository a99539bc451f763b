package futago.cli.plan;

import futago.cli.ask.FullScriptOption;
import futago.cli.ask.LockOption;
import futago.cli.ask.SpecFile;
import futago.command.Shell;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The arguments of every command that runs a plan on the hosts.
public class PlanOptions {
  @Mixin private final SpecFile file = new SpecFile();

  @Option(names = "--dry-run", descriptionKey = "dry-run")
  private boolean dryRun;

  @Option(names = "--accept-host-keys", descriptionKey = "accept-host-keys")
  private boolean acceptHostKeys;

  @Option(names = "--json", descriptionKey = "events")
  private boolean json;

  @Option(
      names = {"-v", "--verbose"},
      descriptionKey = "verbose")
  private boolean verbose;

  @Mixin private final ConfirmOptions confirmations = new ConfirmOptions();

  @Mixin LockOption lock = new LockOption();
  @Mixin final FullScriptOption fullScripts = new FullScriptOption();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  private Optional<String> resumeCommand = Optional.empty();

  /// Creates the options for a command that declares its own.
  public static PlanOptions of(
      boolean acceptHostKeys, boolean json, boolean dryRun, LockOption lock) {
    var options = new PlanOptions();
    options.acceptHostKeys = acceptHostKeys;
    options.json = json;
    options.dryRun = dryRun;
    options.lock = lock;
    return options;
  }

  /// Adds the options to a command that is built without annotations.
  public final CommandSpec addTo(CommandSpec owner) {
    command = owner;
    return owner.addMixin("options", CommandSpec.forAnnotatedObject(this));
  }

  /// Sets the command that resumes the operation, if it is not the one that was typed.
  public final PlanOptions resumedBy(String commandLine) {
    resumeCommand = Optional.of(commandLine);
    return this;
  }

  /// Returns the argument `cluster.json`.
  public final SpecFile file() {
    return file;
  }

  /// Returns what `--yes` and `--confirm` have confirmed.
  public final ConsentOptions consent() {
    return confirmations.consent();
  }

  /// Whether `--accept-host-keys` was given.
  public final boolean acceptHostKeys() {
    return acceptHostKeys;
  }

  /// Whether `--json` was given.
  public final boolean json() {
    return json;
  }

  /// Whether `--dry-run` was given.
  public final boolean dryRun() {
    return dryRun;
  }

  final boolean verbose() {
    return verbose;
  }

  /// How long to wait for a retryable refusal to clear.
  Duration waitTimeout() {
    return Duration.ZERO;
  }

  final String resumeCommand() {
    return resumeCommand.orElseGet(() ->
        "futago " + Shell.quote(command.root().commandLine().getParseResult().originalArgs()));
  }
}
