package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.remote.ssh.SshConnector;
import futago.remote.ssh.SshFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/// Times the Databases page in the real window, from a click to its result. It runs in the
/// cluster's network and home directory, and takes one order per line: `open`, or the name of a
/// database to dump.
public final class DatabasesPageTimer {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL = Duration.ofMillis(50);

  private DatabasesPageTimer() {}

  public static void main(String[] arguments) throws Exception {
    Path home = Path.of("").toAbsolutePath();
    var connector = new SshConnector(SshFiles.ofUser(System.getenv()));
    TestWindow window =
        TestWindow.open(TestWindow.context(home, Map.of(), connector::connect), 1280, 800);
    new Journey(window, home, TIMEOUT, TIMEOUT).openSaved(home.resolve("cluster.json"));
    await(
        window, () -> window.frame().cluster().flatMap(each -> each.model().status()).isPresent());
    IO.println("ready");
    for (String order = IO.readln(); order != null; order = IO.readln()) {
      long start = System.nanoTime();
      if (order.equals("open")) {
        open(window);
      } else {
        new DatabasesPage(window, TIMEOUT, _ -> {}).operate(order, "database-dump", "");
      }
      IO.println((System.nanoTime() - start) / 1_000_000);
    }
    // Threads might still be polling the cluster.
    Runtime.getRuntime().halt(0);
  }

  /// Waits for a list that is newer than the click.
  private static void open(TestWindow window) throws InterruptedException {
    var catalog =
        window.ask(() -> window.frame().cluster().orElseThrow().databases().catalog().value());
    var isRead = new AtomicBoolean();
    window.on(() -> catalog.subscribe(() -> isRead.set(catalog.get().isPresent())));
    window.turnTo(ClusterPage.DATABASES);
    await(window, isRead::get);
    window.draw();
  }

  private static void await(TestWindow window, BooleanSupplier condition)
      throws InterruptedException {
    Instant deadline = Instant.now().plus(TIMEOUT);
    while (!window.ask(condition::getAsBoolean)) {
      assertThat(Instant.now()).isBefore(deadline);
      Thread.sleep(POLL);
    }
  }
}
