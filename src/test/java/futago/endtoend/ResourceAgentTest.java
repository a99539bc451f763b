package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.FileScripts;
import futago.command.Run;
import futago.command.WriteFile;
import futago.platform.ResourceAgent;
import futago.stage.pacemaker.AgentFiles;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `ocf:futago:pgsql` with a real PostgreSQL, called as Pacemaker calls it.
@Tag("failover")
class ResourceAgentTest {
  private static final String PROGRAMS = "/usr/lib/postgresql/15/bin";
  private static final String DATA = "/tmp/data";
  private static final String POSTMASTER = "$(head -n 1 /tmp/data/postmaster.pid)";
  private static final String ENVIRONMENT =
      "export OCF_RESKEY_bindir=%s OCF_RESKEY_pgdata=%s; agent=%s\n"
          .formatted(PROGRAMS, DATA, ResourceAgent.PROGRAM);

  /// Makes the next monitor a recurring one that stays, by a mark in the future.
  private static final String RECURRING =
      "export OCF_RESKEY_CRM_meta_interval=1000; echo 99999999 >/run/futago-pgsql/steady\n";

  private static final String LOCK_CATALOG =
      """
      $agent start; cd /; rm -f /tmp/locked
      runuser -u postgres -- psql -Xc BEGIN -c 'LOCK pg_class' -c '\\! touch /tmp/locked; sleep 600' >/dev/null 2>&1 &
      until [ -e /tmp/locked ]; do sleep 0.1; done
      """;

  private static TwoHosts hosts;
  private static KernelNode host;

  @BeforeAll
  static void installAgent() throws Exception {
    hosts = new TwoHosts();
    host = hosts.host("alice");
    for (WriteFile file : AgentFiles.files()) {
      assertThat(host.run(FileScripts.write(file)).status()).isZero();
    }
    host.sh(
        "cd /; runuser -u postgres -- %s/initdb --no-sync -A peer %s".formatted(PROGRAMS, DATA));
  }

  @AfterAll
  static void stopHosts() throws Exception {
    hosts.close();
  }

  @AfterEach
  void stopLeavesNoProcess() throws Exception {
    assertThat(run("$agent stop").status()).isZero();
    assertThat(host.sh("ps -C postgres -o stat= | grep -v Z || true")).isEmpty();
  }

