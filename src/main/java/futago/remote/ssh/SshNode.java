package futago.remote.ssh;

import futago.command.Run;
import futago.command.Shell;
import futago.log.DebugLog;
import futago.remote.CommandResult;
import futago.remote.Forward;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.remote.RemoteException.Kind;
import futago.remote.RemoteNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// A node reached over SSH, which runs several commands concurrently. A command that is slow, hangs
/// or cannot be killed fails by itself, and leaves the connection to the others. A command that
/// might have started is never retried.
final class SshNode implements RemoteNode {
  /// OpenSSH allows ten sessions per connection (sshd_config(5), MaxSessions); two are reserved for
  /// killing commands.
  private static final int MAX_CONCURRENT_COMMANDS = 8;

  private static final int MAX_CONCURRENT_KILLS = 2;

  /// How long a command queues behind others. They might hang, so it then starts anyway, if
  /// necessary on another connection.
  private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(5);

  /// The timeout for starting a command, including a reconnect. It is longer than any single
  /// timeout involved.
  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

  private static final int LONGEST_LOGGED_SCRIPT = 1000;

  private final String name;
  private final String user;
  private final SshConnections connections;
  private final BiConsumer<String, Throwable> failureLog;
  private final Semaphore commands = new Semaphore(MAX_CONCURRENT_COMMANDS, true);
  private final Semaphore kills = new Semaphore(MAX_CONCURRENT_KILLS, true);
  private volatile Privilege privilege = new Privilege.None();
  private volatile boolean closed;

  /// Whether the login shell is known to run commands.
  private volatile boolean runsCommands;

  /// Creates the node and connects immediately.
  ///
  /// @param user the login user
  SshNode(
      String name,
      String user,
      SshConnections.Dialer dialer,
      BiConsumer<String, Throwable> failureLog)
      throws RemoteException {
    this.name = name;
    this.user = user;
    this.failureLog = failureLog;
    this.connections = new SshConnections(name, dialer);
  }

