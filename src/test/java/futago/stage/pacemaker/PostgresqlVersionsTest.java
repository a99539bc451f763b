package futago.stage.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Content;
import futago.command.Run;
import futago.command.WriteFile;
import futago.platform.ResourceAgent;
import futago.platform.program.HealthProgram;
import futago.spec.ClusterSpec;
import futago.spec.SpecReader;
import futago.stage.IsolatedHost;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the resource agent and `futago-health` on the oldest and the newest supported PostgreSQL.
@Tag("integrations")
class PostgresqlVersionsTest {
  private static final int OCF_NOT_RUNNING = 7;

  /// A tmpfs with DRBD's device name takes the place of the data disk. conda-forge's psql looks for
  /// the socket in /tmp.
  private static final String SET_UP =
      """
      set -e
      ip address add 10.20.30.200/32 dev lo
      mkdir -p /mnt/pgsql-data /etc/corosync "$2" "$3"
      echo key >/etc/corosync/authkey
      mount -t tmpfs -o mode=755 /dev/drbd0 /mnt/pgsql-data
      cd /mnt/pgsql-data
      install -d -o postgres data
      runuser -u postgres -- "$1/initdb" --no-sync -E UTF8 data
      echo "listen_addresses = '*'" >>data/postgresql.conf
      ln -s /run/postgresql/.s.PGSQL.5432 /tmp
      echo 'host all all 10.20.30.0/24 scram-sha-256' >>data/pg_hba.conf
      """;

  private IsolatedHost host;
  private String programs;

  @BeforeEach
  void startHost(@TempDir Path directory) throws Exception {
    host = IsolatedHost.debian13(directory);
  }

  @AfterEach
  void stopHost() throws Exception {
    host.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"13", "18"})
  void theAgentRunsTheServerAndTheHealthCheckFollowsIt(String version) throws Exception {
    programs = "/var/cache/futago/postgresql/%s/bin".formatted(version);
    ClusterSpec spec = specWith(version);
    host.script(SET_UP, programs, HealthProgram.RUN_DIRECTORY, HealthProgram.STATE_DIRECTORY);
    install(AgentFiles.files());
    install(new HealthFiles(spec, programs + "/psql").files());

    host.output(agent("start"));
    host.script("setsid bash \"$1\" watch </dev/null >/run/health.log 2>&1 &", HealthFiles.PROGRAM);
    awaitHealth("status", "state ok true");
    awaitHealth("requirements", "plpgsql.control");
    host.output(agent("monitor"));
    assertThat(host.script("cat \"$1\"/*.warnings", HealthProgram.RUN_DIRECTORY)).isEmpty();

    host.script("echo 'no_such_setting = 1' >>/mnt/pgsql-data/data/postgresql.conf");
    awaitHealth("configuration.warnings", "no_such_setting");
    host.script("sed -i /no_such_setting/d /mnt/pgsql-data/data/postgresql.conf");

    sql("ALTER DATABASE postgres SET default_transaction_read_only = on");
    awaitHealth("status", "state read-only true");

    host.output(agent("stop"));
    assertThat(host.run(agent("monitor")).status()).isEqualTo(OCF_NOT_RUNNING);
    awaitHealth("status", "state no-answer true");
  }

  private Run agent(String action) {
    return Run.asRoot(
        "env",
        "OCF_RESKEY_bindir=" + programs,
        "OCF_RESKEY_pgdata=/mnt/pgsql-data/data",
        "OCF_RESKEY_CRM_meta_timeout=120000",
        ResourceAgent.PROGRAM,
        action);
  }

  private void sql(String statement) {
    host.output(Run.as("postgres", programs + "/psql", "-Xc", statement));
  }

  /// Waits until a file of `futago-health` contains the text.
  private void awaitHealth(String file, String text) {
    host.script(
        """
        cd "$1" && timeout 50 sh -c 'until grep -qsF "$1" "$0"; do sleep 0.2; done' "$2" "$3" ||
          { tail "$2" /run/health.log >&2; exit 1; }
        """,
        HealthProgram.RUN_DIRECTORY,
        file,
        text);
  }

  private void install(List<WriteFile> files) {
    for (WriteFile file : files) {
      host.output(
          Run.script("install -D /dev/stdin \"$1\"", file.path())
              .withInput(new Content.Text(file.content().shown())));
    }
  }

  private static ClusterSpec specWith(String version) throws Exception {
    return SpecReader.parse(
        """
        {"name": "pgha", "virtualIp": {"address": "10.20.30.200"}, "drbd": {"disk": {"device": "/dev/vdb"}},
         "nodes": [{"name": "a", "address": "10.20.30.1", "interface": "eth0"},
                   {"name": "b", "address": "10.20.30.2", "interface": "eth0"}],
         "postgresql": {"version": "%s"}}
        """
            .formatted(version));
  }
}
