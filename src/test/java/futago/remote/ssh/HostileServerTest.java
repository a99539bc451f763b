package futago.remote.ssh;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import futago.command.Run;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.text.Texts;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that a malicious server cannot consume unbounded memory or time.
@Timeout(180)
class HostileServerTest {
  private static final KeyPair HOST_KEY = TestKeys.ed25519();
  private static final KeyPair USER_KEY = TestKeys.ed25519();
  private static final long MIB = 1 << 20;

  @TempDir private Path home;

  /// Statistics about the lines that a listener received.
  private static final class Heard {
    private final AtomicLong characters = new AtomicLong();
    private final AtomicInteger longest = new AtomicInteger();

    private void line(String line) {
      characters.addAndGet(line.length());
      longest.accumulateAndGet(line.length(), Math::max);
    }
  }

  private TestServer server() {
    return new TestServer(HOST_KEY).accepting(USER_KEY.getPublic()).start();
  }

  private RemoteNode connect(TestServer server) throws Exception {
    var client = new TestClient(home).knowing(server, HOST_KEY);
    TestKeys.save(USER_KEY, client.usualKey(), null);
    return client.connect(server);
  }

  private static long used() {
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }

  /// Covers a single unterminated line, NUL bytes, random bytes and a flood of lines.
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "tr '\\0' x </dev/zero | head -c $1",
    "head -c $1 /dev/zero",
    "head -c $1 /dev/urandom",
    "yes | head -c $1",
    "yes | head -c $1 >&2"
  })
  void muchOutputTakesLittleMemory(String script) throws Exception {
    flood(script, 64 * MIB);
  }

  @Test
  @Tag("exhaustive")
  @Timeout(900)
  void gigabytesTakeNoMore() throws Exception {
    flood("tr '\\0' x </dev/zero | head -c $1", 3 * 1024 * MIB);
  }

  private void flood(String script, long bytes) throws Exception {
    try (TestServer server = server();
        RemoteNode node = connect(server)) {
      long before = used();
      var heard = new Heard();
      CommandResult result =
          node.run(
              Run.script(script, Long.toString(bytes)).within(Duration.ofMinutes(12)),
              (_, line) -> heard.line(line));

      assertThat(result.status()).isZero();
      assertThat(result.output().length() + result.error().length()).isLessThanOrEqualTo((int) MIB);
      assertThat(heard.longest.get()).isLessThanOrEqualTo(LineSplitter.MAX_CHUNK);
      assertThat(heard.characters.get()).isPositive();
      assertThat(used() - before).isLessThan(48 * MIB);
    }
  }

  /// A command is terminated at its deadline even if it keeps printing.
  @ParameterizedTest
  @CsvSource({
    "while :; do printf .; sleep 0.05; done",
    "while :; do printf '[sudo] password for root: '; read x || sleep 0.05; done",
    "yes",
    "cat /dev/urandom",
    "trap '' TERM HUP INT; while :; do echo no; sleep 0.05; done"
  })
  @Tag("medium")
  void theDeadlineIsKept(String script) throws Exception {
    try (TestServer server = server();
        RemoteNode node = connect(server)) {
      var failure =
          catchThrowableOfType(
              RemoteException.class,
              () -> node.run(Run.script(script).within(Duration.ofSeconds(1)), (_, _) -> {}));

      assertThat(failure.kind()).isEqualTo(RemoteException.Kind.DEADLINE_PASSED);
      assertThat(Texts.in(Locale.ENGLISH).format(failure.userMessage())).hasSizeLessThan(9000);
      assertThat(node.run(Run.asRoot("echo", "alive")).output()).isEqualTo("alive\n");
    }
  }

  /// Invalid SSH version banners. The server sends `first` once and then repeats `then` forever,
  /// pausing after each write. If `then` is empty, the connection stays open and idle.
  enum Greeting {
    NOTHING("", "", Duration.ofMinutes(10)),
    DRIP("", "S", Duration.ofMillis(20)),
    ENDLESS_LINE("", "x".repeat(65_536), Duration.ZERO),
    ENDLESS_LINES("", "\u001b[31mwelcome\r\n".repeat(4_000), Duration.ZERO),
    LARGE_PACKET("SSH-2.0-hostile\r\n", "\u007f".repeat(65_536), Duration.ZERO),
    HTTP("HTTP/1.1 400 \u001b[2J\r\n\r\n<html>", "", Duration.ofMinutes(10));

    private final String first;
    private final String then;
    private final Duration pause;

    Greeting(String first, String then, Duration pause) {
      this.first = first;
      this.then = then;
      this.pause = pause;
    }

    void say(OutputStream out) throws IOException, InterruptedException {
      out.write(first.getBytes(ISO_8859_1));
      while (true) {
        out.write(then.getBytes(ISO_8859_1));
        Thread.sleep(pause);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void aGreetingThatIsNoneEnds(Greeting greeting) throws Exception {
    List<Socket> open = new CopyOnWriteArrayList<>();
    try (var listening = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> serve(listening, greeting, open));
      long before = used();
      var client =
          new TestClient(home)
              .knowing(listening.getLocalPort(), HOST_KEY)
              .waitingForAGreeting(Duration.ofSeconds(1));

      var failure =
          catchThrowableOfType(
              RemoteException.class, () -> client.connect(listening.getLocalPort()));

      assertThat(Texts.in(Locale.ENGLISH).format(failure.userMessage()))
          .contains("alice")
          .hasSizeLessThan(1000)
          .doesNotContain("\u001b");
      assertThat(used() - before).isLessThan(32 * MIB);
    } finally {
      for (Socket socket : open) {
        socket.close();
      }
    }
  }

  private static void serve(ServerSocket listening, Greeting greeting, List<Socket> open) {
    while (true) {
      try {
        Socket socket = listening.accept();
        open.add(socket);
        Thread.startVirtualThread(() -> {
          try {
            greeting.say(socket.getOutputStream());
          } catch (IOException | InterruptedException clientGone) {
            return;
          }
        });
      } catch (IOException closed) {
        return;
      }
    }
  }
}
