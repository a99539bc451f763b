package futago.endtoend;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares a move, including its proof, with `pg_dump -Fd -j2` and `pg_restore -j2` of the same
/// data. `-Dfutago.import.megabytes=N` sets the size, and `-Dfutago.import.rounds=N` the
/// repetitions.
@Tag("benchmark")
class ImportBenchmark {
  private static final int MEGABYTES = Integer.getInteger("futago.import.megabytes", 2000);
  private static final int ROUNDS = Integer.getInteger("futago.import.rounds", 3);

  private static final String BY_HAND =
      """
      export PATH=/usr/lib/postgresql/15/bin:$PATH
      runuser -u postgres -- sh -ec 'pg_dump -h %s -Fd -j2 -f /srv/dump shop; createdb shop; pg_restore -j2 -d shop /srv/dump'
      """
          .formatted(ImportHost.SOURCE_ADDRESS);

  @Test
  void aMoveAndTheSameByHand(@TempDir Path home) throws Exception {
    var byHand = new Samples();
    var moved = new Samples();
    var ratios = new Samples();
    try (var host = new ImportHost(home, "unlimited")) {
      host.startSource(
          "15",
          "\\set megabytes "
              + MEGABYTES
              + "\n"
              + Files.readString(LabMachines.RESOURCES.resolve("benchmark-shop.sql")));
      System.out.println(
          "database: " + host.onSource("shop", "SELECT pg_size_pretty(pg_database_size('shop'))"));
      for (int round = 0; round < ROUNDS; round++) {
        double manual = seconds(host, () -> host.sh(BY_HAND));
        double futago = seconds(host, () -> host.imports(ImportHost.URI));
        System.out.printf("by hand %.1f s, import %.1f s%n", manual, futago);
        byHand.add(manual);
        moved.add(futago);
        ratios.add(100 * futago / manual);
      }
    }
    System.out.printf("by hand: %s s; import: %s s; ratio: %s %%%n", byHand, moved, ratios);
  }

  private static double seconds(ImportHost host, Callable<String> copy) throws Exception {
    host.sh("sync");
    long start = System.nanoTime();
    copy.call();
    double seconds = (System.nanoTime() - start) / 1e9;
    host.onCluster("postgres", "DROP DATABASE shop; CHECKPOINT");
    host.onSource("postgres", "ALTER DATABASE shop ALLOW_CONNECTIONS true");
    host.sh("rm -rf /srv/dump");
    return seconds;
  }
}