  @Test
  void passesOcfTester() throws Exception {
    assertThat(
            host.sh(
                "ocf-tester -n pgsql -o bindir=%s -o pgdata=%s %s"
                    .formatted(PROGRAMS, DATA, ResourceAgent.PROGRAM)))
        .contains("passed all tests");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "setpriv --bounding-set -sys_resource"})
  void onlyThePostmasterIsProtectedFromTheOomKillerIfTheHostAllowsIt(String limit)
      throws Exception {
    boolean allowed = run(limit + " sh -c 'echo -900 >/proc/self/oom_score_adj'").status() == 0;
    String inherited = run("cat /proc/self/oom_score_adj").answer().strip();

    KernelNode.Result result =
        run(
            """
            %s $agent start && cd / && cat /proc/%s/oom_score_adj
            runuser -u postgres -- psql -XAtc "SELECT pg_read_file('/proc/self/oom_score_adj')::int"
            """
                .formatted(limit, POSTMASTER));

    assertThat(result.answer().lines())
        .containsExactly(allowed ? "-900" : inherited, allowed ? "0" : inherited);
  }

  @Test
  void aNodeWithoutDataOrProgramsIsNotRunning() throws Exception {
    assertThat(run("OCF_RESKEY_bindir=/none OCF_RESKEY_pgdata=/none $agent monitor").status())
        .isEqualTo(7);
  }

  @Test
  void aServerWithoutItsPidFileIsStillFound() throws Exception {
    assertThat(run("$agent start && rm /tmp/data/postmaster.pid && $agent monitor").status())
        .isZero();
  }

  @Test
  void thePeersPidFileMeansNothing() throws Exception {
    KernelNode.Result result =
        run(
            """
            runuser -u postgres -- sh -c 'echo $$ >/tmp/data/postmaster.pid; exec sleep 60' >/dev/null 2>&1 &
            until [ -s /tmp/data/postmaster.pid ]; do sleep 0.1; done
            $agent monitor; echo $?; $agent stop; $agent start; echo $?; pkill -xf 'sleep 60'; echo $?
            """);

    assertThat(result.answer().lines()).containsExactly("7", "0", "0");
  }

  @Test
  void aRecurringMonitorNoticesACrashAndTheSessionsAreEnded() throws Exception {
    KernelNode.Result result =
        run(
            "$agent start\n"
                + RECURRING
                + "(sleep 2; kill -KILL %s) & $agent monitor".formatted(POSTMASTER));

    assertThat(result.status()).isNotZero();
    assertThat(result.error()).startsWith("ocf-exit-reason:[crashed]");
  }

  @Test
  void aRestartByHandIsNoFailureEvenWithASlowArchiver() throws Exception {
    KernelNode.Result result =
        run(
            "OCF_RESKEY_start_opt=\"-c archive_mode=on -c archive_command='sleep 4'\" $agent"
                + " start\n"
                + RECURRING
                + """
                cd /; (sleep 2; runuser -u postgres -- %s/pg_ctl restart -s -D %s -l /dev/null) &
                $agent monitor
                """
                    .formatted(PROGRAMS, DATA));

    assertThat(result.status()).as(result.output()).isZero();
  }

  /// The archiver delays the shutdown, and a busy shell stands in for a long final checkpoint.
  @Test
  void aConnectionAttemptDuringASlowShutdownIsNoSession() throws Exception {
    KernelNode.Result result =
        run(
            """
            OCF_RESKEY_start_opt="-c archive_mode=on -c archive_command='sleep 60'" $agent start
            cp /bin/bash /tmp/postgres; cd /tmp/data
            bash -c 'exec -a "postgres: checkpointer " /tmp/postgres -c "while :; do :; done"' >/dev/null 2>&1 &
            kill -INT %s
            until pgrep -xf 'sleep 60' >/dev/null; do sleep 0.1; done
            bash -c 'exec 3<>/dev/tcp/127.0.0.1/5432 && "$0" monitor' $agent; echo $?
            cut -sf 2 /run/futago-pgsql/observation
            kill $!
            """
                .formatted(POSTMASTER));

    assertThat(result.answer().lines()).as(result.error()).containsExactly("0", "busy-load");
  }

  @Test
  void aLockWaitIsBusyAndOccupiesOneConnection() throws Exception {
    KernelNode.Result result =
        run(
            LOCK_CATALOG
                + """
                $agent monitor && $agent monitor && cut -sf 2 /run/futago-pgsql/observation
                pgrep -cf '^postgres: .* startup waiting'
                """);

    assertThat(result.answer().lines()).containsExactly("busy-lock", "1");
  }

  /// The holder of the lock is frozen, so it is no ordinary lock wait.
  @Test
  void aFrozenLockHolderIsAHangEvenIfTheServerIsFull() throws Exception {
    KernelNode.Result result =
        run(
            "export OCF_RESKEY_start_opt='-c max_connections=5 -c"
                + " superuser_reserved_connections=0'\n"
                + LOCK_CATALOG
                + """
                pkill -STOP -f '^postgres: .* idle in transaction'
                for session in 1 2 3 4; do runuser -u postgres -- psql -Xc '' >/dev/null 2>&1 & done
                until [ "$(pgrep -cf '^postgres: .* startup waiting')" = 4 ]; do sleep 0.1; done
                mkdir -p /run/futago-health; echo 'state rejected true ok' >/run/futago-health/status
                $agent monitor; echo $?
                sed -i 's/^[0-9]*/-1000/' /run/futago-pgsql/stuck
                $agent monitor; echo $?
                rm /run/futago-health/status
                """);

    assertThat(result.answer().lines()).as(result.error()).containsExactly("0", "1");
    assertThat(result.error()).contains("[hung]");
  }

  @Test
  void aFailedStartGivesTheServersReason() throws Exception {
    KernelNode.Result result =
        run("OCF_RESKEY_start_opt='-c shared_preload_libraries=gone' $agent start");

    assertThat(result.status()).isOne();
    assertThat(result.error()).contains("ocf-exit-reason:could not access file \"gone\"");
  }

  private static KernelNode.Result run(String script) throws Exception {
    return host.run(Run.script(ENVIRONMENT + script));
  }
}
