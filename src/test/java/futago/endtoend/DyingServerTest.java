package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Template;
import futago.platform.Superuser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Kills PostgreSQL between its startup and the first check by Pacemaker's real resource agent.
/// Unless the server is restarted, the agent waits until the start timeout expires.
@Tag("failover")
class DyingServerTest {
  private static final String PROGRAMS = "/usr/lib/postgresql/15/bin/";

  /// Kills the server `$1` times, each time as soon as it reports that it is ready.
  private static final String KILLER =
      """
      file=data/postmaster.pid
      for time in $(seq "$1"); do
        until sed -n 8p $file 2>/dev/null | grep -q ready; do sleep 0.005; done
        kill -9 "$(head -n 1 $file)"
        while kill -0 "$(head -n 1 $file)" 2>/dev/null; do sleep 0.005; done
        echo killed
      done
      """;

  @Test
  @Timeout(180)
  void isStartedAgain() throws Exception {
    // Not a JUnit temporary directory, because the postgres user needs access.
    Path directory = Files.createTempDirectory("dying");
    try {
      sh(directory, "chown postgres .; su postgres -c '%sinitdb -D data' >log".formatted(PROGRAMS));
      Path starter = directory.resolve("starter");
      Files.writeString(
          starter,
          Template.render(
              "debian-corosync/pg_ctl.sh",
              Map.of("program", PROGRAMS + "pg_ctl", "fullDiskKiB", 0)));
      Files.writeString(
          directory.resolve("postgres-processes.sh"),
          Template.render(
              "debian-corosync/postgres-processes.sh", Map.of("superuser", Superuser.functions())));
      sh(
          directory,
          "chmod 755 . starter; mkdir -p /run/postgresql; chown postgres /run/postgresql");

      Process killer = start(directory, KILLER, "3");
      assertThat(agent(directory, "start")).isZero();
      assertThat(killer.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(killer.inputReader().readAllLines()).containsExactly("killed", "killed", "killed");
      assertThat(agent(directory, "monitor")).isZero();
    } finally {
      agent(directory, "stop");
      sh(directory, "rm -rf \"$PWD\"");
    }
  }

  private static int agent(Path directory, String action) throws Exception {
    return sh(
        directory,
        """
        export OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=pgsql OCF_RESKEY_pgdata="$PWD/data" \
          OCF_RESKEY_pgctl="$PWD/starter" OCF_RESKEY_psql=%1$spsql OCF_RESKEY_pgport=5998 \
          OCF_RESKEY_start_opt='-p 5998' OCF_RESKEY_socketdir=/run/postgresql
        timeout 60 /usr/lib/ocf/resource.d/heartbeat/pgsql "$1" >>log 2>&1
        """
            .formatted(PROGRAMS),
        action);
  }

  private static int sh(Path directory, String script, String... arguments) throws Exception {
    return start(directory, script, arguments).waitFor();
  }

  private static Process start(Path directory, String script, String... arguments)
      throws IOException {
    var words = new ArrayList<>(List.of("sh", "-c", script, "sh"));
    words.addAll(List.of(arguments));
    return new ProcessBuilder(words).directory(directory.toFile()).start();
  }
}
