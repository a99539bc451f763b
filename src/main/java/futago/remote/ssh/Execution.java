package futago.remote.ssh;

import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.direct.Session;

/// One execution of a remote command. All SSHJ calls run on dedicated threads that are never
/// interrupted, so the waiting thread can be interrupted at any time without damaging the
/// connection.
final class Execution {
  /// How long to keep a silent channel open after the command has exited, if a background process
  /// still holds its output streams.
  private static final Duration LINGER = Duration.ofSeconds(3);

  /// How long to wait for the command to start if the login shell has printed something. After
  /// that, the shell is assumed to be an interactive menu.
  private static final Duration LOGIN_SHELL_TIMEOUT = Duration.ofSeconds(15);

  /// The status to report if the server sends none; `ssh` also uses 255.
  private static final int NO_STATUS = 255;

  private static final int POLL_MS = 250;

  /// Signal names, indexed by signal number.
  private static final List<String> SIGNALS =
      List.of("0 HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM".split(" "));

  private final String line;
  private final CommandInput input;
  private final boolean first;
  private final OutputPump.Shared shared;
  private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.WAITING);
  private final CompletableFuture<Void> started = new CompletableFuture<>();
  private final CompletableFuture<CommandResult> ended = new CompletableFuture<>();

  private volatile boolean abandoned;

  private enum Phase {
    WAITING,
    STARTED,
    GIVEN_UP
  }

  /// Opens a session channel, reconnecting if necessary.
  @FunctionalInterface
  interface SessionOpener {
    Session open() throws RemoteException, IOException;
  }

  /// @param first whether the login shell is not yet known to run commands. If so, input is held
  ///   back until the command starts, because a login menu would read it as a selection
  Execution(
      String line,
      CommandInput input,
      CommandEnvelope envelope,
      OutputListener listener,
      boolean first) {
    this.line = line;
    this.input = input;
    this.first = first;
    this.shared = new OutputPump.Shared(listener, envelope.startMarker());
  }

  /// Starts the command on a new thread.
  void begin(SessionOpener opener) {
    Thread.ofVirtual().name("futago-command").start(() -> drive(opener));
  }

  /// Waits until the server has accepted the command.
  void awaitStart(Duration timeout)
      throws RemoteException, IOException, InterruptedException, TimeoutException {
    await(started, timeout);
  }

  /// Waits until the command exits.
  ///
  /// @throws CommandNotStartedException if the login shell, a forced command or sudo exited before
  ///   the command started
  CommandResult awaitEnd(Duration timeout)
      throws RemoteException,
          IOException,
          InterruptedException,
          TimeoutException,
          CommandNotStartedException {
    CommandResult result = await(ended, timeout);
    if (!shared.begun()) {
      throw new CommandNotStartedException(result);
    }
    if (shared.listenerFailure() != null) {
      throw shared.listenerFailure();
    }
    return result;
  }

  /// Cancels the command if it has not been sent yet.
  ///
  /// @return false if it has been sent, and must therefore be killed on the node
  boolean cancelIfNotSent() {
    return phase.compareAndSet(Phase.WAITING, Phase.GIVEN_UP);
  }

  /// Closes the channel, if it is still open, when the caller no longer waits for the command.
  void abandon() {
    abandoned = true;
  }

  /// Whether the command might have started on the node.
  boolean maybeStarted() {
    return phase.get() == Phase.STARTED;
  }

  /// The last nonblank line of output, or an empty string.
  String lastLine() {
    return shared.lastLine();
  }

  private void drive(SessionOpener opener) {
    try (Session session = opener.open()) {
      if (!phase.compareAndSet(Phase.WAITING, Phase.STARTED)) {
        return;
      }
      Session.Command command = session.exec(line);
      started.complete(null);
      ended.complete(follow(command));
    } catch (RemoteException | IOException | RuntimeException | Error e) {
      started.completeExceptionally(e);
      ended.completeExceptionally(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException("nobody interrupts this thread", e);
    }
  }

  private CommandResult follow(Session.Command command) throws IOException, InterruptedException {
    var out = new OutputPump(command.getInputStream(), OutputListener.Stream.OUT, shared);
    var err = new OutputPump(command.getErrorStream(), OutputListener.Stream.ERR, shared);
    Thread outReader = Thread.startVirtualThread(out);
    Thread errReader = Thread.startVirtualThread(err);
    var feed = new InputFeed(command, input, () -> !first || shared.begun());
    Thread feeder = Thread.startVirtualThread(feed);
    awaitClose(command, () -> feed.failure().or(out::failure).or(err::failure));
    outReader.join();
    errReader.join();
    feeder.join();
    return new CommandResult(status(command), out.text(), err.text());
  }

  private void awaitClose(Session.Command command, Supplier<Optional<IOException>> streamError)
      throws ConnectionException, IOException {
    long start = System.nanoTime();
    while (true) {
      try {
        command.join(POLL_MS, TimeUnit.MILLISECONDS);
        return;
      } catch (ConnectionException e) {
        if (!(e.getCause() instanceof TimeoutException)) {
          throw e;
        }
      }
      // Keep the channel open until the command has been killed. Closing it would send EOF, and the
      // command would treat truncated input as complete.
      streamError.get().ifPresent(ended::completeExceptionally);
      boolean over = command.getExitStatus() != null && shared.quietFor(LINGER);
      boolean menu = first && !shared.begun() && !shared.lastLine().isEmpty();
      if (abandoned
          || over
          || (menu && System.nanoTime() - start > LOGIN_SHELL_TIMEOUT.toNanos())) {
        command.close();
        return;
      }
    }
  }

  private int status(Session.Command command) throws IOException {
    if (command.getExitStatus() != null) {
      return command.getExitStatus();
    }
    if (command.getExitSignal() != null) {
      return 128 + Math.max(0, SIGNALS.indexOf(command.getExitSignal().name()));
    }
    if (!shared.begun()) {
      return NO_STATUS;
    }
    throw new IOException("the command ended without an exit status");
  }

  private static <T> T await(CompletableFuture<T> future, Duration timeout)
      throws RemoteException, IOException, InterruptedException, TimeoutException {
    try {
      return future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case RemoteException remote -> throw remote;
        case IOException io -> throw io;
        case RuntimeException runtime -> throw runtime;
        case Throwable other -> throw new IllegalStateException(other);
      }
    }
  }
}
