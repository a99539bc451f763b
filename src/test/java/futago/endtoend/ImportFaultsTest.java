package futago.endtoend;

import static futago.endtoend.ImportHost.URI;
import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.remote.RemoteException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Disturbs a move in the middle of its rows. Either the data arrives whole, or the source works
/// again.
@Tag("import")
class ImportFaultsTest {
  private static final Duration DEADLINE = Duration.ofMinutes(2);
  private static final String JOB = "$(cat /run/futago-import/status/pid)";

  @TempDir private Path home;
  private ImportHost host;

  private interface Fault {
    void happen() throws Exception;
  }

  @BeforeEach
  void startServers() throws Exception {
    host = new ImportHost(home, "600m");
    host.startSource(
        "11",
        """
        CREATE ROLE clerk LOGIN PASSWORD 'old';
        CREATE DATABASE app OWNER clerk CONNECTION LIMIT 30;
        \\connect app
        CREATE TABLE without_key AS SELECT generate_series(1, 1000) AS n, 1234567::real AS weight;
        GRANT ALL ON without_key TO clerk;
        """
            + Files.readString(LabMachines.RESOURCES.resolve("gate.sql")));
  }

  @AfterEach
  void stopHost() throws IOException {
    host.close();
  }

  /// Lets the fault happen once, while the next import waits at the gate.
  private void duringTheLoad(Fault fault) throws Exception {
    host.sh("touch /run/gate");
    host.intercept(run -> {
      if (run.argv().contains("poll")) {
        host.intercept(_ -> {});
        LabCluster.await(
            "the load waits",
            DEADLINE,
            () ->
                !host.onCluster(
                        "postgres", "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'")
                    .isEmpty());
        fault.happen();
      }
    });
  }

  private void openTheGate() throws Exception {
    host.sh("rm -f /run/gate");
  }

  private static RemoteException lostConnection() {
    return TestCli.trouble("alice", RemoteException.Kind.CONNECTION_LOST);
  }

  private boolean sourceAcceptsWrites() throws Exception {
    return host.tryOnSource("app", "clerk", "UPDATE without_key SET n = n WHERE n = 1").status()
        == 0;
  }

  private void assertSourceIsAsBefore() throws Exception {
    assertThat(sourceAcceptsWrites()).isTrue();
    assertThat(host.onSource("app", "SELECT datconnlimit FROM pg_database WHERE datname = 'app'"))
        .isEqualTo("30");
  }

  private void assertTheSameCommandFinishes() throws Exception {
    openTheGate();
    host.imports(URI);
    assertThat(
            host.asClient(
                    "app",
                    "clerk",
                    "old",
                    "SELECT count(*), max(datconnlimit) FROM without_key, pg_database WHERE datname"
                        + " = 'app'")
                .output())
        .isEqualTo("1000|30\n");
    assertThat(sourceAcceptsWrites()).isFalse();
    assertThat(host.fingerprint()).doesNotContain("futago");
  }

  @Test
  void aLostConnectionLeavesTheJobRunning() throws Exception {
    duringTheLoad(() -> {
      throw lostConnection();
    });
    assertThat(host.importFrom(URI).out()).contains("still running");
    assertThat(host.importFrom(URI, "--as", "other", "--wait", "0").err())
        .contains("An import is running");
    host.intercept(run -> {
      if (run.argv().contains("poll")) {
        openTheGate();
      }
    });

    assertThat(host.imports(URI))
        .contains("Continuing the import", "public.without_key is equal. Rows: 1000");

    assertTheSameCommandFinishes();
  }

  @Test
  void aCancellationUndoesEverything() throws Exception {
    String before = host.fingerprint();
    duringTheLoad(() -> {
      throw new InterruptedException();
    });
    assertThat(host.importFrom(URI).status()).isEqualTo(130);
    boolean _ = Thread.interrupted();
    assertSourceIsAsBefore();

    duringTheLoad(() -> {
      throw lostConnection();
    });
    host.importFrom(URI);
    assertThat(sourceAcceptsWrites()).isFalse();
    assertThat(host.imports(URI, "--cancel", "--yes")).contains("accepts writes again");

    assertSourceIsAsBefore();
    assertThat(host.fingerprint()).isEqualTo(before);
  }

  @Test
  void aCrashOfTheClusterReopensTheSource() throws Exception {
    duringTheLoad(host::crash);

    assertThat(host.refuses(URI)).contains("accepts writes again");

    assertSourceIsAsBefore();
    assertTheSameCommandFinishes();
  }

  /// The job dies without a trace, and Futago cannot clean up either.
  private void killTheJobAndFutago() throws Exception {
    duringTheLoad(() -> {
      host.sh("pkill -KILL -s " + JOB);
      host.intercept(_ -> {
        throw lostConnection();
      });
    });
    assertThat(host.importFrom(URI).status()).isOne();
    host.intercept(_ -> {});
  }

