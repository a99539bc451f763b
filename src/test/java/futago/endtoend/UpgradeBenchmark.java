package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import futago.command.Shell;
import futago.operation.upgrade.UpgradeProgram;
import futago.platform.Platforms;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares what a client notices of a major upgrade, from PostgreSQL 15 to 18, with a bare
/// `pg_upgrade` of the same data and with switchovers. `-Dfutago.upgrade.megabytes=N` sets the
/// size.
@Tag("benchmark")
class UpgradeBenchmark {
  private static final int MEGABYTES = Integer.getInteger("futago.upgrade.megabytes", 400);
  private static final int ROUNDS = 3;
  private static final Pattern ESTIMATE = Pattern.compile("rehearsed\t(\\d+)");
  private static final String AS_POSTGRES = "cd /mnt/pgsql-data/bare && runuser -u postgres -- ";

  private static final String PREPARE_BARE =
      """
      install -d -o postgres /mnt/pgsql-data/bare && %ssh -ec '
        /usr/lib/postgresql/15/bin/pg_basebackup -c fast -D old
        /usr/lib/postgresql/15/bin/pg_ctl -s -D old -l log -o "-p 50000 -c listen_addresses=" start
        /usr/lib/postgresql/15/bin/pg_ctl -s -D old stop
        /usr/lib/postgresql/18/bin/initdb -E UTF8 --locale=C -k new' && sync
      """
          .formatted(AS_POSTGRES);

  private static final String BARE =
      AS_POSTGRES
          + "/usr/lib/postgresql/18/bin/pg_upgrade -b /usr/lib/postgresql/15/bin"
          + " -B /usr/lib/postgresql/18/bin -d old -D new";

  private final Map<String, Samples> seconds = new LinkedHashMap<>();
  private TwoHosts hosts;
  private Futago futago;
  private UpgradeProgram program;
  private ClientRun client;

  private interface Task {
    void run() throws Exception;
  }

  @Test
  void anUpgradeAndABarePgUpgrade(@TempDir Path directory) throws Exception {
    ClusterSpec spec = ExampleSpec.template(PlatformName.DEBIAN_COROSYNC);
    program = new UpgradeProgram(spec, Platforms.planned(PlatformName.DEBIAN_COROSYNC, spec));
    try (var both = new TwoHosts()) {
      hosts = both;
      futago = new Futago(hosts, spec);
      buildCluster();
      try (ClientRun writer =
          ClientRun.start(
              hosts.network()::inNetwork, directory, futago.address(), "app", "app", 50, 1)) {
        client = writer;
        for (int round = 0; round < ROUNDS; round++) {
          measureRound();
        }
      }
    }
    seconds.forEach((name, samples) -> System.out.println(name + ": " + samples + " s"));
  }

  private void buildCluster() throws Exception {
    futago.build();
    for (String host : hosts.on()) {
      hosts.host(host).sh(TwoHosts.script("second-version.sh"));
    }
    futago.awaitHealthy();
    futago.sql("CREATE ROLE app LOGIN PASSWORD 'app'");
    futago.sql("CREATE DATABASE app OWNER app");
    futago.sql("ALTER SYSTEM SET max_wal_size = '96MB'");
    futago.sql("SELECT pg_reload_conf()");
    String shop = Files.readString(LabMachines.RESOURCES.resolve("benchmark-shop.sql"));
    active()
        .sh(
            "cd /; printf %%s %s | runuser -u postgres -- psql -Xq -v ON_ERROR_STOP=1 -v megabytes=%d"
                .formatted(Shell.quote(shop), MEGABYTES));
    System.out.println(
        "database: " + futago.sql("SELECT pg_size_pretty(pg_database_size('shop'))"));
  }

  private void measureRound() throws Exception {
    active().sh("rm -f /mnt/pgsql-data/data/futago-collations");
    record("switchover", outage(futago::switchOver));
    active().sh("install -o postgres /dev/null /mnt/pgsql-data/data/futago-collations");
    record("switchover to other libraries", outage(futago::switchOver));

    active().sh(PREPARE_BARE);
    long start = System.nanoTime();
    active().sh(BARE);
    record("bare pg_upgrade", (System.nanoTime() - start) / 1e9);
    active().sh("rm -rf /mnt/pgsql-data/bare; sync");

    Matcher estimate = ESTIMATE.matcher(job("rehearse", "18"));
    assertThat(estimate.find()).isTrue();
    record("estimate", Double.parseDouble(estimate.group(1)));
    record("upgrade", outage(() -> job("upgrade", "18")));
    job("rollback", "15");
    assertThat(active().run(UpgradeProgram.call("delete_kept")).status()).isZero();
  }

  private void record(String name, double value) {
    System.out.printf("%s: %.1f s%n", name, value);
    seconds.computeIfAbsent(name, _ -> new Samples()).add(value);
  }

  private double outage(Task task) throws Exception {
    futago.awaitHealthy();
    awaitWrites();
    Instant start = Instant.now();
    task.run();
    awaitWrites();
    return client.outageSince(start).orElseThrow().toMillis() / 1000.0;
  }

  /// An outage counts once the client has written for two seconds again.
  private void awaitWrites() throws Exception {
    Instant later = Instant.now().plusSeconds(3);
    futago.awaitCondition("the client writes", () -> client.acknowledgedSince(later).size() > 50);
  }

  private String job(String mode, String version) throws Exception {
    KernelNode node = active();
    for (Run run : List.of(program.install(), UpgradeProgram.call("start", mode, version))) {
      assertThat(node.run(run).status()).isZero();
    }
    futago.awaitCondition(
        "the job has ended", () -> node.run(UpgradeProgram.call("poll")).status() == 0);
    KernelNode.Result outcome = node.run(UpgradeProgram.call("outcome"));
    assertThat(outcome.status()).as(outcome.output()).isZero();
    return outcome.output();
  }

  private KernelNode active() throws Exception {
    return hosts.host(futago.active());
  }
}
