package futago.operation.drill;

import futago.local.Folders;
import futago.local.PrivateFiles;
import futago.text.MessageJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Stores drill results, one JSON object per line, in `CLUSTER/drills/results.jsonl` under Futago's
/// state directory, next to the cluster's run journals.
public final class DrillLog {
  private static final JsonMapper MAPPER =
      MessageJson.configure(JsonMapper.builder())
          // Logs from later versions can have more fields, and those from earlier versions fewer.
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .build();

  private final Path state;
  private final Path file;

  /// @param state Futago's state directory, such as `~/.local/state/futago`
  /// @param cluster the cluster's name
  public DrillLog(Path state, String cluster) {
    this.state = state;
    this.file = Folders.ofCluster(state, cluster).resolve("drills").resolve("results.jsonl");
  }

  /// Futago's state directory, which also has the drills' journals.
  public Path state() {
    return state;
  }

  /// The log file, which might not exist.
  public Path file() {
    return file;
  }

  /// Appends a result.
  ///
  /// @throws IOException if it cannot be written
  public void add(DrillResult result) throws IOException {
    PrivateFiles.createDirectories(file.getParent());
    Files.writeString(
        file,
        json(result) + "\n",
        StandardCharsets.UTF_8,
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  /// Returns all results, oldest first; empty if no drill has been run. Skips unreadable lines,
  /// which a crash can leave behind.
  ///
  /// @throws IOException if the file exists but cannot be read
  public List<DrillResult> read() throws IOException {
    if (!Files.exists(file)) {
      return List.of();
    }
    var results = new ArrayList<DrillResult>();
    String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    for (String line : text.lines().toList()) {
      try {
        results.add(MAPPER.readValue(line, DrillResult.class));
      } catch (JacksonException _) {
        // Skip a truncated line.
      }
    }
    return List.copyOf(results);
  }

  /// Serializes a result as one line of JSON. The drill is written as its enum name, and each
  /// message as its key and arguments.
  public static String json(DrillResult result) {
    return MAPPER.writeValueAsString(result);
  }

  /// Serializes a series as one line of JSON, under the key `series` to distinguish it from a
  /// single result.
  public static String json(DrillSeries series) {
    return MAPPER.writeValueAsString(Map.of("series", series));
  }
}
