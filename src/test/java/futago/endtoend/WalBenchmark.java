package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Measures throughput, WAL volume and crash recovery time for each pair of `max_wal_size` and
/// `wal_compression`, in alternating runs. `-Dfutago.load.duration=PT10S` sets the length of a run.
@Tag("benchmark")
class WalBenchmark {
  private static final int RUNS = 3;
  private static final Duration LOAD =
      Duration.parse(System.getProperty("futago.load.duration", "PT10S"));

  private record Setting(String maxWalSize, String compression) {}

  /// The first is PostgreSQL's default.
  private static final List<Setting> SETTINGS =
      List.of(new Setting("1GB", "off"), new Setting("128MB", "off"), new Setting("128MB", "lz4"));

  private record Results(Samples transactions, Samples walKib, Samples recoverySeconds) {
    Results() {
      this(new Samples(), new Samples(), new Samples());
    }
  }

  private TwoHosts hosts;
  private Futago futago;
  private Pgbench pgbench;

  @BeforeEach
  void buildCluster() throws Exception {
    hosts = new TwoHosts();
    futago = new Futago(hosts);
    futago.build();
    futago.awaitHealthy();
    pgbench = new Pgbench(hosts, futago);
  }

  @AfterEach
  void stopHosts() throws Exception {
    hosts.close();
  }

  /// `pgbench` pads its rows with blanks.
  @Test
  void compressibleRows() throws Exception {
    pgbench.initialize();
    compare("pgbench", () -> pgbench.run(LOAD));
  }

  /// Each row has 512 bytes of hash output, like an encrypted or already compressed value.
  @Test
  void incompressibleRows(@TempDir Path directory) throws Exception {
    futago.sql(
        """
        CREATE FUNCTION noise() RETURNS bytea LANGUAGE sql AS
          $$ SELECT string_agg(sha512(random()::text::bytea), '') FROM generate_series(1, 8) $$;
        CREATE TABLE blobs AS SELECT id, noise() AS content FROM generate_series(1, 400000) AS id;
        ALTER TABLE blobs ADD PRIMARY KEY (id)
        """);
    Path script =
        Files.writeString(
            directory.resolve("update.sql"),
            "\\set id random(1, 400000)\nUPDATE blobs SET content = noise() WHERE id = :id;\n");
    compare("random bytes", () -> pgbench.run(LOAD, script));
  }

  private void compare(String workload, Callable<Double> load) throws Exception {
    Map<Setting, Results> results = new LinkedHashMap<>();
    for (int run = 0; run < RUNS; run++) {
      for (Setting setting : SETTINGS) {
        measure(setting, load, results.computeIfAbsent(setting, _ -> new Results()));
      }
    }
    log(
        "| Rows | Setting | Transactions/s | WAL per transaction (KiB) | Downtime after a crash (s)"
            + " |");
    results.forEach((setting, measured) ->
        log(
            "| %s | %s, %s | %s | %s | %s |"
                .formatted(
                    workload,
                    setting.maxWalSize(),
                    setting.compression(),
                    measured.transactions(),
                    measured.walKib(),
                    measured.recoverySeconds())));
  }

  private void measure(Setting setting, Callable<Double> load, Results results) throws Exception {
    futago.sql("ALTER SYSTEM SET max_wal_size = '%s'".formatted(setting.maxWalSize()));
    futago.sql("ALTER SYSTEM SET wal_compression = '%s'".formatted(setting.compression()));
    futago.sql("SELECT pg_reload_conf()");
    futago.sql("CHECKPOINT");
    String start = futago.sql("SELECT pg_current_wal_lsn()");

    double perSecond = load.call();

    double walBytes =
        Double.parseDouble(futago.sql("SELECT pg_current_wal_lsn() - '" + start + "'"));
    results.transactions().add(perSecond);
    results.walKib().add(walBytes / 1024 / (perSecond * LOAD.toSeconds()));
    results.recoverySeconds().add(downtimeAfterCrash().toMillis() / 1000.0);
    futago.awaitHealthy();
  }

  private Duration downtimeAfterCrash() throws Exception {
    String active = futago.active();
    Instant crash = Instant.now();
    hosts.host(active).sh("pkill -KILL -x postgres");
    while (!futago.serves(active)) {
      assertThat(Instant.now()).isBefore(crash.plus(Duration.ofMinutes(4)));
      TimeUnit.MILLISECONDS.sleep(50);
    }
    return Duration.between(crash, Instant.now());
  }
}
