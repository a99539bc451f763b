package futago.cli.database;

import futago.cli.context.Cli;
import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Catalog;
import futago.cluster.catalog.Database;
import futago.cluster.catalog.RestoredTable;
import futago.operation.Operation;
import futago.operation.database.DropRestoredTable;
import futago.operation.database.Names;
import futago.operation.database.PutRowsBack;
import futago.operation.database.RestoredRows;
import futago.text.TerminalText;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The subcommands of `futago database` that come before and after a table restore.
final class TableCommands {
  private TableCommands() {}

  static CommandLine addTo(CommandLine parent, Cli cli) {
    return parent
        .addSubcommand("tables", new Tables(cli))
        .addSubcommand("compare", new Compare(cli))
        .addSubcommand("put-back", new PutBack(cli))
        .addSubcommand("drop-copy", new DropCopy(cli));
  }

  @Command
  private static final class Tables extends ReadCommand {
    @Parameters(index = "1", paramLabel = "DATABASE", descriptionKey = "database-name")
    private String database = "";

    Tables(Cli cli) {
      super(cli);
    }

    @Override
    void print(ActiveServer server, Listing listing) throws Exception {
      Database found = Names.database(Catalog.read(server, _ -> false), database);
      Catalog.tables(server, found.name()).forEach(table -> cli.out(TerminalText.clean(table)));
    }
  }

  @Command
  private static final class Compare extends ReadCommand {
    @Parameters(index = "1", paramLabel = "TABLE", descriptionKey = "restored-table")
    private String table = "";

    @Option(
        names = "--database",
        paramLabel = "NAME",
        descriptionKey = "in-database",
        required = true)
    private String database = "";

    Compare(Cli cli) {
      super(cli);
    }

    @Override
    void print(ActiveServer server, Listing listing) throws Exception {
      Catalog catalog = Catalog.read(server);
      RestoredTable copy = Names.restoredTable(catalog, database, table);
      RestoredRows.describe(server, copy).forEach(listing::line);
    }
  }

  @Command
  private static final class PutBack extends ChangeCommand {
    @Parameters(index = "1", paramLabel = "TABLE", descriptionKey = "restored-table")
    private String table = "";

    @Option(
        names = "--database",
        paramLabel = "NAME",
        descriptionKey = "in-database",
        required = true)
    private String database = "";

    PutBack(Cli cli) {
      super(cli);
    }

    @Override
    Operation operation() {
      return new PutRowsBack(database, table);
    }
  }

  @Command
  private static final class DropCopy extends ChangeCommand {
    @Parameters(index = "1", paramLabel = "TABLE", descriptionKey = "restored-table")
    private String table = "";

    @Option(
        names = "--database",
        paramLabel = "NAME",
        descriptionKey = "in-database",
        required = true)
    private String database = "";

    DropCopy(Cli cli) {
      super(cli);
    }

    @Override
    Operation operation() {
      return new DropRestoredTable(database, table);
    }
  }
}
