package futago.remote.ssh;

import futago.log.DebugLog;
import futago.remote.RemoteException;
import futago.remote.RemoteException.Kind;
import futago.remote.RemoteNode;
import futago.spec.NodeSpec;
import futago.text.Message;
import futago.text.Texts;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;

/// Connects to nodes over SSH. One connector serves all nodes and can connect to them concurrently.
/// Create it early, because it loads the cryptography provider in the background.
public final class SshConnector {
  /// The timeout for the entire handshake, up to the end of the key exchange. The socket timeout
  /// applies per read, so it never expires if a host trickles bytes.
  private static final Duration HANDSHAKE_TIMEOUT =
      Duration.ofMillis(4L * SshClients.CONNECT_TIMEOUT_MS);

  /// Connections are retried because sshd drops some when too many handshakes are pending
  /// (sshd_config(5), MaxStartups).
  private static final int TRIES = 3;

  private static final Duration BETWEEN_TRIES = Duration.ofSeconds(1);

  private final Duration handshakeTimeout;
  private final SshFiles files;
  private final BiConsumer<String, Throwable> failureLog;
  private final SshWarnings warnings = new SshWarnings();
  private final HostKeyGate gate = new HostKeyGate(warnings);
  private final SshClients clients = new SshClients();

  /// A connector that uses the given files for aliases, host keys and private keys.
  public SshConnector(SshFiles files) {
    this(files, HANDSHAKE_TIMEOUT);
  }

  /// A connector for simulated nodes. They are powered off on purpose, so a failed connection does
  /// not create a debug log.
  public static SshConnector forSimulation(SshFiles files) {
    return new SshConnector(files, HANDSHAKE_TIMEOUT, (message, _) -> DebugLog.note(message));
  }

  SshConnector(SshFiles files, Duration handshakeTimeout) {
    this(files, handshakeTimeout, DebugLog::connectionFailed);
  }

  private SshConnector(
      SshFiles files, Duration handshakeTimeout, BiConsumer<String, Throwable> failureLog) {
    this.failureLog = failureLog;
    this.handshakeTimeout = handshakeTimeout;
    this.files = files;
  }

  /// Connects to a node, logs in and, if the spec enables sudo, verifies that sudo grants root.
  /// Secrets are requested at most once and kept in memory, so that the node can be reconnected
  /// after a reboot.
  ///
  /// @param node the node and its SSH settings
  /// @param credentials supplies secrets on demand
  /// @param policy decides about unknown and changed host keys. A reconnection rejects a changed
  ///   key without asking, because any background command can cause one.
  /// @return the node, ready for commands; the caller must close it
  /// @throws RemoteException if the node is unreachable, its host key is not trusted, or
  ///   authentication or sudo fails; its messages say what to do
  public RemoteNode connect(NodeSpec node, Credentials credentials, HostKeyPolicy policy)
      throws RemoteException {
    SshTarget target = resolve(node, policy);
    Credentials cached = credentials.cached();
    var nextPolicy = new AtomicReference<>(policy);
    var connected =
        new SshNode(
            node.name(),
            target.user(),
            () ->
                dial(node.name(), target, cached, nextPolicy.getAndSet(policy.withoutReplacing())),
            failureLog);
    // Root does not need sudo, and a minimal system might not have it.
    if (!node.ssh().sudo() || target.user().equals("root")) {
      return connected;
    }
    try {
      connected.becomeRoot(new SudoProbe(node.name(), target, cached));
      return connected;
    } catch (RemoteException e) {
      logFailure(e);
      connected.close();
      throw e;
    } catch (InterruptedException e) {
      connected.close();
      Thread.currentThread().interrupt();
      throw RemoteException.of(
          node.name(), Kind.CONNECTION_LOST, e, "remote.connection-gone", "interrupted");
    }
  }

  private SshTarget resolve(NodeSpec node, HostKeyPolicy policy) throws RemoteException {
    try {
      return new TargetResolver(files, note -> warnings.report(policy, note)).resolve(node.ssh());
    } catch (IOException e) {
      BadFileException bad = BadFileException.of(files.config(), e);
      String file = bad.file().toString();
      throw new RemoteException(
          node.name(),
          Kind.UNREACHABLE,
          Message.of("remote.config-unreadable", node.name(), file, bad.reason()),
          Message.of("remote.config-unreadable.cure", file),
          e);
    } catch (InvalidPathException e) {
      throw new RemoteException(
          node.name(),
          Kind.UNREACHABLE,
          Message.of("remote.no-path", node.name(), e.getInput()),
          Message.of("remote.no-path.cure"),
          e);
    } catch (IllegalArgumentException e) {
      throw RemoteException.of(
          node.name(), Kind.UNREACHABLE, e, "remote.jump-unclear", e.getMessage());
    }
  }

