package futago.cli.plan;

import futago.cli.ask.FullScriptOption;
import futago.cli.ask.LockOption;
import futago.cli.ask.SpecFile;
import futago.cli.ask.WaitOption;
import futago.command.Shell;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The arguments that the command of every operation has.
public final class OperationOptions {
  @Mixin final SpecFile file = new SpecFile();

  @Option(names = "--dry-run", descriptionKey = "dry-run")
  boolean dryRun;

  @Option(names = "--accept-host-keys", descriptionKey = "accept-host-keys")
  private boolean acceptHostKeys;

  @Mixin final LockOption lock = new LockOption();
  @Mixin final FullScriptOption fullScripts = new FullScriptOption();
  @Mixin final WaitOption wait = new WaitOption();
  @Mixin final RunSettings settings;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  private final Optional<String> resumeCommand;

  /// Creates the options for picocli to fill in.
  public OperationOptions() {
    this(false, false, Optional.empty());
  }

  private OperationOptions(boolean acceptHostKeys, boolean json, Optional<String> resumeCommand) {
    this.acceptHostKeys = acceptHostKeys;
    this.settings = new RunSettings(json);
    this.resumeCommand = resumeCommand;
  }

  /// Creates the options for a command that declares its own.
  public static OperationOptions of(boolean acceptHostKeys, boolean json, String resumeCommand) {
    return new OperationOptions(acceptHostKeys, json, Optional.of(resumeCommand));
  }

  /// Adds the options to a command that is built without annotations.
  public CommandSpec addTo(CommandSpec owner) {
    command = owner;
    return owner.addMixin("options", CommandSpec.forAnnotatedObject(this));
  }

  /// Returns the argument `cluster.json`.
  public SpecFile file() {
    return file;
  }

  /// Whether `--accept-host-keys` was given.
  public boolean acceptHostKeys() {
    return acceptHostKeys;
  }

  /// Whether `--json` was given.
  public boolean json() {
    return settings.json();
  }

  /// Whether `--dry-run` was given.
  public boolean dryRun() {
    return dryRun;
  }

  /// Returns the command line as it was typed, which also resumes the operation.
  String commandLine() {
    return resumeCommand.orElseGet(
        () ->
            "futago " + Shell.quote(command.root().commandLine().getParseResult().originalArgs()));
  }
}
