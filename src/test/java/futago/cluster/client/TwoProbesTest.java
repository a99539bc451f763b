package futago.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.LocalShell;
import futago.command.Run;
import futago.command.Secret;
import futago.remote.CommandResult;
import futago.remote.Forward;
import futago.remote.OutputListener;
import futago.remote.RemoteNode;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests concurrent probes that share the table and role, using a real PostgreSQL server on
/// loopback.
@Tag("failover")
class TwoProbesTest {
  private static final LocalShell SHELL = new LocalShell("sh", Path.of("/nowhere"));

  @TempDir private static Path data;
  private static int port;

  @BeforeAll
  static void start() throws IOException {
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    SHELL.run(Run.asRoot("chown", "postgres", data.toString()));
    postgres("initdb -N --auth-host=scram-sha-256 && pg_ctl -l log -o \"-k $PWD -F\" start");
  }

  @AfterAll
  static void stop() {
    postgres("pg_ctl -m immediate stop");
  }

  @AfterEach
  void nothingStays() {
    String all = "SELECT tablename FROM pg_tables UNION SELECT rolname FROM pg_roles";
    assertThat(psql(all.getBytes(StandardCharsets.UTF_8))).doesNotContain("futago_probe");
  }

  @Test
  void theLastOneClearsAway() throws ProbeException {
    try (var target = target();
        var longer = target.open()) {
      longer.write(1, 1);
      try (var other = target();
          var shorter = other.open()) {
        shorter.write(2, 1);
        shorter.endRun(2);
      }
      longer.write(1, 2);
      assertThat(longer.present(1)).containsExactlyInAnyOrder(1L, 2L);
      longer.endRun(1);
    }
  }

  @Test
  void aLoginThatWasGivenUpIsNoOtherProbe() throws ProbeException {
    long run = 1_800_000_000_000L;
    var target = target();
    try (var givenUp = target.open();
        target;
        var next = target.open()) {
      givenUp.write(run, 1);
      assertThat(next.present(run)).containsExactly(1L);

      next.endRun(run);

      assertThat(psql("SELECT tablename FROM pg_tables".getBytes(StandardCharsets.UTF_8)))
          .contains("pg_class")
          .doesNotContain("futago_probe");
    }
  }

  @Test
  void theUsersOwnSqlHasTheRolesSearchPathUnlikeAProbe() throws Exception {
    var spec = ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC));
    psql("ALTER ROLE postgres PASSWORD 'own'".getBytes(StandardCharsets.UTF_8));

    try (var client =
        new ApplicationClient(
            spec, name -> new Node(name, port, Optional.empty()), Optional.of(Secret.of("own")))) {
      assertThat(client.execute("alice", "CREATE TABLE own AS SELECT 42; TABLE own"))
          .hasValueSatisfying(result -> assertThat(result.rows()).containsExactly(List.of("42")));
    }
  }

  private static RoleTarget target() {
    var spec = ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC));
    return new RoleTarget(
        spec, name -> new Node(name, port, Optional.empty()), List.of("alice"), Optional.empty());
  }

  private static String psql(byte[] statements) {
    return postgres("psql -XAt -v ON_ERROR_STOP=1", statements);
  }

  private static String postgres(String command, byte... input) {
    String script =
        "cd %s && export PGDATA=. PGHOST=$PWD PGPORT=%d PATH=/usr/lib/postgresql/15/bin:$PATH && %s"
            .formatted(data, port, command);
    var result = SHELL.run(Run.asRoot("su", "postgres", "-c", script), input);
    assertThat(result.status()).as(result.error()).isZero();
    return result.output();
  }

  /// Acts as both the active node and the port forward to its database.
  private record Node(String name, int port, Optional<Exception> lastError)
      implements RemoteNode, Forward {
    @Override
    public CommandResult run(Run run, OutputListener output) {
      return new CommandResult(0, psql(run.input().bytes()), "");
    }

    @Override
    public Forward forward(String host, int there) {
      return this;
    }

    @Override
    public void close() {}
  }
}
