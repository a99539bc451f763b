package futago.cli.build;

import futago.cli.ask.PlatformOption;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.spec.ExampleSpec;
import futago.spec.Networks;
import futago.spec.PlatformName;
import futago.spec.SpecWriter;
import futago.text.AsciiNormalizer;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago init`: prints the recommended `cluster.json`.
@Command
public final class InitCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final PlatformOption platform = new PlatformOption();

  @Option(names = "--witness", paramLabel = "ADDRESS", descriptionKey = "witness")
  private Optional<String> witness = Optional.empty();

  public InitCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws CliFailure {
    PlatformName wanted = platform.platform().orElse(PlatformName.DEBIAN_COROSYNC);
    if (witness.isPresent()) {
      return printRecommended(wanted, AsciiNormalizer.text(witness.get()));
    }
    if (wanted.hasCorosync()) {
      return printRecommended(wanted, ExampleSpec.WITNESS);
    }
    // The talk's platform has no witness.
    cli.context().out().print(SpecWriter.write(ExampleSpec.template(wanted)));
    return ExitStatus.DONE;
  }

  private int printRecommended(PlatformName wanted, String address) throws CliFailure {
    if (!wanted.hasCorosync()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.init.no-witness");
    }
    if (!Networks.isAddress(address)) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.init.witness-address", address);
    }
    cli.context().out().print(SpecWriter.write(ExampleSpec.recommended(wanted, address)));
    return ExitStatus.DONE;
  }
}
