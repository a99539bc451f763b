package futago.cli.ask;

import picocli.CommandLine.Option;

/// The option `--take-over-lock`.
public final class LockOption {
  @Option(names = "--take-over-lock", descriptionKey = "take-over-lock")
  private boolean takeOver;

  /// Whether to break the lock of a run that has stopped refreshing it.
  public boolean breakLock() {
    return takeOver;
  }
}
