package futago.simulator.host.postgresql;

import futago.simulator.host.Request;
import futago.simulator.machine.NotModelledException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Simulates the client programs: `psql` (with `-c` or a script on standard input), `pg_isready`
/// and `pg_dumpall`.
final class ClientPrograms {
  private static final int NO_CONNECTION = 2;
  private static final int SCRIPT_FAILED = 3;

  /// Matches `\password`, which reads the password twice from standard input and sends its hash.
  private static final Pattern PASSWORD = Pattern.compile("(?m)^\\\\password (\\w+)\n(.*)\n\\2\n");

  private ClientPrograms() {}

  /// Runs `psql`. Row output is modeled only for `-At`.
  static int psql(Request request) throws IOException, InterruptedException {
    if (!request.value('d', "postgres").matches("postgres|template1")
        || !request.value('v', "ON_ERROR_STOP=1").equals("ON_ERROR_STOP=1")) {
      return request.refuse();
    }
    boolean script = !request.has('c');
    int status = 0;
    try {
      Session session = Connection.of(request).login(request.value('U', request.call().user()));
      for (String statement : script ? script(request) : request.options().values('c')) {
        status = execute(request, session, statement) ? 0 : script ? SCRIPT_FAILED : 1;
        if (status != 0 && request.has('v')) {
          return status;
        }
      }
    } catch (PostgresException e) {
      return request.complain(NO_CONNECTION, "psql: error: %s", e.getMessage());
    }
    return script ? 0 : status;
  }

  private static List<String> script(Request request) throws IOException {
    String text = new String(request.call().in().readAllBytes(), StandardCharsets.UTF_8);
    String asStatements =
        PASSWORD
            .matcher(text)
            .replaceAll(it ->
                "ALTER ROLE %s PASSWORD '%s';\n"
                    .formatted(it.group(1), Store.kept(it.group(1), it.group(2))));
    return Stream.of(asStatements.split(";\\s*(\n|$)")).filter(each -> !each.isBlank()).toList();
  }

  private static boolean execute(Request request, Session session, String statement)
      throws PostgresException {
    try {
      Statements.Answer answer = session.execute(statement);
      if (!answer.notice().isEmpty()) {
        request.complain(0, "%s", answer.notice());
      }
      if (!answer.tag().isEmpty() && !request.has('q')) {
        request.say(answer.tag());
      } else if (answer.tag().isEmpty() && !(request.has('A') && request.has('t'))) {
        throw new NotModelledException();
      }
      answer.rows().forEach(row -> request.say(String.join("|", row)));
      return true;
    } catch (PostgresException e) {
      if (!e.isConnected()) {
        throw e;
      }
      request.complain(1, "%s", e.getMessage());
      return false;
    }
  }

  /// Runs `pg_isready`, which needs no password.
  static int isReady(Request request) throws InterruptedException {
    Connection connection = Connection.of(request);
    boolean ready;
    try {
      connection.reach();
      ready = true;
    } catch (PostgresException e) {
      ready = false;
    }
    request.say(
        "%s:%d - %s",
        connection.host(), connection.port(), ready ? "accepting connections" : "no response");
    return ready ? 0 : NO_CONNECTION;
  }

  /// Dumps the roles, databases and tables as SQL.
  static int dumpAll(Request request) throws IOException, InterruptedException {
    Store store;
    try {
      store = Connection.of(request).login(request.call().user()).server().store;
    } catch (PostgresException e) {
      return request.fail(1, "error: %s", e.getMessage());
    }
    request.say("--\n-- PostgreSQL database cluster dump\n--\n");
    store.roles().keySet().forEach(each -> request.say("CREATE ROLE %s;", each));
    store.databases().forEach(each -> request.say("CREATE DATABASE %s;", each));
    for (DatabaseTable table : store.tables()) {
      request.say("CREATE TABLE %s (%s);", table.name(), String.join(", ", table.columns()));
      request.say("COPY %s FROM stdin;", table.name());
      table.rows().forEach(row -> request.say(String.join("\t", row)));
      request.say("\\.");
    }
    return 0;
  }
}
