package futago.cli.plan;

import futago.cli.ask.TimeSpan;
import java.time.Duration;
import picocli.CommandLine.Option;

/// The arguments of an operation that needs a settled cluster, and can wait for it.
public final class OperationOptions extends PlanOptions {
  @Option(
      names = "--wait",
      paramLabel = "TIME",
      descriptionKey = "wait",
      converter = TimeSpan.OrNone.class)
  private Duration waitTimeout = Duration.ofMinutes(1);

  @Override
  Duration waitTimeout() {
    return waitTimeout;
  }
}