  /// Detects how to become root, and uses that method for all later commands.
  void becomeRoot(SudoProbe probe) throws RemoteException, InterruptedException {
    privilege = probe.find((run, tried) -> run(run, OutputListener.NONE, tried));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public CommandResult run(Run run, OutputListener output)
      throws RemoteException, InterruptedException {
    Privilege as = privilege;
    try {
      return run(run, output, as);
    } catch (CommandNotStartedException e) {
      throw e.toRemoteException(name, user, as);
    }
  }

  private CommandResult run(Run run, OutputListener output, Privilege as)
      throws RemoteException, InterruptedException, CommandNotStartedException {
    String id = UUID.randomUUID().toString();
    Execution execution = execution(run, id, as, output, !runsCommands);
    boolean hasSlot = commands.tryAcquire(QUEUE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    long start = System.nanoTime();
    String outcome = "no exit status";
    try {
      var carrier = new AtomicReference<SshConnection>();
      execution.begin(() -> connections.openSession(carrier::set));
      CommandResult result = result(execution, run, id, as, carrier::get);
      runsCommands = true;
      outcome = "exit status " + result.status();
      return result;
    } catch (RemoteException e) {
      outcome = e.kind().toString();
      if (e.kind() == Kind.CONNECTION_LOST && !closed) {
        failureLog.accept(name + ": connection lost", e);
      }
      throw e;
    } finally {
      if (hasSlot) {
        commands.release();
      }
      logCommand(run, outcome, Duration.ofNanos(System.nanoTime() - start));
    }
  }

  /// Leaves out the command's input and output, which can contain secrets.
  private void logCommand(Run run, String outcome, Duration duration) {
    if (DebugLog.isVerbose()) {
      DebugLog.note(
          "%s: %s after %s ms, as %s: %s"
              .formatted(name, outcome, duration.toMillis(), run.user(), abbreviated(run)));
    }
  }

  /// Omits a long script, which would push its arguments beyond the end of the log line.
  private static String abbreviated(Run run) {
    var argv = new ArrayList<>(run.argv());
    if (run.isScript() && argv.get(2).length() > LONGEST_LOGGED_SCRIPT) {
      argv.set(2, "[script of " + argv.get(2).lines().count() + " lines]");
    }
    return Shell.quote(argv);
  }

  private static Execution execution(
      Run run, String id, Privilege as, OutputListener output, boolean first) {
    var envelope = new CommandEnvelope("FUTAGO_RUN=" + id);
    return new Execution(
        as.line(Shell.argvForRoot(run), envelope),
        CommandInput.of(run.input(), as),
        envelope,
        output,
        first && !(as instanceof Privilege.SudoWithPassword));
  }

  private CommandResult result(
      Execution execution, Run run, String id, Privilege as, Supplier<SshConnection> carrier)
      throws RemoteException, InterruptedException, CommandNotStartedException {
    try {
      execution.awaitStart(START_TIMEOUT);
    } catch (TimeoutException e) {
      execution.cancelIfNotSent();
      execution.abandon();
      throw lost(execution, e);
    } catch (IOException e) {
      throw lost(execution, e);
    } catch (InterruptedException e) {
      kill(execution, id, as);
      throw e;
    }
    try {
      return execution.awaitEnd(run.timeout());
    } catch (TimeoutException e) {
      // Read this before the kill: output caused by the kill would not show what the command was
      // waiting for.
      String lastLine = execution.lastLine();
      kill(execution, id, as);
      throw timedOut(run, lastLine);
    } catch (IOException e) {
      // A command must outlive its connection, so the kill uses no other one.
      if (carrier.get().isAlive()) {
        kill(execution, id, as, carrier.get()::startSession);
      }
      throw lost(execution, e);
    } catch (InterruptedException e) {
      kill(execution, id, as);
      throw e;
    }
  }

  /// Kills a command that the caller no longer waits for. If the node is too slow even for that,
  /// the command is abandoned.
  private void kill(Execution execution, String id, Privilege as) throws InterruptedException {
    kill(execution, id, as, connections::openSession);
  }

  private void kill(Execution execution, String id, Privilege as, Execution.SessionOpener opener)
      throws InterruptedException {
    if (execution.cancelIfNotSent()) {
      return;
    }
    Run killCommand = RemoteKill.of(id);
    Execution killer =
        execution(killCommand, UUID.randomUUID().toString(), as, OutputListener.NONE, false);
    kills.acquire();
    try {
      killer.begin(opener);
      killer.awaitEnd(killCommand.timeout());
    } catch (RemoteException | IOException | TimeoutException | CommandNotStartedException e) {
      DebugLog.note(name + ": could not kill a command: " + e);
    } finally {
      kills.release();
      killer.abandon();
      execution.abandon();
    }
  }

  @Override
  public Forward forward(String host, int port) throws IOException {
    return new SshForward(name, () -> connections.withoutQueuing().openDirect(host, port));
  }

  @Override
  public Forward reverseForward(String host, int port) throws RemoteException, IOException {
    return connections.responsiveOrNew().reverseForward(host, port);
  }

  @Override
  public void close() {
    closed = true;
    connections.close();
  }

  private RemoteException lost(Execution execution, Exception cause) {
    return execution.maybeStarted()
        ? RemoteException.of(
            name, Kind.CONNECTION_LOST, cause, "remote.connection-lost", execution.lastLine())
        : RemoteException.of(
            name,
            Kind.CONNECTION_LOST,
            cause,
            "remote.connection-gone",
            ConnectErrors.reason(cause));
  }

  private RemoteException timedOut(Run run, String lastLine) {
    String seconds = String.valueOf(run.timeout().toSeconds());
    return RemoteException.of(
        name, Kind.DEADLINE_PASSED, null, "remote.deadline-passed", seconds, lastLine);
  }
}
