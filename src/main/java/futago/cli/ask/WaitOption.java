package futago.cli.ask;

import java.time.Duration;
import picocli.CommandLine.Option;

/// The option `--wait`.
public final class WaitOption {
  @Option(
      names = "--wait",
      paramLabel = "TIME",
      descriptionKey = "wait",
      converter = TimeSpan.OrNone.class)
  private Duration timeout = Duration.ofMinutes(1);

  /// How long to wait for a transient condition that blocks the action.
  public Duration timeout() {
    return timeout;
  }
}
