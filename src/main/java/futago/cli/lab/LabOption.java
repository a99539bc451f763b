package futago.cli.lab;

import futago.cli.context.Cli;
import futago.practice.lab.Lab;
import futago.practice.lab.LabException;
import futago.practice.lab.LabHome;
import futago.practice.lab.LabSettings;
import picocli.CommandLine.Option;

/// The option `--name` of the practice lab's commands.
public final class LabOption {
  @Option(names = "--name", paramLabel = "NAME", descriptionKey = "lab-name")
  private String name = LabSettings.DEFAULT_NAME;

  /// The lab's name.
  String name() {
    return name;
  }

  /// Returns the named lab, with the settings it was created with.
  Lab lab(Cli cli) throws LabException {
    return Lab.named(name, home(cli), message -> cli.out(cli.texts().format(message)));
  }

  public static LabHome home(Cli cli) {
    return LabHome.ofUser(cli.context().environment());
  }
}
