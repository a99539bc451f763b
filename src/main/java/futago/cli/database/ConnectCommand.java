package futago.cli.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Catalog;
import futago.cluster.catalog.Login;
import futago.cluster.catalog.ServerCertificate;
import futago.cluster.client.ClientDriver;
import futago.cluster.client.ConnectionTarget;
import futago.command.Shell;
import futago.operation.database.Names;
import futago.text.Message;
import futago.text.TerminalText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `futago login connect`: prints the connection strings of a login, and saves the certificate.
@Command
public final class ConnectCommand extends ReadCommand {
  @Parameters(index = "1", paramLabel = "LOGIN", descriptionKey = "login-name")
  private String login = "";

  @Option(names = "--database", paramLabel = "NAME", descriptionKey = "connect-database")
  private Optional<String> database = Optional.empty();

  @Option(names = "--save-certificate", paramLabel = "FILE", descriptionKey = "save-certificate")
  private Optional<Path> certificateFile = Optional.empty();

  ConnectCommand(Cli cli) {
    super(cli);
  }

  /// Returns the connection strings, and how to get the certificate unless it has been saved.
  ///
  /// @param specFile the name of `cluster.json` as it was typed
  public static List<String> lines(
      Cli cli, ConnectionTarget target, String specFile, boolean isSaved) {
    String user = target.login().orElse("postgres");
    var lines = new ArrayList<>(List.of(cli.text("cli.connect.heading", user, target.database())));
    for (ClientDriver driver : ClientDriver.values()) {
      lines.add("  " + driver.title() + " (" + driver.programs() + "):");
      lines.add("    " + TerminalText.clean(driver.connection(target)));
    }
    target
        .certificate()
        .filter(_ -> !isSaved)
        .map(name ->
            Shell.quote(
                List.of("futago", "login", "connect", specFile, user, "--save-certificate", name)))
        .ifPresent(command -> lines.add(cli.text("cli.connect.certificate", command)));
    return lines;
  }

  @Override
  void print(ActiveServer server, Listing listing) throws Exception {
    Catalog catalog = Catalog.read(server);
    Login found = Names.login(catalog, login);
    Set<String> reachable = catalog.accessOf(found).keySet();
    String name =
        database.isPresent()
            ? Names.database(catalog, database.get()).name()
            : catalog.mainDatabaseOf(found).orElse(ActiveServer.MAINTENANCE);
    if (!reachable.contains(name)) {
      throw new CliFailure(
          ExitStatus.BAD_INPUT,
          "cli.connect.no-access",
          found.name(),
          name,
          catalog.describeAccess(found));
    }
    ConnectionTarget target = ConnectionTarget.of(server.spec()).as(found.name(), name);
    Optional<ServerCertificate> certificate = ServerCertificate.read(server);
    if (certificateFile.isPresent()) {
      save(
          certificate.orElseThrow(
              () -> new CliFailure(ExitStatus.FAILED, "databases.certificate.none")),
          listing);
    }
    if (certificate.isPresent()) {
      String path =
          certificateFile
              .map(each -> each.toAbsolutePath().toString())
              .orElse(ConnectionTarget.certificateName(server.spec()));
      target = target.verifying(certificate.get().host(target.host()), path);
    }
    lines(cli, target, file.typed(), certificateFile.isPresent()).forEach(cli::out);
    certificate.flatMap(ServerCertificate::authorityNotice).ifPresent(listing::line);
  }

  private void save(ServerCertificate certificate, Listing listing) throws CliFailure, IOException {
    Path path = certificateFile.orElseThrow();
    if (!Files.exists(path)) {
      Files.writeString(path, certificate.pem(), StandardOpenOption.CREATE_NEW);
    } else if (!Arrays.equals(Files.readAllBytes(path), certificate.pem().getBytes(UTF_8))) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "databases.file.exists", path.toString());
    }
    listing.line(Message.of("databases.certificate.saved", path.toAbsolutePath().toString()));
  }
}
