package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Runs `futago` in the lab on a pseudo-terminal from script(1), with no secrets in its
/// environment.
final class LabTerminal implements AutoCloseable {
  /// Futago can build a whole cluster between two prompts, which takes over 20 minutes on a busy
  /// machine.
  private static final Duration DEADLINE = Duration.ofMinutes(60);

  private final Path screen = Path.of("target/lab/terminal.log");
  private final Process process;
  private int read;

  LabTerminal(LabCluster cluster, String... words) throws IOException {
    List<String> futago =
        Stream.concat(Stream.of("target/futago/bin/futago"), Stream.of(words)).toList();
    var builder =
        new ProcessBuilder(
            cluster
                .lab()
                .insideCommand(List.of("script", "-qefc", Shell.quote(futago), "/dev/null")));
    builder.environment().put("FUTAGO_KNOWN_HOSTS", cluster.lab().files().knownHosts().toString());
    builder
        .environment()
        .put("XDG_STATE_HOME", Path.of("target/lab/state").toAbsolutePath().toString());
    builder.environment().put("TERM", "dumb");
    process = builder.redirectErrorStream(true).redirectOutput(screen.toFile()).start();
  }

  /// Waits for a prompt and types a line.
  void answerPrompt(String question, String line) throws Exception {
    LabCluster.await(
        "it asks: " + question,
        DEADLINE,
        () -> !process.isAlive() || shown().indexOf(question, read) >= 0);
    assertThat(shown().substring(read)).contains(question);
    read = shown().length();
    process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
    process.getOutputStream().flush();
  }

  /// Waits for a successful exit and returns all terminal output.
  String succeeds() throws Exception {
    assertThat(process.waitFor(DEADLINE)).isTrue();
    assertThat(process.exitValue()).as(shown()).isZero();
    return shown();
  }

  private String shown() throws IOException {
    return new String(Files.readAllBytes(screen), StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroy);
    process.destroy();
  }
}
