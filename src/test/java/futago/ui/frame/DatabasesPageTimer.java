package futago.ui.frame;

import futago.remote.ssh.SshConnector;
import futago.remote.ssh.SshFiles;
import futago.spec.ClusterSpec;
import futago.spec.SpecReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/// Prints how long the Databases page takes from the click to its list, in fresh windows. It runs
/// in the cluster's network, and its argument is the cluster file.
public final class DatabasesPageTimer {
  private static final int RUNS = 3;

  private DatabasesPageTimer() {}

  public static void main(String[] arguments) throws Exception {
    ClusterSpec spec = SpecReader.read(Path.of(arguments[0]));
    var connector = new SshConnector(SshFiles.ofUser(System.getenv()));
    for (int run = 0; run < RUNS; run++) {
      WindowContext context =
          TestWindow.context(
              Files.createTempDirectory(Path.of("."), "window"), Map.of(), connector::connect);
      try (TestWindow window = TestWindow.open(context, 1280, 800)) {
        new Journey(window, context.home(), Duration.ofMinutes(1), Duration.ofMinutes(1))
            .openSaved(Path.of(arguments[0]).toAbsolutePath());
        long start = System.nanoTime();
        window.turnTo(ClusterPage.DATABASES);
        window.await(() -> window.exists("#database-list .catalog-row"));
        window.draw();
        System.out.println(
            "Databases page of %s: %d ms"
                .formatted(spec.name(), (System.nanoTime() - start) / 1_000_000));
      }
    }
    // Threads might still be polling the cluster.
    Runtime.getRuntime().halt(0);
  }
}
