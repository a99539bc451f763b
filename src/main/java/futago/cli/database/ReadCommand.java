package futago.cli.database;

import futago.cli.ask.HostKeyOption;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cluster.catalog.ActiveServer;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/// A subcommand that only reads from the running PostgreSQL.
abstract class ReadCommand implements Callable<Integer> {
  final Cli cli;

  @Mixin final SpecFile file = new SpecFile();

  @Mixin private final HostKeyOption hostKeys = new HostKeyOption();

  ReadCommand(Cli cli) {
    this.cli = cli;
  }

  abstract void print(ActiveServer server, Listing listing) throws Exception;

  @Override
  public final Integer call() throws Exception {
    return Listing.read(cli, file, hostKeys.accept(), this::print);
  }
}
