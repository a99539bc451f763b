package futago.remote;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/// The holder of a node lock: one run of one Futago process.
///
/// @param id unique for each run
/// @param user the user who started the run
/// @param host the host name of the control machine
/// @param process the PID and the start time, which together identify the process even if the PID
///   is reused
/// @param description a description of the run, such as the name of the operation
/// @param since when the run started
public record LockHolder(
    String id, String user, String host, String process, String description, Instant since) {
  private static final Set<String> ALIVE = ConcurrentHashMap.newKeySet();
  private static final int FIELDS = 6;

  /// Creates the holder for a new run in this process.
  ///
  /// @param description a description of the run
  /// @param now the start time, which is only shown to users
  public static LockHolder forCurrentProcess(String description, Instant now) {
    return new LockHolder(
        UUID.randomUUID().toString(),
        System.getProperty("user.name", "?"),
        hostName(),
        name(ProcessHandle.current()),
        description,
        now);
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException nameless) {
      return "?";
    }
  }

  private static String name(ProcessHandle process) {
    return process.pid()
        + "@"
        + process.info().startInstant().map(Instant::toEpochMilli).map(String::valueOf).orElse("?");
  }

  /// Serializes this holder in the format that {@link #read} parses.
  String write() {
    return String.join(
        "\n", id, sanitize(user), sanitize(host), process, sanitize(description), since.toString());
  }

  private static String sanitize(String text) {
    return text.replaceAll("\\p{Cntrl}+", " ");
  }

  /// Parses the output of {@link #write}; empty if it is corrupt.
  static Optional<LockHolder> read(List<String> lines) {
    if (lines.size() < FIELDS) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new LockHolder(
              lines.get(0),
              sanitize(lines.get(1)),
              sanitize(lines.get(2)),
              lines.get(3),
              sanitize(lines.get(4)),
              Instant.parse(lines.get(5))));
    } catch (java.time.format.DateTimeParseException damaged) {
      return Optional.empty();
    }
  }

  /// Records whether this run currently holds locks.
  void setAlive(boolean now) {
    if (now) {
      ALIVE.add(id);
    } else {
      ALIVE.remove(id);
    }
  }

  /// Whether this run has certainly ended. That is known only for a run on this machine: either its
  /// process is gone, or it belongs to the current process, which has no such active run.
  boolean hasEnded() {
    if (!host.equals(hostName()) || host.equals("?") || process.endsWith("?")) {
      return false;
    }
    if (process.equals(name(ProcessHandle.current()))) {
      return !ALIVE.contains(id);
    }
    try {
      long pid = Long.parseLong(process.substring(0, process.indexOf('@')));
      return ProcessHandle.of(pid).map(LockHolder::name).filter(process::equals).isEmpty();
    } catch (NumberFormatException | IndexOutOfBoundsException notOurs) {
      return false;
    }
  }

  /// Returns `user@host`, for messages.
  String userAtHost() {
    return user + "@" + host;
  }

  /// How long a holder can go without a heartbeat before its lock is considered stale.
  static final Duration STALE_AFTER = Duration.ofMinutes(3);
}
