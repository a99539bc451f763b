package futago.stage.postgresql;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// What `inspect.sh` has printed. Each line is a kind and its columns, separated by `|`:
///
/// - `state`: `running` or `stopped`; absent on a node without the data directory
/// - `change`: `unconfirmed` or `rolled-back`; `rules`: `unconfirmed` for `pg_hba.conf`
/// - `error`: file, line and message of something that prevents a start
/// - `wanted`, `configured`: a setting's name, and its value in the base unit as `cluster.json` and
///   as all files together have it
/// - `rejected`: a name, and why PostgreSQL does not accept the wanted value
/// - `live`: name, context, source and value in the running server; `shown` has it with a unit
/// - `origin`: name, line and file of each definition, of which the last one counts
/// - `pending`: the name of one of Futago's settings that waits for a restart
/// - `listens`: `no` if the virtual IP is not among the addresses
/// - `block`: the name of one of Futago's blocks, a line number and that line
/// - `superuser`: a login other than `postgres` that is a superuser, or a member of one
/// - `rule`: a [HostRule]; `certificate`: a line of `openssl x509`
record ServerReport(List<String> lines) {
  /// An error that prevents PostgreSQL from starting.
  record StartError(String file, String line, String message) {}

  /// A setting of the running server.
  record Live(String context, String source, String value) {
    boolean needsRestart() {
      return context.equals("postmaster");
    }

    /// A value set for the session's role or on the command line hides the value from the files.
    boolean comesFromFiles() {
      return source.equals("configuration file") || source.equals("default");
    }
  }

  static ServerReport parse(String answer) {
    return new ServerReport(answer.lines().toList());
  }

  /// The columns of all lines of a kind. Only the last one can contain a `|`.
  List<List<String>> rows(String kind, int columns) {
    return lines.stream()
        .filter(line -> line.startsWith(kind + "|"))
        .map(line -> List.of(line.substring(kind.length() + 1).split("\\|", columns)))
        .filter(row -> row.size() == columns)
        .toList();
  }

  private List<String> values(String kind) {
    return rows(kind, 1).stream().map(List::getFirst).toList();
  }

  private Optional<List<String>> last(String kind, String name, int columns) {
    return rows(kind + "|" + name, columns).reversed().stream().findFirst();
  }

  /// The `wanted`, `configured` or `shown` value of a setting.
  Optional<String> value(String kind, String name) {
    return last(kind, name, 1).map(List::getFirst);
  }

  boolean hasData() {
    return !values("state").isEmpty();
  }

  boolean hasUnfinishedChange() {
    return !values("change").isEmpty();
  }

  /// Returns whether a run was interrupted between editing the settings and reloading them.
  boolean hasUnloadedSettings() {
    return values("state").contains("running")
        && values("change").contains("unconfirmed")
        && pendingRestart().isEmpty();
  }

  boolean hasUnloadedRules() {
    return !values("rules").isEmpty();
  }

  boolean listensOnVirtualIp() {
    return values("listens").isEmpty();
  }

  Optional<StartError> firstError() {
    return rows("error", 3).stream()
        .map(row -> new StartError(row.get(0), row.get(1), row.get(2)))
        .findFirst();
  }

  /// Returns PostgreSQL's error message for a wanted value; empty if the value is accepted.
  String rejection(String name) {
    return String.join(". ", values("rejected|" + name)).replaceAll("\\.(\\.|$)", "$1");
  }

  Optional<Live> live(String name) {
    return last("live", name, 3).map(row -> new Live(row.get(0), row.get(1), row.get(2)));
  }

  /// Returns the line number and the file of a setting's effective definition.
  Optional<List<String>> origin(String name) {
    return last("origin", name, 2);
  }

  List<String> pendingRestart() {
    return values("pending");
  }

  /// Returns the lines of one of Futago's blocks, by line number.
  SortedMap<Integer, String> block(String name) {
    var block = new TreeMap<Integer, String>();
    rows("block|" + name, 2).forEach(row -> block.put(Integer.valueOf(row.get(0)), row.get(1)));
    return block;
  }

  String certificate() {
    return String.join("\n", values("certificate"));
  }
}
