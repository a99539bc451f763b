package futago.cli.operation;

import futago.cli.ask.FullScriptOption;
import futago.cli.ask.HostKeyOption;
import futago.cli.ask.LockOption;
import futago.cli.ask.SpecFile;
import futago.cli.ask.WaitOption;
import futago.command.Shell;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The arguments that the command of every operation has.
public final class OperationOptions {
  @Mixin final SpecFile file = new SpecFile();

  @Option(names = "--dry-run", descriptionKey = "dry-run")
  boolean dryRun;

  @Mixin final HostKeyOption hostKeys = new HostKeyOption();
  @Mixin final LockOption lock = new LockOption();
  @Mixin final FullScriptOption fullScripts = new FullScriptOption();
  @Mixin final WaitOption wait = new WaitOption();
  @Mixin final RunSettings settings = new RunSettings();

  @Spec(Spec.Target.MIXEE)
  CommandSpec command;

  /// Returns the argument `cluster.json`.
  public SpecFile file() {
    return file;
  }

  /// Whether `--accept-host-keys` was given.
  public boolean acceptHostKeys() {
    return hostKeys.accept();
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
    return "futago " + Shell.quote(command.root().commandLine().getParseResult().originalArgs());
  }
}