  /// Connects, and retries if the server drops the connection before any credentials were offered.
  private SshConnection dial(
      String node, SshTarget target, Credentials credentials, HostKeyPolicy policy)
      throws RemoteException {
    long end = System.nanoTime() + handshakeTimeout.minus(BETWEEN_TRIES).toNanos();
    for (int tries = 1; ; tries++) {
      try {
        return dialOnce(node, target, credentials, policy);
      } catch (RemoteException e) {
        boolean again =
            tries < TRIES
                && System.nanoTime() < end
                && e.kind() == Kind.UNREACHABLE
                && ConnectErrors.isTransient(e.getCause());
        if (!again) {
          throw e;
        }
        try {
          Thread.sleep(BETWEEN_TRIES);
        } catch (InterruptedException interrupted) {
          Thread.currentThread().interrupt();
          throw e;
        }
      }
    }
  }

  private SshConnection dialOnce(
      String node, SshTarget target, Credentials credentials, HostKeyPolicy policy)
      throws RemoteException {
    List<SSHClient> hops = new ArrayList<>();
    try {
      for (SshTarget jump : target.jumps()) {
        hop(hops, node, jump, credentials, policy);
      }
      hop(hops, node, target, credentials, policy);
      return new SshConnection(hops);
    } catch (RemoteException e) {
      logFailure(e);
      hops.reversed().forEach(SshConnection::disconnectQuietly);
      throw e;
    }
  }

  private void logFailure(RemoteException failure) {
    String reason = Texts.in(Locale.ENGLISH).format(failure.userMessage());
    failureLog.accept(failure.node() + ": connection failed: " + reason, failure);
  }

  /// Connects to the next hop and logs in.
  private void hop(
      List<SSHClient> hops,
      String node,
      SshTarget target,
      Credentials credentials,
      HostKeyPolicy policy)
      throws RemoteException {
    SSHClient client = handshake(hops, node, target, policy);
    hops.add(client);
    try {
      new Login(node, target, credentials, files, client).authenticate();
    } catch (IOException e) {
      throw new ConnectErrors(node, target).explain(e);
    }
  }

  /// Performs the handshake and verifies the host key. Reconnects after an unknown key has been
  /// accepted.
  private SSHClient handshake(
      List<SSHClient> hops, String node, SshTarget target, HostKeyPolicy policy)
      throws RemoteException {
    while (true) {
      String route = hops.isEmpty() ? "" : " through a jump host";
      DebugLog.note(node + ": connecting to " + target.login() + route);
      var check =
          new HostKeyCheck(target.hostKeyLookup().host(), gate.recorded(node, target, policy));
      SSHClient client = clients.create(check, target.command());
      IOException failed;
      try {
        if (hops.isEmpty()) {
          withTimeout(
              SshClients.socketOf(client), () -> client.connect(target.host(), target.port()));
        } else {
          DirectConnection channel =
              hops.getLast().newDirectConnection(target.host(), target.port());
          withTimeout(channel, () -> client.connectVia(channel));
        }
        warnAboutCertificate(node, target, check, policy);
        return client;
      } catch (IllegalStateException e) {
        // SSHJ throws this if the connection closes during the handshake, and sometimes after it
        // has rejected the host key itself.
        failed = new IOException(e.getMessage(), e);
      } catch (IOException e) {
        failed = e;
      }
      SshConnection.disconnectQuietly(client);
      boolean unrelatedToHostKey =
          check.verdict().filter(v -> !(v instanceof HostKeyVerdict.Known)).isEmpty();
      if (unrelatedToHostKey) {
        throw new ConnectErrors(node, target).explain(failed);
      }
      warnAboutCertificate(node, target, check, policy);
      gate.handleVerdict(node, target, check.verdict().orElseThrow(), policy);
    }
  }

  /// Warns the user if the host certificate was rejected.
  private void warnAboutCertificate(
      String node, SshTarget target, HostKeyCheck check, HostKeyPolicy policy) {
    check
        .certificateProblem()
        .map(why -> Message.of("remote.certificate", node, target.hostKeyLookup().host(), why))
        .ifPresent(note -> warnings.report(policy, note));
  }

  /// A blocking call that connects and performs the handshake.
  @FunctionalInterface
  private interface Handshake {
    void begin() throws IOException;
  }

  /// Runs the handshake, and closes the underlying socket or channel if it times out.
  private void withTimeout(Closeable transport, Handshake handshake) throws IOException {
    var completed = new AtomicBoolean();
    Thread.startVirtualThread(() -> {
      try {
        Thread.sleep(handshakeTimeout);
        if (!completed.get()) {
          transport.close();
        }
      } catch (InterruptedException | IOException alreadyGone) {
        return;
      }
    });
    handshake.begin();
    completed.set(true);
  }
}
