package futago.cli.plan;

import picocli.CommandLine.Option;

/// The output options of the commands that run a plan on the hosts.
public final class RunSettings {
  @Option(names = "--json", descriptionKey = "events")
  private boolean json;

  @Option(
      names = {"-v", "--verbose"},
      descriptionKey = "verbose")
  private boolean verbose;

  public RunSettings() {}

  /// Creates the settings for a command that declares its own `--json` option.
  public RunSettings(boolean json) {
    this.json = json;
  }

  /// Whether to print events as JSON.
  public boolean json() {
    return json;
  }

  /// Whether to show command output.
  public boolean verbose() {
    return verbose;
  }
}