  @Test
  void aSourceThatNeverComesBackDoesNotBlockOtherImports() throws Exception {
    String before = host.fingerprint();
    killTheJobAndFutago();
    host.sh(
        "runuser -u postgres -- %s/pg_ctl -s -D /srv/old/data stop -m immediate"
            .formatted(OldPostgresql.programs("11")));

    assertThat(host.refuses(URI, "--cancel", "--yes")).contains("--cancel with --writers-stopped");
    assertThat(host.imports(URI, "--cancel", "--yes", "--writers-stopped"))
        .contains("CONNECTION LIMIT 30");

    assertThat(host.fingerprint()).isEqualTo(before);
    assertThat(host.imports(URI, "--cancel", "--yes")).doesNotContain("turns its clients away");
  }

  @Test
  void aWriteToADatabaseThatIsLoadedAlreadyIsFound() throws Exception {
    host.onSource("postgres", "CREATE DATABASE accounts");
    host.onSource("accounts", "CREATE TABLE entries AS SELECT 1 AS n");
    duringTheLoad(() -> {
      host.onSource("accounts", "INSERT INTO entries VALUES (2)");
      openTheGate();
    });

    assertThat(host.refuses(URI, "--writers-stopped")).contains("table public.entries 2");
  }

  @Test
  void theRecordOnTheDataDiskLetsALaterRunReopenTheSource() throws Exception {
    killTheJobAndFutago();

    assertThat(sourceAcceptsWrites()).isFalse();
    assertThat(host.importFrom(URI, "--check").err()).contains("was interrupted");
    assertThat(host.importFrom("postgresql://elsewhere").err())
        .contains("import from " + ImportHost.SOURCE_ADDRESS);
    assertTheSameCommandFinishes();
  }

  @Test
  void theLoadStopsBeforeTheDiskIsFull() throws Exception {
    duringTheLoad(() ->
        host.sh(
            "fallocate -l $(($(stat -f -c '%a * %S' /mnt/pgsql-data) - (80 << 20)))"
                + " /mnt/pgsql-data/ballast"));

    assertThat(host.refuses(URI)).contains("stopped before it could fill");

    assertSourceIsAsBefore();
  }

  @Test
  void aFullSystemDiskStopsTheLoadToo() throws Exception {
    host.sh("mount -t tmpfs -o size=64m none /var/lib/futago-import");
    duringTheLoad(() -> host.sh("cat /dev/zero >/var/lib/futago-import/ballast || true"));

    assertThat(host.refuses(URI)).contains("before it could fill /var/lib/futago-import");

    assertSourceIsAsBefore();
  }

  @Test
  void aSourceThatRestartsIsReopenedWhenItIsBack() throws Exception {
    String control =
        "runuser -u postgres -- %s/pg_ctl -s -D /srv/old/data -l /srv/old/log"
            .formatted(OldPostgresql.programs("11"));
    duringTheLoad(() ->
        host.sh(
            "%1$s stop -m fast; setsid sh -c 'sleep 5; %1$s start' >/dev/null 2>&1 &"
                .formatted(control)));

    assertThat(host.refuses(URI)).contains("accepts writes again");

    assertSourceIsAsBefore();
  }

  @Test
  void theCopyOfAnInterruptedRehearsalIsDropped() throws Exception {
    host.onCluster("postgres", "CREATE DATABASE futago_import_1");

    host.imports(URI, "--cancel", "--yes");

    assertThat(host.fingerprint()).doesNotContain("futago");
  }

  /// Without its locks, a superuser could write to the source unnoticed.
  @Test
  void aLostLockFailsTheMove() throws Exception {
    duringTheLoad(() ->
        host.onSource(
            "postgres",
            "SELECT pg_terminate_backend(pid) FROM pg_locks WHERE mode = 'ShareLock' AND"
                + " locktype = 'relation'"));

    assertThat(host.refuses(URI)).contains("holds the snapshot of app has ended");

    assertSourceIsAsBefore();
  }

  @Test
  void aDatabaseThatGetsDataDuringTheLoadIsNotReplaced() throws Exception {
    duringTheLoad(() -> {
      host.onCluster("app", "CREATE TABLE early AS SELECT 'kept'");
      openTheGate();
    });

    assertThat(host.refuses(URI)).contains("no longer empty");

    assertThat(host.onCluster("app", "TABLE early")).isEqualTo("kept");
    assertSourceIsAsBefore();
  }

  /// Before PostgreSQL 12, the two weights have the same text.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UPDATE without_key SET weight = 1234568 WHERE n = 7 | table public.without_key 1000
          SELECT lo_create(1)                                 | large-objects 1
          REVOKE DELETE ON without_key FROM clerk             | DELETE to clerk
          """)
  void aChangeThatTheDumpHasMissedIsFound(String change, String difference) throws Exception {
    duringTheLoad(() -> {
      host.onSource("app", change);
      openTheGate();
    });

    assertThat(host.refuses(URI, "--writers-stopped"))
        .contains("differs from its source", difference);
  }
}
