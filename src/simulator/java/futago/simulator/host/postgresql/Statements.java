package futago.simulator.host.postgresql;

import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The SQL statements that a simulated PostgreSQL supports: only those that the steps, the probe
/// and the tests use.
///
/// @param store the cluster's contents
/// @param role the current role
/// @param now the current time, as text
/// @param version the server's major version
record Statements(Store store, String role, String now, String version) {
  /// The result of a statement.
  ///
  /// @param tag the command tag, such as `INSERT 0 1`; empty for a query
  /// @param rows the result rows
  /// @param notice the server's notice; empty for none
  record Answer(String tag, List<List<String>> rows, String notice) {
    static Answer done(String tag) {
      return new Answer(tag, List.of(), "");
    }

    /// The result of `DROP … IF EXISTS` for a missing object.
    static Answer skipped(String tag, String kind, String name) {
      String notice = "NOTICE:  %s \"%s\" does not exist, skipping".formatted(kind, name);
      return new Answer(tag, List.of(), notice);
    }

    static Answer value(Object value) {
      return new Answer("", List.of(List.of(value.toString())), "");
    }
  }

  private interface Deed {
    Answer done(Statements asked, Matcher words) throws PostgresException, FileSystemException;
  }

  private static final Map<Pattern, Deed> KNOWN = new LinkedHashMap<>();

  /// @param form a regular expression, which can contain the placeholders `<name>` and `<table>`
  private static void know(String form, Deed deed) {
    String pattern = form.replace("<table>", "(?:public\\.)?<name>").replace("<name>", "(\\w+)");
    KNOWN.put(Pattern.compile(pattern, Pattern.CASE_INSENSITIVE), deed);
  }

  static {
    know("CHECKPOINT", (_, _) -> Answer.done("CHECKPOINT"));
    know("SELECT now\\(\\)", (asked, _) -> Answer.value(asked.now()));
    know(
        "SELECT version\\(\\)",
        (asked, _) -> Answer.value("PostgreSQL " + asked.version() + " (simulated)"));
    know("SELECT CASE WHEN pg_is_in_recovery.* ELSE 'ok' END", (_, _) -> Answer.value("ok"));
    know("BEGIN|COMMIT", (_, words) -> Answer.done(words.group()));
    know(
        "CREATE DATABASE <name>(?: OWNER <name>)?"
            + "(?: TEMPLATE template0(?: (?:ENCODING|LOCALE|LOCALE_PROVIDER|ICU_LOCALE) \\S+)+)?",
        Statements::createDatabase);
    know("CREATE ROLE <name> LOGIN(?: PASSWORD '([^']*)')?", Statements::createRole);
    know("ALTER ROLE <name> PASSWORD '(\\w+)'", Statements::changePassword);
    know(
        "SELECT 'owner' FROM pg_roles WHERE rolname = '(\\w+)'"
            + " UNION ALL SELECT 'database' FROM pg_database WHERE datname = '(\\w+)'",
        Statements::lookFor);
    know("ALTER DATABASE <name> OWNER TO <name>", (_, _) -> Answer.done("ALTER DATABASE"));
    know("DROP ROLE IF EXISTS <name>", Statements::dropRole);
    know(
        "DO \\$\\$BEGIN DROP OWNED BY <name>; DROP ROLE \\1;"
            + " EXCEPTION WHEN undefined_object THEN END\\$\\$",
        (asked, words) -> {
          asked.dropRole(words);
          return Answer.done("DO");
        });
    know("GRANT CONNECT ON DATABASE postgres TO <name>", (_, _) -> Answer.done("GRANT"));
    know("CREATE TABLE (IF NOT EXISTS )?<table> \\((.+)\\)", TableStatements::create);
    know("DROP TABLE IF EXISTS <table>", TableStatements::drop);
    know("GRANT SELECT, INSERT ON <table> TO <name>", TableStatements::grant);
    know(
        "INSERT INTO <table>(?: \\(([\\w, ]+)\\))? VALUES \\(([^()]*)\\)", TableStatements::insert);
    know("SELECT count\\(\\*\\) FROM <table>", TableStatements::count);
    know("SELECT 1 / count\\(\\*\\) AS \\w+ FROM <table>", TableStatements::divideByCount);
    know(
        "SELECT (\\w+(?:, \\w+)*) FROM <table>(?: WHERE <name> = (\\d+))?(?: ORDER BY <name>)?",
        TableStatements::select);
    know("SELECT .* AS used FROM pg_database WHERE .*", Statements::listUsedDatabases);
  }

  private static String plain(String statement) {
    return statement.strip().replaceFirst(";$", "").replaceAll("\\s+", " ");
  }

  /// Executes a statement.
  ///
  /// @throws PostgresException if the statement fails or is not modeled
  Answer answer(String statement) throws PostgresException, FileSystemException {
    for (Map.Entry<Pattern, Deed> each : KNOWN.entrySet()) {
      Matcher words = each.getKey().matcher(plain(statement));
      if (words.matches()) {
        return each.getValue().done(this, words);
      }
    }
    throw PostgresException.error("not modelled by this simulated node: %s", statement);
  }

  private Answer createDatabase(Matcher words) throws FileSystemException {
    List<String> databases = new ArrayList<>(store.databases());
    databases.add(words.group(1));
    store.databases(databases);
    return Answer.done("CREATE DATABASE");
  }

  private Answer createRole(Matcher words) throws PostgresException, FileSystemException {
    String name = words.group(1);
    Map<String, String> roles = store.roles();
    if (roles.putIfAbsent(name, Store.kept(name, Objects.requireNonNullElse(words.group(2), "")))
        != null) {
      throw PostgresException.error("role \"%s\" already exists", name);
    }
    store.roles(roles);
    return Answer.done("CREATE ROLE");
  }

  private Answer changePassword(Matcher words) throws FileSystemException {
    Map<String, String> roles = store.roles();
    roles.replace(words.group(1), words.group(2));
    store.roles(roles);
    return Answer.done("ALTER ROLE");
  }

  private Answer lookFor(Matcher words) {
    List<List<String>> found = new ArrayList<>();
    if (store.roles().containsKey(words.group(1))) {
      found.add(List.of("owner"));
    }
    if (store.databases().contains(words.group(2))) {
      found.add(List.of("database"));
    }
    return new Answer("", found, "");
  }

  private Answer dropRole(Matcher words) throws PostgresException, FileSystemException {
    String name = words.group(1);
    Map<String, String> roles = store.roles();
    if (roles.remove(name) == null) {
      return Answer.skipped("DROP ROLE", "role", name);
    }
    if (store.tables().stream().anyMatch(table -> table.users().contains(name))) {
      throw PostgresException.error(
          "role \"%s\" cannot be dropped because some objects depend on it", name);
    }
    store.roles(roles);
    return Answer.done("DROP ROLE");
  }

  private Answer listUsedDatabases(Matcher words) throws FileSystemException {
    List<String> used = new ArrayList<>(store.databases());
    used.removeAll(ClusterFiles.DATABASES);
    if (store.roles().size() > 1 || !store.tables().isEmpty()) {
      used.add("postgres");
    }
    return Answer.value(String.join(", ", used) + ".");
  }
}
