package futago.operation.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.model.Finding;
import futago.cluster.sql.Sql;
import futago.command.Action;
import futago.command.Content;
import futago.command.Run;
import futago.command.Secret;
import futago.command.Shell;
import futago.command.Template;
import futago.command.WaitFor;
import futago.engine.OutputReader;
import futago.engine.Stage;
import futago.engine.StepFailure;
import futago.engine.Target;
import futago.stage.StepBuilder;
import futago.text.Message;
import futago.text.TerminalText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Builds steps that run SQL on the active node. Their statements appear in the preview and the
/// journal.
record SqlSteps(ActiveServer server) {
  private static final Duration SESSION_END = Duration.ofSeconds(20);

  /// A statement that waits for a lock makes the application's statements queue behind it.
  private static final String LOCK_TIMEOUT = "SET lock_timeout = '10s';\n";

  static Stage stage(StepBuilder... steps) {
    return new Stage("database", StepBuilder.inOrder(steps));
  }

  /// Starts a step whose errors are those of a PostgreSQL client program.
  static StepBuilder step(String id) {
    return StepBuilder.of(id).on(Target.ACT).readBy(new ClientOutput()).always();
  }

  /// Runs statements in order, and stops at the first error.
  Run each(String database, List<String> statements) {
    return script(
        database,
        LOCK_TIMEOUT + Sql.script(statements.stream()),
        statements,
        Message.of("databases.brief.superuser"));
  }

  Run inTransaction(String database, List<String> statements) {
    var all = new ArrayList<>(statements);
    all.addFirst("BEGIN");
    all.add("COMMIT");
    return each(database, all);
  }

  /// Runs a script, and shows its essential statements.
  Run script(String database, String script, List<String> shown, Message note) {
    return show(server.psql(database, new Content.Text(script)), database, shown, note)
        .within(Run.NO_DEADLINE);
  }

  /// Sets a password, and runs further statements in the same transaction.
  Run password(String login, Secret password, List<String> further) {
    Map<String, String> values =
        Map.of(
            "login", Sql.literal(login),
            "password", new String(password.reveal(), UTF_8),
            "statements", Sql.script(further.stream()));
    var script = Secret.of(Template.render("databases/password.sql", values));
    var shown = new ArrayList<>(further);
    shown.addFirst("ALTER ROLE %s PASSWORD '%s'".formatted(Sql.name(login), Secret.MASK));
    return show(
        server.psql(ActiveServer.MAINTENANCE, new Content.Confidential(script)),
        ActiveServer.MAINTENANCE,
        shown,
        Message.of("databases.brief.password"));
  }

  /// Gives a new login its password, and only then lets it log in.
  StepBuilder activation(String login, Secret password) {
    return step("database.password")
        .runs(password(login, password, List.of("ALTER ROLE " + Sql.name(login) + " LOGIN")));
  }

  /// Waits until `pg_stat_activity` has no row that meets the condition.
  WaitFor untilNoSession(String condition) {
    String query = "SELECT pid FROM pg_stat_activity WHERE " + condition;
    String check = "BEGIN IF EXISTS (%s) THEN RAISE 'still running'; END IF; END".formatted(query);
    Message what = Message.of("activity.wait.ended");
    Run probe =
        server.psql(ActiveServer.MAINTENANCE, new Content.Text("DO " + Sql.literal(check) + ";"));
    return WaitFor.until(
        what, show(probe, ActiveServer.MAINTENANCE, List.of(query), what), SESSION_END);
  }

  private static Run show(Run run, String database, List<String> statements, Message note) {
    Stream<String> sql = Sql.script(statements.stream()).lines().map(line -> "  " + line);
    return run.withBrief(
        note,
        Stream.concat(Stream.of("psql -d " + Shell.quote(database)), sql)
            .map(TerminalText::clean)
            .toArray(String[]::new));
  }

  /// Hides prompts and the counts that statements print, and puts PostgreSQL's error first.
  static class ClientOutput implements OutputReader {
    @Override
    public boolean hides(String line) {
      return line.matches("[\\d\\s]*|Enter (new password|it again).*");
    }

    @Override
    public StepFailure explain(StepFailure failure, Action action) {
      String reason = ActiveServer.reason(failure.error());
      if (failure.status().isEmpty() || reason.isEmpty()) {
        return failure;
      }
      Finding why = Finding.of(keyFor(reason), failure.node(), reason);
      return failure.explainedAs(why.what(), why.remedy());
    }

    private static String keyFor(String reason) {
      if (reason.contains("lock timeout") || reason.contains("LOCK TABLE")) {
        return "databases.failed.locked";
      }
      if (reason.contains("violates foreign key")) {
        return "databases.failed.foreign-key";
      }
      return reason.contains("violates") ? "databases.failed.constraint" : "databases.failed";
    }
  }
}
