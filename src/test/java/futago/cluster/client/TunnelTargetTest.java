package futago.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import futago.command.Run;
import futago.command.Secret;
import futago.remote.CommandResult;
import futago.remote.Forward;
import futago.remote.OutputListener;
import futago.remote.PassingNode;
import futago.remote.RemoteException;
import futago.remote.ScriptedNode;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import futago.text.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TunnelTargetTest {
  private static final ProbeLogin LOGIN = ProbeLogin.superuser(Secret.of("open-sesame"));

  private final ClusterSpec spec = ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC));
  private final List<String> forwarded = new ArrayList<>();
  private final List<String> executed = new CopyOnWriteArrayList<>();
  private boolean closed;

  @Test
  void goesToTheVirtualIpAsTheNodeSeesItAndSaysWhyItDoesNotGetThere() throws Exception {
    try (var target = new TunnelTarget(spec, LOGIN, () -> new Node(unused()))) {
      assertThatExceptionOfType(ProbeException.class)
          .isThrownBy(target::open)
          .withMessage("connection refused");
      assertThatExceptionOfType(ProbeException.class).isThrownBy(target::open);
    }
    // All logins share one tunnel, which is closed with the target.
    assertThat(forwarded)
        .containsExactly(spec.virtualIp().address() + " " + spec.postgresql().port());
    assertThat(closed).isTrue();
  }

  @Test
  void aNodeThatCannotBeReachedIsAFailedLogin() {
    var away =
        new RemoteException(
            "alice", RemoteException.Kind.UNREACHABLE, Message.of("x"), Message.of("y"), null);
    var target =
        new TunnelTarget(
            spec,
            LOGIN,
            () -> {
              throw away;
            });
    assertThatExceptionOfType(ProbeException.class)
        .isThrownBy(target::open)
        .withMessage("UNREACHABLE on alice");
  }

  /// The role's password is not stored anywhere, and the role exists only during the measurement.
  @Test
  void aRoleOfItsOwnIsMadeAndTakenAwayWhereverTheDatabaseIs() {
    try (var target =
        new RoleTarget(spec, _ -> new Node(unused()), List.of("alice"), Optional.empty())) {
      assertThatExceptionOfType(ProbeException.class).isThrownBy(target::open);
      assertThat(executed)
          .allMatch(statements -> statements.contains("ALTER ROLE futago_probe LOGIN PASSWORD '"));
      executed.clear();
    }
    assertThat(executed)
        .isNotEmpty()
        .allMatch(statements -> statements.contains("DROP ROLE futago_probe;"));
    executed.clear();

    try (var target =
        new RoleTarget(
            spec, _ -> new Node(unused()), List.of("alice"), Optional.of(LOGIN.password()))) {
      assertThatExceptionOfType(ProbeException.class).isThrownBy(target::open);
    }
    assertThat(executed).isEmpty();
  }

  /// Connecting to an unreachable node is slow, and `close` must not wait for it.
  @Test
  void closingWaitsForNoConnection() throws Exception {
    var asked = new CountDownLatch(1);
    var there = new CountDownLatch(1);
    var target =
        new TunnelTarget(
            spec,
            LOGIN,
            () -> {
              asked.countDown();
              there.await();
              return new Node(unused());
            });
    var login = new FutureTask<>(target::open);
    Thread.startVirtualThread(login);
    assertThat(asked.await(30, TimeUnit.SECONDS)).isTrue();

    target.close();

    there.countDown();
    assertThatExceptionOfType(ExecutionException.class)
        .isThrownBy(() -> login.get(30, TimeUnit.SECONDS))
        .withCauseInstanceOf(ProbeException.class);
    assertThat(forwarded).isEmpty();
  }

  private static int unused() {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private final class Node extends PassingNode {
    private final int near;

    Node(int near) {
      super(new ScriptedNode("alice"));
      this.near = near;
    }

    @Override
    public CommandResult run(Run run, OutputListener output) {
      executed.add(new String(run.input().bytes(), StandardCharsets.UTF_8));
      return new CommandResult(0, "", "");
    }

    @Override
    public Forward forward(String host, int port) {
      forwarded.add(host + " " + port);
      return new Forward() {
        @Override
        public int port() {
          return near;
        }

        @Override
        public Optional<Exception> lastError() {
          return Optional.of(new IOException("connection refused"));
        }

        @Override
        public void close() {
          closed = true;
        }
      };
    }
  }
}
