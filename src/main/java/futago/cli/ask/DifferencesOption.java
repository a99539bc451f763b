package futago.cli.ask;

import java.util.Optional;
import picocli.CommandLine.Option;

/// The option `--accept-differences`, which overrides the refusal to act while the disks differ.
public final class DifferencesOption {
  @Option(names = "--accept-differences", paramLabel = "KIB", hidden = true)
  private Optional<String> kib = Optional.empty();

  /// Returns the amount as it was typed.
  public Optional<String> typed() {
    return kib;
  }
}
