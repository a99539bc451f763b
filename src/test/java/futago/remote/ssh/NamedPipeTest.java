package futago.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which errors are retried when opening a named pipe. `WindowsTrial` tests a real pipe.
class NamedPipeTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final IOException busy = new FileSystemException("agent", null, "パイプがビジーです");

  @Test
  void aBusyPipeIsTriedUntilTheDeadline() throws IOException {
    assertThat(openAfter(LONG, busy, busy)).isEqualTo("open");
    assertThatThrownBy(() -> openAfter(Duration.ZERO, busy)).isSameAs(busy);
  }

  @Test
  void nobodyWaitsForOneThatIsMissingOrForbidden() {
    for (var refusal :
        List.of(new NoSuchFileException("agent"), new AccessDeniedException("agent"))) {
      assertThatThrownBy(() -> openAfter(LONG, refusal)).isSameAs(refusal);
    }
  }

  private static String openAfter(Duration timeout, IOException... refusals) throws IOException {
    var left = new ArrayDeque<>(List.of(refusals));
    return NamedPipe.whenFree(
        () -> {
          if (left.isEmpty()) {
            return "open";
          }
          throw left.remove();
        },
        timeout);
  }
}
