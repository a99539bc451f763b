package futago.remote.ssh;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.SocketFactory;
import net.schmizz.keepalive.KeepAliveProvider;
import net.schmizz.keepalive.KeepAliveRunner;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.DefaultConfig;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.SecurityUtils;

/// Creates identically configured SSHJ clients. Loading the cryptography provider takes almost a
/// second, so it starts in the background when this object is created.
final class SshClients {
  static final int CONNECT_TIMEOUT_MS = 10_000;
  private static final int ANSWER_TIMEOUT_MS = 30_000;

  /// Intervals below 15 s are known to cause problems with some servers (SSHJ issue 910).
  private static final int KEEP_ALIVE_SECONDS = 15;

  private static final int KEEP_ALIVES_UNANSWERED = 3;

  /// A node that does not respond for this long is considered dead.
  static final Duration DEAD_AFTER =
      Duration.ofSeconds(KEEP_ALIVE_SECONDS).multipliedBy(KEEP_ALIVES_UNANSWERED);

  private final CompletableFuture<Config> config =
      CompletableFuture.supplyAsync(SshClients::load, Thread::startVirtualThread);

  private static Config load() {
    SecurityUtils.isBouncyCastleRegistered();
    var config = new DefaultConfig();
    config.setLoggerFactory(new SshjLog());
    config.setKeepAliveProvider(KeepAliveProvider.KEEP_ALIVE);
    config.setKeyAlgorithms(HostKeyAlgorithms.all());
    // HostKeyCheck verifies certificates instead, against the name used in known_hosts.
    config.setVerifyHostKeyCertificates(false);
    return config;
  }

  /// Creates a client that is not connected yet.
  ///
  /// @param command the `ProxyCommand` to use instead of a TCP connection
  SSHClient create(HostKeyCheck hostKeyCheck, Optional<String> command) {
    var client = new SSHClient(config.join());
    client.setSocketFactory(new NoDelaySocketFactory(command));
    client.setConnectTimeout(CONNECT_TIMEOUT_MS);
    // Without a read timeout, SSHJ waits forever for the server's identification string. Its reader
    // thread ignores read timeouts afterward.
    client.setTimeout(CONNECT_TIMEOUT_MS);
    client.getTransport().setTimeoutMs(ANSWER_TIMEOUT_MS);
    client.getConnection().setTimeoutMs(ANSWER_TIMEOUT_MS);
    var keepAlive = (KeepAliveRunner) client.getConnection().getKeepAlive();
    keepAlive.setKeepAliveInterval(KEEP_ALIVE_SECONDS);
    keepAlive.setMaxAliveCount(KEEP_ALIVES_UNANSWERED);
    client.addHostKeyVerifier(hostKeyCheck);
    return client;
  }

  /// Returns a handle that closes the client's socket, even while it is connecting.
  static Closeable socketOf(SSHClient client) {
    return (NoDelaySocketFactory) client.getSocketFactory();
  }

  /// Creates sockets with `TCP_NODELAY`: with Nagle's algorithm, a short command takes 48 ms
  /// instead of 2 ms.
  private static final class NoDelaySocketFactory extends SocketFactory implements Closeable {
    private final Optional<String> command;
    private volatile Socket last = new Socket();

    NoDelaySocketFactory(Optional<String> command) {
      this.command = command;
    }

    @Override
    public Socket createSocket() throws IOException {
      if (command.isPresent()) {
        last = new CommandSocket(command.get());
        return last;
      }
      last = new Socket();
      last.setTcpNoDelay(true);
      return last;
    }

    @Override
    public void close() throws IOException {
      last.close();
    }

    @Override
    public Socket createSocket(String host, int port) {
      throw connected();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
      throw connected();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
      throw connected();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
      throw connected();
    }

    private static UnsupportedOperationException connected() {
      return new UnsupportedOperationException("SSHJ connects its sockets itself");
    }
  }
}
