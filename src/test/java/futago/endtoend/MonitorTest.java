package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The boundary between a server that must be replaced and one that must be left to work, with a
/// real Pacemaker and PostgreSQL.
@Tag("failover")
class MonitorTest {
  /// Longer than the monitor needs to declare a server hung.
  private static final Duration OBSERVED = Duration.ofSeconds(25);

  /// Monitors have taken more than a minute on a node with a third of a CPU core.
  private static final Duration STARVED = Duration.ofSeconds(80);

  private static TwoHosts hosts;
  private static Futago futago;

  private KernelNode active;
  private String server;

  @BeforeAll
  static void buildCluster() throws Exception {
    hosts = new TwoHosts();
    futago = new Futago(hosts);
    futago.build();
  }

  @AfterAll
  static void stopHosts() throws Exception {
    hosts.close();
  }

  @BeforeEach
  void clusterIsHealthy() throws Exception {
    futago.awaitHealthy();
    active = hosts.host(futago.active());
    server = futago.server();
  }

  /// A session that holds this lock blocks every new connection.
  private void blockConnections(String work) throws Exception {
    active.sh(
        """
        cd /; setsid -f runuser -u postgres -- psql -Xc \
          'BEGIN; LOCK pg_authid; SET statement_timeout = %d; %s' </dev/null >/dev/null 2>&1
        """
            .formatted(OBSERVED.toMillis(), work));
    futago.awaitCondition(
        "connections are blocked",
        () ->
            !active.sh("cd /; timeout 2 runuser -u postgres -- psql -l; echo $?").endsWith("0\n"));
  }

  @Test
  void aBusyServerIsNotKilled() throws Exception {
    blockConnections("DO $$ BEGIN LOOP END LOOP; END $$");

    futago.awaitCondition("the server answers", () -> futago.serves(futago.active()));

    assertThat(futago.server()).isEqualTo(server);
    assertThat(active.sh("crm_mon -1 -f")).doesNotContain("fail-count");
  }

  /// An overloaded node runs its monitors very slowly. Here, they do not run at all for a while.
  @Test
  void slowMonitorsRestartNothing() throws Exception {
    String monitors = "-f '/ocf/resource[.]d/.* monitor$'";
    Instant resumption = Instant.now().plus(STARVED);
    try {
      while (Instant.now().isBefore(resumption)) {
        active.sh(
            "timeout 5 sh -c \"while :; do pkill -STOP %s; sleep 0.05; done\" || :"
                .formatted(monitors));
      }
      assertThat(
              active.sh("ps -o stat= -p \"$(pgrep -f '/futago/pgsq[l] monitor$' | paste -sd,)\""))
          .as("the state of PostgreSQL's monitor")
          .contains("T");
    } finally {
      active.sh("pkill -CONT %s || :".formatted(monitors));
    }

    futago.awaitHealthy();

    assertThat(futago.server()).isEqualTo(server);
    assertThat(active.sh("crm_mon -1 -f")).doesNotContain("fail-count");
  }

  /// After a child has crashed, the postmaster replays the WAL by itself. The replay is made slow
  /// by giving it the lowest priority on a busy core.
  @Test
  void aServerInALongRecoveryIsNotKilled() throws Exception {
    futago.sql("ALTER SYSTEM SET max_wal_size = '1GB'");
    futago.sql("SELECT pg_reload_conf()");
    futago.sql("CREATE TABLE replayed AS SELECT generate_series(1, 3000000)");
    active.sh(
        """
        core=$(taskset -cp $$ | grep -o '[0-9]*$')
        setsid -f taskset -c "$core" timeout %d sh -c 'while :; do :; done' </dev/null >/dev/null 2>&1
        pkill -KILL -f '^postgres: walwriter'
        until startup=$(pgrep -f '^postgres: startup'); do :; done
        taskset -cp "$core" "$startup" && chrt --idle -p 0 "$startup"
        [ ! -e "/proc/$startup/autogroup" ] || echo 19 >"/proc/$startup/autogroup"
        """
            .formatted(OBSERVED.toSeconds()));
    Instant crashed = Instant.now();

    futago.awaitCondition("the server answers", () -> futago.serves(futago.active()));

    assertThat(Instant.now()).as("the recovery was long").isAfter(crashed.plusSeconds(20));
    assertThat(futago.server()).isEqualTo(server);
  }

  @Test
  void aFrozenPostmasterIsReplacedAlthoughASessionIsBusy() throws Exception {
    active.sh(
        """
        cd /; setsid -f runuser -u postgres -- psql -Xc 'DO $$ BEGIN LOOP END LOOP; END $$' </dev/null >/dev/null 2>&1
        until pgrep -f '^postgres: .* DO'; do sleep 0.1; done
        kill -STOP "$(head -n 1 %s/postmaster.pid)"
        """
            .formatted(futago.dataDirectory()));

    futago.awaitCondition("a new server runs", () -> futago.serves(futago.active()));

    assertThat(futago.server()).isNotEqualTo(server);
    assertThat(active.sh("pgrep -cf '^postgres: .* DO' || true").strip()).isEqualTo("0");
  }
}
