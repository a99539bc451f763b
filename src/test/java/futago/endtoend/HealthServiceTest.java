package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.CapturedCluster;
import futago.cluster.reading.Example;
import futago.command.Shell;
import futago.command.WriteFile;
import futago.platform.program.HealthProgram;
import futago.spec.ClusterSpec;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import futago.stage.pacemaker.HealthFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `futago-health` against a real PostgreSQL in namespaces, with shortened intervals. Needs root.
@Tag("failover")
class HealthServiceTest {
  private static final String PROGRAMS = "/usr/lib/postgresql/15/bin";
  private static final Duration DEADLINE = Duration.ofMinutes(1);

  @TempDir private static Path directory;
  private static Process node;

  @BeforeAll
  static void startNode() throws Exception {
    ClusterSpec spec =
        SpecReader.parse(
            SpecWriter.write(Example.SPEC)
                .replaceFirst("\"postgresql\" ?: ?\\{", "$0\"database\": \"app\","));
    for (WriteFile file : new HealthFiles(spec, PROGRAMS + "/psql").files()) {
      String text =
          file.content()
              .shown()
              .replaceAll("(TIMEOUT|SESSION|WARNING|SLOW_RETRY)_SECONDS=\\d+", "$1_SECONDS=2")
              .replace(HealthProgram.STATE_DIRECTORY, directory.resolve("state").toString());
      Files.writeString(directory.resolve(Path.of(file.path()).getFileName()), text);
    }
    node =
        new ProcessBuilder(
                "unshare",
                "--mount",
                "--net",
                "--ipc",
                "--pid",
                "--fork",
                "--mount-proc",
                "--kill-child",
                "bash",
                "src/test/resources/endtoend/health-node.sh",
                directory.toString(),
                PROGRAMS)
            .redirectErrorStream(true)
            .start();
    assertThat(node.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");
  }

  @AfterAll
  static void stopNode() throws Exception {
    node.getOutputStream().close();
    assertThat(node.waitFor(1, TimeUnit.MINUTES)).isTrue();
  }

  @BeforeEach
  void databaseIsWritable() throws Exception {
    awaitStatus("state ok true ok");
  }

  @Test
  void anIdleDatabaseGetsNoTransactionAndNoLogLine() throws Exception {
    String trace = "psql -XAtc \"SELECT age('3'::xid)\"; wc -l </run/postgresql/log";
    awaitSessions(2);
    String before = asPostgres(trace);
    awaitSessions(3);

    assertThat(asPostgres(trace)).isEqualTo(before);
  }

  @Test
  void aHangingCommitIsFoundAndOccupiesOneConnection() throws Exception {
    configure("SET synchronous_standby_names = missing");
    try {
      awaitStatus("state stalled");
      assertThat(sql("SELECT count(*) FROM pg_stat_activity WHERE usename = 'futago_monitor'"))
          .isEqualTo("1");
    } finally {
      configure("RESET synchronous_standby_names");
    }
  }

  @Test
  void aConfigurationThatWouldNotStartIsFoundUntilItIsCorrected() throws Exception {
    String hba = "/mnt/pgsql-data/data/pg_hba.conf";
    String warnings = "cat /run/futago-health/configuration.warnings 2>/dev/null; true";
    asPostgres("sed -i '1i host all app 10.20.50.7 md5' " + hba);
    try {
      LabCluster.await(
          "the warning",
          DEADLINE,
          () -> inside(warnings).contains("configuration\ttoday\t" + hba + "\t1\tinvalid IP mask"));
    } finally {
      asPostgres("sed -i 1d " + hba);
    }
    LabCluster.await("no warning", DEADLINE, () -> inside(warnings).isEmpty());
  }

  @Test
  void aReadOnlyDatabaseIsFound() throws Exception {
    configure("SET default_transaction_read_only = on");
    try {
      awaitStatus("state read-only");
    } finally {
      configure("RESET default_transaction_read_only");
    }
  }

  @Test
  void aBlockedApplicationDatabaseIsFound() throws Exception {
    sql("CREATE DATABASE app");
    try {
      sql("ALTER DATABASE app ALLOW_CONNECTIONS false");
      awaitStatus("state rejected");
      sql("ALTER DATABASE app SET default_transaction_read_only = on");
      awaitStatus("state read-only");
    } finally {
      sql("DROP DATABASE app");
    }
  }

  /// Tests the check that `status` runs itself, on a server that requires a password as in the
  /// talk.
  @Test
  void theCheckWithoutTheServiceLogsInAsPacemakersMonitor() throws Exception {
    String standIn =
        "crm_resource() { case $4 in monitor_user) echo watcher ;; monitor_password) echo 'a b' ;;"
            + " esac; }\n";
    String check = standIn + CapturedCluster.clientCheck();
    String hba = "/mnt/pgsql-data/data/pg_hba.conf";
    assertThat(inside("sh -c " + Shell.quote(check))).isEqualTo("ready 0\nok\nquery 0");

    sql("CREATE ROLE watcher LOGIN PASSWORD 'a b'");
    inside(
        "sed -i '1i local postgres all scram-sha-256' %s; pkill -HUP -ox postgres".formatted(hba));
    try {
      LabCluster.await(
          "the password is used",
          DEADLINE,
          () ->
              inside("sh -c " + Shell.quote(check))
                  .matches("(?s)ready 0\nPassword.*\\sok\nquery 0"));
    } finally {
      inside("sed -i 1d %s; pkill -HUP -ox postgres".formatted(hba));
    }
  }

  @Test
  void anAnswerThatArrivesInTwoPartsCounts() throws Exception {
    String script =
        """
        cd %s; . ./settings.sh; . ./node.sh; . ./session.sh
        publish_status() { :; }
        exec {session_output}< <(printf 'answ'; sleep 1.5; printf 'er|f|7\\nend 00000\\n')
        observe_node; await_answer 30; echo "$? ${columns[1]}"
        """
            .formatted(directory);
    assertThat(inside(script)).isEqualTo("0 7");
  }

  @Test
  void aFrozenServerIsFoundAndTheOutageIsRecorded() throws Exception {
    inside("pkill -STOP -x postgres");
    try {
      awaitStatus("state no-answer");
    } finally {
      inside("pkill -CONT -x postgres");
    }
    awaitStatus("state ok");
    LabCluster.await(
        "the history is saved",
        DEADLINE,
        () ->
            Files.readString(directory.resolve("state/history"))
                .matches("(?s).*check no-answer true ok\n.*check ok true ok\n.*"));
  }

  /// The check's own session takes the last connection slot that is available to clients.
  @Test
  void exhaustedConnectionsAreFound() throws Exception {
    asPostgres("for n in $(seq 9); do psql -Xc 'SELECT pg_sleep(600)' >/dev/null 2>&1 & done");
    try {
      awaitStatus("state rejected", "connection slots are reserved", "warning\tconnections");
    } finally {
      sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'");
    }
  }

  @Test
  void anAbandonedSlotIsFound() throws Exception {
    sql("SELECT pg_create_physical_replication_slot('old', true)");
    try {
      for (int segment = 0; segment < 6; segment++) {
        sql("SELECT pg_logical_emit_message(true, 'test', ''), pg_switch_wal()");
      }
      awaitStatus("warning\tslot\ttoday\told");
    } finally {
      sql("SELECT pg_drop_replication_slot('old')");
      sql("CHECKPOINT");
    }
  }

  @Test
  void aDiskWithoutInodesIsFound() throws Exception {
    inside(
        "mkdir /mnt/pgsql-data/many; cd /mnt/pgsql-data/many; seq 3000 | xargs touch 2>/dev/null;"
            + " true");
    try {
      awaitStatus("state read-only", "No space left", "warning\tinodes\tnow");
    } finally {
      inside("rm -r /mnt/pgsql-data/many");
    }
  }

  @Test
  void aFullDiskIsFoundWhileNoNodeHasMountedIt() throws Exception {
    String check =
        """
        cd %s; . ./settings.sh; . ./warnings.sh
        NODE=alice role=Secondary disk=UpToDate peer_role=%s
        read_drbd_state() { :; }
        backing_disk() { echo /var/tmp/$$.img; }
        mkfs.ext4 -q "$(backing_disk)" %s >/dev/null && unmounted_disk_warnings; rm "$(backing_disk)"
        """;

    assertThat(inside(check.formatted(directory, "Secondary", "20M"))).contains("full-unmounted");
    assertThat(inside(check.formatted(directory, "Secondary", "80M"))).isEmpty();
    assertThat(inside(check.formatted(directory, "Primary", "20M"))).isEmpty();
  }

  @Test
  void aReadOnlyFileSystemAndAnOldTransactionIdAreWarnings() throws Exception {
    String parts = "cd %s; . ./settings.sh; . ./warnings.sh; ".formatted(directory);
    String readOnly =
        "mkdir /mnt/ro; mount -t tmpfs -o ro none /mnt/ro; file_system_warnings /mnt/ro";

    assertThat(inside(parts + readOnly)).startsWith("warning\tread-only\ttoday");
    assertThat(
            inside(
                    parts
                        + "for age in 9 15 21; do database_warnings 1 97 ${age}00000000 200000000"
                        + " '' '' app; done")
                .lines())
        .containsExactly(
            "warning\twraparound\ttoday\tapp\t1500", "warning\twraparound\tnow\tapp\t2100");
  }

  @Test
  void theRoleIsRepairedAndItsPasswordIsNeverLogged() throws Exception {
    sql("ALTER ROLE futago_monitor PASSWORD 'restored from another cluster'");
    LabCluster.await(
        "the login is refused",
        DEADLINE,
        () -> inside("grep -c 'check denied' /run/futago-health/history").equals("2"));
    awaitStatus("state ok");

    String password = inside("cut -d: -f5 /run/futago-health/pgpass");
    assertThat(password).hasSize(64);
    assertThat(inside("cat /run/postgresql/log /run/futago-health/log; ps -eo args"))
        .doesNotContain(password);
  }

  private static void awaitSessions(int count) throws Exception {
    var sessions = new HashSet<String>();
    LabCluster.await(
        "the check has reconnected",
        DEADLINE,
        () ->
            sessions.add(
                    sql("SELECT max(pid) FROM pg_stat_activity WHERE usename = 'futago_monitor'"))
                && sessions.size() > count);
  }

  private static void awaitStatus(String... parts) throws Exception {
    LabCluster.await(
        List.of(parts).toString(),
        DEADLINE,
        () ->
            Stream.of(parts)
                .allMatch(inside("cd /run/futago-health; cat status *.warnings; true")::contains));
  }

  private static void configure(String setting) throws Exception {
    sql("ALTER SYSTEM " + setting);
    sql("SELECT pg_reload_conf()");
  }

  private static String sql(String statement) throws Exception {
    return asPostgres("psql -XAtc " + Shell.quote(statement));
  }

  private static String asPostgres(String script) throws Exception {
    return inside(
        "cd /; PATH=%s:$PATH runuser -u postgres -- bash -c %s"
            .formatted(PROGRAMS, Shell.quote(script)));
  }

  private static String inside(String script) throws Exception {
    long first = node.children().findFirst().orElseThrow().pid();
    Process process =
        new ProcessBuilder(
                "nsenter",
                "--target",
                Long.toString(first),
                "--mount",
                "--net",
                "--ipc",
                "--pid",
                "bash",
                "-c",
                script)
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output.strip();
  }
}
