package futago.cli.plan;

import futago.text.AsciiNormalizer;
import java.util.List;
import picocli.CommandLine.Option;

/// The options `--yes` and `--confirm`, which every operation has.
public final class ConfirmOptions {
  @Option(
      names = {"-y", "--yes"},
      descriptionKey = "yes")
  private boolean yes;

  @Option(names = "--confirm", paramLabel = "TEXT", descriptionKey = "confirm")
  private List<String> texts = List.of();

  /// Returns what the options confirm.
  public ConsentOptions consent() {
    return new ConsentOptions(
        yes, texts.stream().map(text -> AsciiNormalizer.text(text).strip()).toList());
  }
}
