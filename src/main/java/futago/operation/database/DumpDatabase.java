package futago.operation.database;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Catalog;
import futago.cluster.catalog.Database;
import futago.cluster.health.StorageMessages;
import futago.cluster.sql.QueryException;
import futago.command.Run;
import futago.command.Shell;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.platform.Superuser;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.stage.StepBuilder;
import futago.text.Message;
import futago.text.TerminalText;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Dumps a database into a new file on the control machine, in the custom format of `pg_dump`. It
/// changes nothing in the cluster, so it needs neither the status nor the locks.
///
/// @param activeNode empty if it is not known yet
public record DumpDatabase(String database, Path file, Optional<String> activeNode)
    implements Operation {
  @Override
  public String name() {
    return "database dump";
  }

  /// Returns the file name to suggest, which every file system accepts.
  public static String fileName(String database, LocalDateTime now) {
    return database.replaceAll("[^\\p{L}\\p{N}_-]", "_")
        + DateTimeFormatter.ofPattern("-uuuuMMdd-HHmmss'.dump'").format(now);
  }

  @Override
  public Proposal propose(ClusterContext cluster)
      throws PlanningException, RemoteException, InterruptedException {
    try {
      ActiveServer server = ActiveServer.find(cluster.spec(), cluster.nodes(), activeNode);
      Database found = Names.database(Catalog.read(server, _ -> false), database);
      return ready(cluster.spec(), cluster.node(server.node().name()), found);
    } catch (QueryException e) {
      return Proposal.refused("databases.unreadable", e.getMessage());
    }
  }

  private Proposal ready(ClusterSpec spec, NodeSpec active, Database found)
      throws PlanningException {
    Path target = file.toAbsolutePath();
    Stage stage = SqlSteps.stage(step(spec, found, target));
    return Proposal.ready(
            new Plan(spec, active, List.of(stage), List.of(active)),
            List.of(Message.of("databases.dump", found.name(), found.size(), target.toString())))
        .withoutConsent()
        .withoutLocks()
        .concluding(() ->
            List.of(
                Message.of(
                    "databases.dumped",
                    target.toString(),
                    StorageMessages.size(target.toFile().length())),
                Message.of("databases.dumped.use", spec.postgresql().version())));
  }

  /// The dump keeps the database's encoding, because a conversion can reject or change characters.
  static StepBuilder step(ClusterSpec spec, Database database, Path file) throws PlanningException {
    Names.requireNone(Stream.of(problem(file)));
    List<String> dump =
        List.of(
            "pg_dump",
            "--format=custom",
            "--lock-wait-timeout=60s",
            "--encoding=" + database.encoding());
    var command = new ArrayList<>(dump);
    command.add(ActiveServer.uri(database.name()));
    String shown =
        "%s %s >%s"
            .formatted(
                Shell.quote(dump), Shell.quote(database.name()), Shell.quote(file.toString()));
    return SqlSteps.step("database.dump")
        .runs(
            Superuser.client(spec, command)
                .writingTo(file)
                .within(Run.NO_DEADLINE)
                .withBrief(Message.of("databases.brief.dump"), TerminalText.clean(shown)));
  }

  private static Optional<Message> problem(Path file) {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      return Optional.of(Message.of("databases.file.exists", file.toString()));
    }
    return Optional.of(file.getParent())
        .filter(directory -> !Files.isDirectory(directory) || !Files.isWritable(directory))
        .map(directory -> Message.of("databases.file.directory", directory.toString()));
  }
}
