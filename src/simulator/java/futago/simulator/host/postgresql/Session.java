package futago.simulator.host.postgresql;

import java.nio.file.FileSystemException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/// A role's session on a server. Each statement is its own transaction.
record Session(Server server, String role) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSSSSSx").withZone(ZoneOffset.UTC);

  /// Logs in to the database `postgres`.
  ///
  /// @param from the client address; empty for the Unix socket
  /// @param systemUser the client's OS user, for peer authentication
  /// @throws PostgresException if authentication fails
  static Session open(
      Server server, Optional<String> from, String systemUser, String role, String password)
      throws PostgresException {
    String method = server.access().method(from, role).orElse("");
    String kept = server.store.roles().get(role);
    boolean welcome =
        switch (method) {
          case "" ->
              throw PostgresException.noConnection(
                  "FATAL:  no pg_hba.conf entry for host \"%s\", user \"%s\", database"
                      + " \"postgres\"",
                  from.orElse("[local]"), role);
          case "trust" -> kept != null;
          case "peer" -> kept != null && systemUser.equals(role);
          case "reject" -> false;
          default -> !password.isEmpty() && Store.kept(role, password).equals(kept);
        };
    if (!welcome) {
      throw PostgresException.noConnection(
          "FATAL:  %s authentication failed for user \"%s\"",
          method.equals("peer") ? "Peer" : "password", role);
    }
    return new Session(server, role);
  }

  /// Executes a statement. A statement that is not modeled is rejected and recorded.
  ///
  /// @throws PostgresException if the server rejects the statement or is no longer running
  Statements.Answer execute(String statement) throws PostgresException {
    synchronized (server) {
      server.check();
      if (!statement.matches("(?s)\\s*(SELECT|INSERT) .*") && !role.equals(Server.SUPERUSER)) {
        throw PostgresException.error("permission denied");
      }
      Optional<Statements.Answer> configuration = Configuration.answer(server, statement);
      if (configuration.isPresent()) {
        return configuration.get();
      }
      try {
        String now = TIME.format(server.cluster.machine().clock().instant());
        return new Statements(server.store, role, now, server.cluster.version().major())
            .answer(statement);
      } catch (FileSystemException e) {
        server.panic();
        throw PostgresException.noConnection(
            "PANIC:  could not write to file \"%s\": %s", e.getFile(), e.getMessage());
      } catch (PostgresException e) {
        if (e.getMessage().contains("not modelled")) {
          server.cluster.machine().noteUnknown("postgres: " + statement);
        }
        throw e;
      }
    }
  }
}
