package futago.cluster.sql;

import futago.command.Template;
import futago.remote.RemoteException;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The answer to one of the queries in `installer-resources`: JSON objects, each with a `kind`.
public final class Rows {
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .disable(
              DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .build();

  private final List<JsonNode> rows;

  private Rows(List<JsonNode> rows) {
    this.rows = rows;
  }

  /// Runs a query.
  ///
  /// @param name the file's path, without `.sql`
  /// @param values the values of its placeholders
  public static Rows query(SqlSession session, String database, String name, Map<String, ?> values)
      throws QueryException, RemoteException, InterruptedException {
    return of(session.query(database, Template.render(name + ".sql", values)));
  }

  /// Parses one object per line.
  public static Rows of(List<String> lines) throws QueryException {
    try {
      return new Rows(lines.stream().map(MAPPER::readTree).toList());
    } catch (JacksonException _) {
      // The exception would quote the answer, which can contain password hashes.
      throw new QueryException("the answer is not valid JSON");
    }
  }

  public <T> List<T> all(String kind, Class<T> type) {
    return rows.stream()
        .filter(row -> row.path("kind").asString("").equals(kind))
        .map(row -> MAPPER.treeToValue(row, type))
        .toList();
  }

  public <T> T single(String kind, Class<T> type) throws QueryException {
    return all(kind, type).stream()
        .findFirst()
        .orElseThrow(() -> new QueryException("the answer is incomplete"));
  }

  /// Returns one field of all rows of a kind.
  public List<String> texts(String kind, String field) {
    return all(kind, JsonNode.class).stream().map(row -> row.path(field).asString()).toList();
  }
}
