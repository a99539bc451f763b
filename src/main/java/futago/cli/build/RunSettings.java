package futago.cli.build;

import picocli.CommandLine.Option;

/// The options of the commands that work on the hosts and show how it goes on.
final class RunSettings {
  @Option(names = "--json", descriptionKey = "events")
  private boolean json;

  @Option(
      names = {"-v", "--verbose"},
      descriptionKey = "verbose")
  private boolean verbose;

  RunSettings() {}

  /// For a command that has options of its own.
  RunSettings(boolean json) {
    this.json = json;
  }

  /// Whether programs read the output.
  boolean json() {
    return json;
  }

  /// Whether to show what the commands print.
  boolean verbose() {
    return verbose;
  }
}
