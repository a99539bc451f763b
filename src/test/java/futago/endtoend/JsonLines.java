package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A program that prints one JSON object per line, and when each line arrived.
final class JsonLines implements AutoCloseable {
  private final Process process;
  private final List<Line> lines = new CopyOnWriteArrayList<>();

  record Line(Instant time, JsonNode json) {}

  /// @param keep picks the part of each object that is kept
  JsonLines(ProcessBuilder program, UnaryOperator<JsonNode> keep) throws IOException {
    process = program.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    Thread.ofPlatform()
        .daemon()
        .start(() ->
            process
                .inputReader(StandardCharsets.UTF_8)
                .lines()
                .forEach(line ->
                    lines.add(
                        new Line(Instant.now(), keep.apply(JsonMapper.shared().readTree(line))))));
  }

  List<Line> since(Instant moment) {
    assertThat(process.isAlive()).as("the observer is running").isTrue();
    return lines.stream().filter(line -> !line.time().isBefore(moment)).toList();
  }

  @Override
  public void close() {
    process.toHandle().destroy();
  }
}
