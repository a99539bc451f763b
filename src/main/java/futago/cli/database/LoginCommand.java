package futago.cli.database;

import futago.cli.context.Cli;
import futago.cli.context.ParentCommand;
import futago.cluster.catalog.Access;
import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Catalog;
import futago.operation.Operation;
import futago.operation.database.AddLogin;
import futago.operation.database.ChangePassword;
import futago.operation.database.DropLogin;
import futago.operation.database.NewPassword;
import futago.operation.database.SwitchLogin;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `futago login`: lists, adds and changes logins.
public final class LoginCommand {
  private LoginCommand() {}

  /// Builds the command with its subcommands.
  public static CommandLine with(Cli cli) {
    return new CommandLine(new ParentCommand())
        .addSubcommand("list", new ListAll(cli))
        .addSubcommand("add", new Add(cli))
        .addSubcommand("connect", new ConnectCommand(cli))
        .addSubcommand("password", new ForLogin(cli, ChangePassword::new))
        .addSubcommand("disable", new ForLogin(cli, (login, _) -> new SwitchLogin(login, false)))
        .addSubcommand("enable", new ForLogin(cli, (login, _) -> new SwitchLogin(login, true)))
        .addSubcommand("drop", new ForLogin(cli, (login, _) -> new DropLogin(login)));
  }

  /// A login in the JSON output.
  private record Entry(
      String name,
      boolean isEnabled,
      boolean isSuperuser,
      boolean isExpired,
      int sessions,
      Map<String, Access> access) {}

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
            catalog.logins().stream()
                .map(each ->
                    new Entry(
                        each.name(),
                        each.isEnabled(),
                        each.isSuperuser(),
                        each.isExpired(),
                        each.sessions(),
                        catalog.accessOf(each)))
                .toList());
        return;
      }
      listing.table(
          List.of("databases.column.login", "databases.column.state", "databases.column.access"),
          catalog.logins().stream()
              .map(each -> List.<Object>of(each.name(), each.state(), catalog.describeAccess(each)))
              .toList());
    }
  }

  @Command
  private static final class Add extends ChangeCommand {
    @Parameters(index = "1", paramLabel = "LOGIN", descriptionKey = "login-name")
    private String login = "";

    @Option(
        names = "--database",
        paramLabel = "NAME",
        descriptionKey = "login-database",
        required = true)
    private String database = "";

    @Option(names = "--read-only", descriptionKey = "login-read-only")
    private boolean readOnly;

    Add(Cli cli) {
      super(cli);
    }

    @Override
    Operation operation() {
      return new AddLogin(login, database, readOnly, new PasswordPrompt(cli, options.dryRun()));
    }
  }

  /// A subcommand whose only argument is a login.
  @Command
  private static final class ForLogin extends ChangeCommand {
    private final BiFunction<String, NewPassword, Operation> create;

    @Parameters(index = "1", paramLabel = "LOGIN", descriptionKey = "login-name")
    private String login = "";

    ForLogin(Cli cli, BiFunction<String, NewPassword, Operation> create) {
      super(cli);
      this.create = create;
    }

    @Override
    Operation operation() {
      return create.apply(login, new PasswordPrompt(cli, options.dryRun()));
    }
  }
}
