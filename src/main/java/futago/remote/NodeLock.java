package futago.remote;

import futago.command.Probe;
import futago.command.Run;
import futago.command.Template;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A lock that prevents two runs from working on the same node concurrently.
///
/// The lock is a directory on the node, created atomically, with a file that identifies the holder.
/// The holder touches that file as a heartbeat. The directory is under `/var/run`, so a reboot
/// clears it.
///
/// @param node the locked node
/// @param holder the run that holds the lock
public record NodeLock(RemoteNode node, LockHolder holder) {
  /// The lock directory on the node.
  public static final String PATH = "/var/run/futago.lock";

  /// Tests whether the lock is held and has a recent heartbeat.
  public static final Probe HELD =
      Probe.unchecked(
          "locked",
          "[ -e %1$s/holder ] && [ $(($(date +%%s) - $(stat -c %%Y %1$s/holder || echo 0))) -lt %2$d ]"
              .formatted(PATH, LockHolder.STALE_AFTER.toSeconds()));

  /// The interval between heartbeats.
  public static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(30);

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /// The result of trying to acquire the lock.
  public sealed interface Attempt {}

  /// The lock was acquired.
  ///
  /// @param replaced if another run's lock was broken: who held it, since when, and why it could be
  ///   broken
  public record Taken(NodeLock lock, Optional<Message> replaced) implements Attempt {}

  /// Another run holds the lock.
  ///
  /// @param message who holds it, since when, and what the user can do
  /// @param stale whether the holder might be dead, which allows breaking the lock
  public record Held(Message message, boolean stale) implements Attempt {}

  /// The confirmation token for breaking a node's lock. The user types it, or an option supplies
  /// it.
  public static String confirmationToken(String node) {
    return node + ":lock";
  }

  /// Tries to acquire a node's lock. If the holder has certainly ended, its lock is broken without
  /// confirmation.
  ///
  /// @param breakStale whether to break a stale lock
  /// @throws RemoteException if the lock script could not be run
  /// @throws LockFailedException if the lock cannot be created although no other run holds it
  public static Attempt acquire(RemoteNode node, LockHolder holder, boolean breakStale)
      throws RemoteException, InterruptedException, LockFailedException {
    holder.setAlive(true);
    Optional<Attempt> outcome = Optional.empty();
    try {
      outcome = Optional.of(attempt(node, holder, breakStale));
      return outcome.get();
    } finally {
      if (outcome.filter(Taken.class::isInstance).isEmpty()) {
        holder.setAlive(false);
      }
    }
  }

  private static Attempt attempt(RemoteNode node, LockHolder holder, boolean breakStale)
      throws RemoteException, InterruptedException, LockFailedException {
    List<String> output = runLockScript(node, holder, "");
    if (isTaken(output)) {
      return new Taken(new NodeLock(node, holder), Optional.empty());
    }
    long age = age(output);
    Optional<LockHolder> other =
        LockHolder.read(output.subList(Math.min(1, output.size()), output.size()));
    boolean stale = age > LockHolder.STALE_AFTER.toSeconds();
    boolean ended = other.map(LockHolder::hasEnded).orElse(false);
    if (ended || (stale && breakStale)) {
      // Break the lock only if the holder is unchanged: another run might have been faster.
      output = runLockScript(node, holder, other.map(LockHolder::id).orElse("-"));
      if (isTaken(output)) {
        String key = ended ? "remote.lock.replaced" : "remote.lock.taken-over";
        return new Taken(
            new NodeLock(node, holder), Optional.of(describe(key, node.name(), other, age)));
      }
    }
    return held(node.name(), other, age, stale);
  }

  /// Whether a message is that of a {@link Held} lock.
  public static boolean isReportedBy(Message message) {
    return Set.of("remote.lock.stale", "remote.lock.held").contains(message.key());
  }

  private static Held held(String node, Optional<LockHolder> other, long age, boolean stale) {
    return new Held(
        describe(stale ? "remote.lock.stale" : "remote.lock.held", node, other, age), stale);
  }

  private static Message describe(String key, String node, Optional<LockHolder> other, long age) {
    String owner = other.map(LockHolder::userAtHost).orElse("?");
    String description = other.map(LockHolder::description).orElse("?");
    String since = other.map(each -> each.since().toString()).orElse("?");
    return Message.of(key, node, owner, description, since, Long.toString(age));
  }

  private static boolean isTaken(List<String> output) {
    return output.equals(List.of("taken"));
  }

  private static long age(List<String> output) {
    String first = output.isEmpty() ? "" : output.getFirst();
    return first.matches("-?\\d{1,12}") ? Long.parseLong(first) : 0;
  }

  /// Runs the lock script. Its output is "taken", or the lock's age in seconds followed by the
  /// holder file.
  ///
  /// @param from the id of the holder whose lock to break; empty to break none, `-` for a corrupt
  ///   lock
  private static List<String> runLockScript(RemoteNode node, LockHolder holder, String from)
      throws RemoteException, InterruptedException, LockFailedException {
    CommandResult result =
        node.run(
            Run.script(
                    Template.render("scripts/lock.sh", Map.of()),
                    PATH,
                    holder.id(),
                    holder.write(),
                    from)
                .within(TIMEOUT));
    if (!result.succeeded()) {
      throw new LockFailedException(node.name(), result);
    }
    return result.output().lines().toList();
  }

  /// Thrown if the lock cannot be created on the node.
  public static final class LockFailedException extends Exception {
    private final String node;
    private final transient CommandResult result;

    LockFailedException(String node, CommandResult result) {
      super(node + ": " + result.error());
      this.node = node;
      this.result = result;
    }

    /// The node's name.
    public String node() {
      return node;
    }

    /// The exit status and output of the lock script.
    public CommandResult result() {
      return result;
    }
  }

  /// Sends a heartbeat.
  ///
  /// @return whether this run still holds the lock
  public boolean heartbeat() throws RemoteException, InterruptedException {
    return run("[ \"$(head -n 1 \"$1/holder\")\" = \"$2\" ] && touch \"$1/holder\"");
  }

  /// Sends a heartbeat, or acquires the lock again if a reboot has cleared it.
  ///
  /// @return whether this run holds the lock
  boolean renew() throws RemoteException, InterruptedException, LockFailedException {
    return heartbeat() || isTaken(runLockScript(node, holder, ""));
  }

  /// Releases the lock if this run still holds it.
  public void release() throws RemoteException, InterruptedException {
    try {
      boolean _ =
          run(
              "[ \"$(head -n 1 \"$1/holder\")\" = \"$2\" ] && mv -T \"$1\" \"$1.$2\" && rm -rf"
                  + " \"$1.$2\"");
    } finally {
      holder.setAlive(false);
    }
  }

  private boolean run(String script) throws RemoteException, InterruptedException {
    return node.run(Run.script(script, PATH, holder.id()).within(TIMEOUT)).succeeded();
  }
}
