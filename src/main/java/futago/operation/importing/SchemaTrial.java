package futago.operation.importing;

import futago.cluster.sql.Sql;
import futago.engine.Guard;
import futago.operation.Proposal;
import futago.operation.importing.catalog.CatalogReader;
import futago.platform.program.NodeResult;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.spec.SystemLocale;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Loads the schemas of a server into a sandbox on the active node; see `trial.sh`. This finds the
/// errors of a move before any writer is stopped.
final class SchemaTrial {
  /// A proposal is made again after its confirmation, and the trial need not be.
  private List<String> passed = List.of();

  /// Adds the errors to the findings, or a warning that says why the trial was not possible.
  void runIfPossible(
      Transfer transfer, SourceAccess access, Destination destination, ImportFindings findings)
      throws RemoteException, InterruptedException {
    if (transfer.missingExtensions().isEmpty()) {
      run(transfer, access, destination, findings);
    } else {
      findings.warning(
          "import.warning.untried",
          Message.of("import.untried.extensions", String.join(", ", transfer.missingExtensions())));
    }
  }

  private void run(
      Transfer transfer, SourceAccess access, Destination destination, ImportFindings findings)
      throws RemoteException, InterruptedException {
    if (hasPassed(transfer)) {
      return;
    }
    Destination.Server server = destination.server();
    Stream<String> existingRoles =
        server.roles().stream()
            .filter(role -> !role.matches("postgres|pg_.*"))
            .map(role -> "CREATE ROLE " + Sql.name(role));
    JobVariables job =
        transfer
            .schemas(access, destination, existingRoles)
            .list("locales", transfer.locales().stream().map(SystemLocale::recipe).toList())
            .set("libraries", server.settings().getOrDefault(CatalogReader.LIBRARIES, ""));
    CommandResult answer =
        destination
            .cluster()
            .nodes()
            .get(destination.active().name())
            .run(destination.program().trySchemas(job));
    List<NodeResult> results = NodeResult.parse(answer.output());
    Object cause = answer.error().strip();
    for (NodeResult result : results) {
      switch (result.code()) {
        case "schema-error" ->
            findings.obstacle(
                "import.obstacle.schema", result.value(0), result.value(1), result.value(2));
        case "rebound" ->
            findings.obstacle("import.obstacle.rebound", result.value(0), result.value(1));
        case "failed" -> cause = ImportOutput.failure(result).what();
        default -> {}
      }
    }
    if (results.stream().noneMatch(result -> result.code().equals("tried"))) {
      findings.warning("import.warning.untried", cause);
    } else if (results.size() == 1) {
      passed = transfer.names();
    }
  }

  boolean hasPassed(Transfer transfer) {
    return passed.equals(transfer.names());
  }

  /// Returns a guard that runs a trial that had to wait for the extensions and locales.
  Guard later(Transfer transfer, SourceAccess access, Destination destination) {
    return new Guard() {
      @Override
      public Optional<Guard.Obstacle> evaluate() throws InterruptedException {
        var findings = new ImportFindings(transfer.request().mode());
        try {
          run(transfer, access, destination, findings);
        } catch (RemoteException e) {
          findings.add(ImportFindings.Severity.OBSTACLE, e.userMessage());
        }
        return findings.verdict(access.label()) instanceof Proposal.Refused refused
            ? Optional.of(new Guard.Obstacle(refused.why().what(), refused.why().remedy(), false))
            : Optional.empty();
      }

      @Override
      public Duration timeout() {
        return Duration.ZERO;
      }
    };
  }
}
