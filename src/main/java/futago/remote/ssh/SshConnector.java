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
import java.util.function.BiConsumer;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;

/// Connects to nodes over SSH. One connector serves all nodes; they may be connected to at once.
/// Create it early: it begins to load the cryptography beside whatever the program does next.
public final class SshConnector {
  /// From the first byte until the keys are exchanged. A socket's own limit is for one read, which
  /// a host that sends a byte now and then never reaches.
  private static final Duration LONGEST_GREETING =
      Duration.ofMillis(4L * SshClients.CONNECT_TIMEOUT_MS);

  /// A server that has too many at once who greet it hangs up on some of them (sshd_config(5),
  /// MaxStartups).
  private static final int TRIES = 3;

  private static final Duration BETWEEN_TRIES = Duration.ofSeconds(1);

  private final Duration longestGreeting;
  private final SshFiles files;
  private final BiConsumer<String, Throwable> failureLog;
  private final Notes notes = new Notes();
  private final HostKeyGate gate = new HostKeyGate(notes);
  private final SshClients clients = new SshClients();

  /// A connector that uses the given files for aliases, host keys and private keys.
  public SshConnector(SshFiles files) {
    this(files, LONGEST_GREETING);
  }

  /// A connector for simulated nodes. They are powered off on purpose, so a failed connection does
  /// not create a debug log.
  public static SshConnector forSimulation(SshFiles files) {
    return new SshConnector(files, LONGEST_GREETING, (message, _) -> DebugLog.note(message));
  }

  SshConnector(SshFiles files, Duration longestGreeting) {
    this(files, longestGreeting, DebugLog::connectionFailed);
  }

  private SshConnector(
      SshFiles files, Duration longestGreeting, BiConsumer<String, Throwable> failureLog) {
    this.failureLog = failureLog;
    this.longestGreeting = longestGreeting;
    this.files = files;
  }

  /// Connects to a node, logs in and, where the spec says so, makes sure that sudo makes the user
  /// root. The secrets that were needed are kept in memory, so that the node can be connected to
  /// again after a reboot; the credentials are asked for each at most once.
  ///
  /// @param node where and how
  /// @param credentials asked for secrets when they are needed
  /// @param policy asked about a host key that is not known; a changed one is refused anyway
  /// @return the node, ready for commands; to be closed by the caller
  /// @throws RemoteException if it cannot be reached, its host key is not trusted, the login is
  ///   refused or sudo is; its messages say what to do
  public RemoteNode connect(NodeSpec node, Credentials credentials, HostKeyPolicy policy)
      throws RemoteException {
    SshTarget target = resolve(node, policy);
    Credentials remembered = credentials.remembered();
    var connected =
        new SshNode(
            node.name(),
            target.user(),
            () -> dial(node.name(), target, remembered, policy),
            failureLog);
    // Root needs no sudo, and a minimal system may have none.
    if (!node.ssh().sudo() || target.user().equals("root")) {
      return connected;
    }
    try {
      connected.becomeRoot(new SudoProbe(node.name(), target, remembered));
      return connected;
    } catch (RemoteException e) {
      logFailure(e);
      connected.close();
      throw e;
    } catch (InterruptedException e) {
      connected.close();
      Thread.currentThread().interrupt();
      throw RemoteException.about(
          node.name(), Kind.CONNECTION_LOST, e, "remote.connection-gone", "interrupted");
    }
  }

