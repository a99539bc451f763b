package futago.cli.ask;

import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.SpecReader;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import picocli.CommandLine.Parameters;

/// The argument `cluster.json` of most commands; `-` is standard input.
public final class SpecFile {
  private static final String STANDARD_INPUT = "-";

  @Parameters(index = "0", paramLabel = "cluster.json", descriptionKey = "spec")
  private String file = "";

  /// Wraps a file name that a command has parsed itself.
  public static SpecFile of(String typed) {
    var named = new SpecFile();
    named.file = typed;
    return named;
  }

  /// The file name as it was typed.
  public String typed() {
    return file;
  }

  /// Reads and validates the spec.
  ///
  /// @throws CliFailure if the spec is invalid; it lists every problem with its field
  public ClusterSpec read(Cli cli) throws CliFailure, IOException {
    try {
      return file.equals(STANDARD_INPUT)
          ? SpecReader.read(cli.context().in(), STANDARD_INPUT)
          : SpecReader.read(Path.of(file));
    } catch (InvalidSpecException e) {
      Message heading = Message.of("cli.spec.bad", file, Integer.toString(e.problems().size()));
      throw new CliFailure(
          ExitStatus.BAD_INPUT,
          Stream.concat(Stream.of(heading), e.locatedProblems().stream())
              .map(CliError::of)
              .toList());
    }
  }
}
