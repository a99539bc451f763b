package futago.simulator.host.postgresql;

import futago.simulator.host.Request;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Answers queries about the configuration of a simulated PostgreSQL. It accepts every value
/// verbatim, applies all settings on reload, and does not validate `pg_hba.conf`.
final class Configuration {
  private static final Pattern SETTINGS =
      Pattern.compile("(?s)SELECT '(live|shown)', .* IN \\((.*)\\)");
  private static final Pattern WITHOUT_ROWS =
      Pattern.compile("(?s)SELECT '(origin|pending|superuser|rule|error)', .*");

  private Configuration() {}

  /// `postgres -C NAME`.
  static int show(Request request) {
    String directory = request.value('D', "");
    var values = new HashMap<String, String>();
    values.put("data_directory", directory);
    values.put("hba_file", directory + "/pg_hba.conf");
    values.put("listen_addresses", "localhost");
    values.put("port", "5432");
    if (!request.has('F')) {
      try {
        values.putAll(Access.read(request.files(), directory).settings());
      } catch (IllegalArgumentException e) {
        return request.complain(1, "LOG:  %s", e.getMessage());
      }
    }
    for (String setting : request.options().values('c')) {
      String[] parts = setting.split("=", 2);
      values.put(parts[0], parts[1]);
    }
    return request.say("%s", values.getOrDefault(request.value('C', ""), ""));
  }

  /// Answers a configuration query. Empty for any other statement.
  static Optional<Statements.Answer> answer(Server server, String statement) {
    if (statement.equals("SELECT 'end'")) {
      return Optional.of(Statements.Answer.value("end"));
    }
    if (statement.equals("SELECT pg_conf_load_time()")) {
      return Optional.of(Statements.Answer.value(server.reloads.get()));
    }
    if (statement.startsWith("SELECT 'value', ")) {
      String addresses = server.access().addresses();
      return Optional.of(rows(List.of(List.of("value", "listen_addresses", addresses))));
    }
    Matcher settings = SETTINGS.matcher(statement);
    if (settings.matches()) {
      return Optional.of(rows(settingRows(server, settings.group(1), settings.group(2))));
    }
    return WITHOUT_ROWS.matcher(statement).matches()
        ? Optional.of(rows(List.of()))
        : Optional.empty();
  }

  private static List<List<String>> settingRows(Server server, String kind, String names) {
    return new TreeMap<>(server.access().settings())
        .entrySet().stream()
            .filter(setting -> names.contains("'" + setting.getKey() + "'"))
            .map(setting ->
                kind.equals("shown")
                    ? List.of(kind, setting.getKey(), setting.getValue())
                    : List.of(
                        kind, setting.getKey(), "sighup", "configuration file", setting.getValue()))
            .toList();
  }

  private static Statements.Answer rows(List<List<String>> rows) {
    return new Statements.Answer("", rows, "");
  }
}