  private SshTarget resolve(NodeSpec node, HostKeyPolicy policy) throws RemoteException {
    try {
      return new TargetResolver(files, note -> notes.say(policy, note)).resolve(node.ssh());
    } catch (IOException e) {
      BadFileException bad = BadFileException.of(files.config(), e);
      String file = bad.file().toString();
      throw new RemoteException(
          node.name(),
          Kind.UNREACHABLE,
          Message.of("remote.config-unreadable", node.name(), file, bad.why()),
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
      throw RemoteException.about(
          node.name(), Kind.UNREACHABLE, e, "remote.jump-unclear", e.getMessage());
    }
  }

  /// Connects; where the other end hangs up before anything of ours was offered, it is tried again.
  private Link dial(String node, SshTarget target, Credentials credentials, HostKeyPolicy policy)
      throws RemoteException {
    long end = System.nanoTime() + longestGreeting.minus(BETWEEN_TRIES).toNanos();
    for (int tries = 1; ; tries++) {
      try {
        return dialOnce(node, target, credentials, policy);
      } catch (RemoteException e) {
        boolean again =
            tries < TRIES
                && System.nanoTime() < end
                && e.kind() == Kind.UNREACHABLE
                && ConnectTrouble.mayPass(e.getCause());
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

  private Link dialOnce(
      String node, SshTarget target, Credentials credentials, HostKeyPolicy policy)
      throws RemoteException {
    List<SSHClient> hops = new ArrayList<>();
    try {
      for (SshTarget jump : target.jumps()) {
        hop(hops, node, jump, credentials, policy);
      }
      hop(hops, node, target, credentials, policy);
      return new Link(hops);
    } catch (RemoteException e) {
      logFailure(e);
      hops.reversed().forEach(Link::disconnectQuietly);
      throw e;
    }
  }

  private void logFailure(RemoteException failure) {
    String reason = Texts.in(Locale.ENGLISH).say(failure.what());
    failureLog.accept(failure.node() + ": connection failed: " + reason, failure);
  }

  /// Goes one host further and logs in there.
  private void hop(
      List<SSHClient> hops,
      String node,
      SshTarget target,
      Credentials credentials,
      HostKeyPolicy policy)
      throws RemoteException {
    SSHClient client = greet(hops, node, target, policy);
    hops.add(client);
    try {
      new Login(node, target, credentials, files, client).authenticate();
    } catch (IOException e) {
      throw new ConnectTrouble(node, target).explain(e);
    }
  }

  /// Connects as far as the host's key, and once more when that had to be asked about.
  private SSHClient greet(List<SSHClient> hops, String node, SshTarget target, HostKeyPolicy policy)
      throws RemoteException {
    while (true) {
      String route = hops.isEmpty() ? "" : " through a jump host";
      DebugLog.note(node + ": connecting to " + target.login() + route);
      var check = new HostKeyCheck(target.known().host(), gate.recorded(node, target, policy));
      SSHClient client = clients.create(check, target.command());
      IOException failed;
      try {
        if (hops.isEmpty()) {
          inTime(SshClients.socketOf(client), () -> client.connect(target.host(), target.port()));
        } else {
          DirectConnection channel =
              hops.getLast().newDirectConnection(target.host(), target.port());
          inTime(channel, () -> client.connectVia(channel));
        }
        doubt(node, target, check, policy);
        return client;
      } catch (IllegalStateException e) {
        // What the library throws where the connection ends while it is being made, at times also
        // where it has just refused the host's key itself.
        failed = new IOException(e.getMessage(), e);
      } catch (IOException e) {
        failed = e;
      }
      Link.disconnectQuietly(client);
      boolean known = check.verdict().filter(v -> !(v instanceof HostKeyVerdict.Known)).isEmpty();
      if (known) {
        throw new ConnectTrouble(node, target).explain(failed);
      }
      doubt(node, target, check, policy);
      gate.settle(node, target, check.verdict().orElseThrow(), policy);
    }
  }

  /// Says why a host's certificate did not count.
  private void doubt(String node, SshTarget target, HostKeyCheck check, HostKeyPolicy policy) {
    check
        .objection()
        .map(why -> Message.of("remote.certificate", node, target.known().host(), why))
        .ifPresent(note -> notes.say(policy, note));
  }

  /// Something that a host is met with.
  @FunctionalInterface
  private interface Meeting {
    void begin() throws IOException;
  }

  /// Meets a host; what leads there is closed when that takes too long.
  private void inTime(Closeable way, Meeting meeting) throws IOException {
    var met = new AtomicBoolean();
    Thread.startVirtualThread(
        () -> {
          try {
            Thread.sleep(longestGreeting);
            if (!met.get()) {
              way.close();
            }
          } catch (InterruptedException | IOException alreadyGone) {
            return;
          }
        });
    meeting.begin();
    met.set(true);
  }
}
