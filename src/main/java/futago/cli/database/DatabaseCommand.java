package futago.cli.database;

import futago.cli.context.Cli;
import futago.cli.context.ParentCommand;
import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Catalog;
import futago.operation.Operation;
import futago.operation.database.AddDatabase;
import futago.operation.database.DropDatabase;
import futago.operation.database.DumpDatabase;
import futago.text.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `futago database`: lists, adds, drops and dumps databases.
public final class DatabaseCommand {
  private DatabaseCommand() {}

  /// Builds the command with its subcommands.
  public static CommandLine with(Cli cli) {
    var command =
        new CommandLine(new ParentCommand())
            .addSubcommand("list", new ListAll(cli))
            .addSubcommand("add", new Add(cli))
            .addSubcommand("dump", new Dump(cli))
            .addSubcommand("drop", new Drop(cli));
    return TableCommands.addTo(command, cli);
  }

  @Command
  private static final class ListAll extends ReadCommand {
    @Option(names = "--json", descriptionKey = "list-json")
    private boolean json;

    ListAll(Cli cli) {
      super(cli);
    }

    @Override
    void print(ActiveServer server, Listing listing) throws Exception {
      Catalog catalog = Catalog.read(server);
      if (json) {
        listing.json(
            new TreeMap<>(
                Map.of(
                    "databases", catalog.databases(), "restoredTables", catalog.restoredTables())));
        return;
      }
      listing.table(
          List.of(
              "databases.column.database",
              "databases.column.owner",
              "databases.column.size",
              "databases.column.logins"),
          catalog.databases().stream()
              .map(each ->
                  List.<Object>of(
                      each.name(), each.owner(), each.size(), catalog.describeLogins(each)))
              .toList(),
          2);
      catalog
          .restoredTables()
          .forEach(each ->
              listing.line(Message.of("cli.database.restored", each.name(), each.database())));
    }
  }

  @Command
  private static final class Add extends ChangeCommand {
    @Parameters(index = "1", paramLabel = "DATABASE", descriptionKey = "database-name")
    private String database = "";

    @Option(names = "--owner", paramLabel = "LOGIN", descriptionKey = "database-owner")
    private String owner = "";

    Add(Cli cli) {
      super(cli);
    }

    @Override
    Operation operation() {
      return new AddDatabase(database, owner, new PasswordPrompt(cli, options.dryRun()));
    }
  }

  @Command
  private static final class Dump extends ChangeCommand {
    @Parameters(index = "1", paramLabel = "DATABASE", descriptionKey = "database-name")
    private String database = "";

    @Parameters(index = "2", arity = "0..1", paramLabel = "FILE", descriptionKey = "dump-file")
    private Path file = Path.of("");

    Dump(Cli cli) {
      super(cli);
    }

    @Override
    Operation operation() {
      String name = DumpDatabase.fileName(database, LocalDateTime.now(cli.context().clock()));
      return new DumpDatabase(
          database, Files.isDirectory(file) ? file.resolve(name) : file, Optional.empty());
    }

    @Override
    boolean isLong() {
      return true;
    }
  }

  @Command
  private static final class Drop extends ChangeCommand {
    @Parameters(index = "1", paramLabel = "DATABASE", descriptionKey = "database-name")
    private String database = "";

    @Option(names = "--dump", paramLabel = "FILE", descriptionKey = "drop-dump")
    private Optional<Path> dump = Optional.empty();

    Drop(Cli cli) {
      super(cli);
    }

    @Override
    Operation operation() {
      return new DropDatabase(database, dump);
    }

    @Override
    boolean isLong() {
      return true;
    }
  }
}
