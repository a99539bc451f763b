package futago.cluster.catalog;

import futago.cluster.health.StorageMessages;
import futago.cluster.sql.QueryException;
import futago.cluster.sql.Rows;
import futago.remote.RemoteException;
import futago.text.Message;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What PostgreSQL and its node are doing now.
///
/// @param sessions those that work, have a transaction open or block others; the blockers first
public record Activity(
    String node, NodeLoad load, Connections connections, List<Session> sessions) {
  private static final int BUSY_PERCENT = 90;

  /// The connections in use, and whether PostgreSQL times its statements.
  public record Connections(int used, int limit, Statistics statistics) {}

  /// The state of `pg_stat_statements`.
  public enum Statistics {
    LOADED,
    AFTER_RESTART,
    NOT_CONFIGURED
  }

  /// A statement with its total time since the statistics began.
  public record Statement(String login, String database, long calls, long millis, String text) {
    public Statement {
      text = StatementText.forDisplay(text);
    }
  }

  public static Activity read(ActiveServer server)
      throws QueryException, RemoteException, InterruptedException {
    NodeLoad load = NodeLoad.read(server);
    Rows rows = sessionRows(server);
    List<Session> all = rows.all("session", Session.class);
    Set<Integer> blockers =
        all.stream().flatMap(each -> each.blockedBy().stream()).collect(Collectors.toSet());
    return new Activity(
        server.node().name(),
        load,
        rows.single("connections", Connections.class),
        all.stream()
            .filter(each -> each.state() != Session.State.IDLE || blockers.contains(each.pid()))
            .sorted(
                Comparator.comparing(
                    each -> !blockers.contains(each.pid()) || !each.blockedBy().isEmpty()))
            .toList());
  }

  /// Finds a session, even an idle one.
  public static Optional<Session> session(ActiveServer server, int pid)
      throws QueryException, RemoteException, InterruptedException {
    return sessionRows(server).all("session", Session.class).stream()
        .filter(each -> each.pid() == pid)
        .findFirst();
  }

  private static Rows sessionRows(ActiveServer server)
      throws QueryException, RemoteException, InterruptedException {
    return Rows.query(server, ActiveServer.MAINTENANCE, "databases/sessions", Map.of());
  }

  /// Returns the statements that took the most time. The statistics must be loaded.
  public static List<Statement> slowest(ActiveServer server)
      throws QueryException, RemoteException, InterruptedException {
    return Rows.query(server, ActiveServer.MAINTENANCE, "databases/statements", Map.of())
        .all("statement", Statement.class);
  }

  /// Says why there are no statistics, if so.
  public Optional<Message> missingStatistics() {
    return switch (connections.statistics()) {
      case LOADED -> Optional.empty();
      case AFTER_RESTART -> Optional.of(Message.of("activity.statistics.after-restart"));
      case NOT_CONFIGURED -> Optional.of(Message.of("activity.statistics.not-configured"));
    };
  }

  /// Names the most likely reason for slowness.
  public Message verdict() {
    long blocked = sessions.stream().filter(each -> !each.blockedBy().isEmpty()).count();
    if (blocked > 0) {
      Session first = sessions.getFirst();
      return first.blockedBy().isEmpty() && blockedBy(first) > 0
          ? Message.of("activity.verdict.blocker", blocked, first.pid(), first.who())
          : Message.of("activity.verdict.blocked", blocked);
    }
    if (connections.used() * 100 >= connections.limit() * BUSY_PERCENT) {
      return Message.of("activity.verdict.connections");
    }
    boolean isDiskBusy = load.disk().filter(percent -> percent >= BUSY_PERCENT).isPresent();
    if ((isDiskBusy || load.cpu() >= BUSY_PERCENT)
        && sessions.stream().noneMatch(Session::runsStatement)) {
      return Message.of("activity.verdict.other-work", node);
    }
    if (isDiskBusy) {
      return Message.of("activity.verdict.disk", node);
    }
    if (load.cpu() >= BUSY_PERCENT) {
      return Message.of("activity.verdict.cpu", node);
    }
    return load.memory() >= BUSY_PERCENT
        ? Message.of("activity.verdict.memory", node)
        : Message.of("activity.verdict.quiet", node);
  }

  /// Describes the processors, the memory, the data disk and the connections.
  public List<Message> gauges() {
    return List.of(
        Message.of("activity.cpu", load.cpu(), load.processors()),
        Message.of("activity.memory", load.memory(), StorageMessages.size(load.memoryBytes())),
        load.disk()
            .map(percent -> Message.of("activity.disk", percent))
            .orElse(Message.of("activity.disk.unknown")),
        Message.of("activity.connections", connections.used(), connections.limit()));
  }

  /// Describes what a session does, and whom it holds up.
  public Message describe(Session session) {
    String blockers =
        session.blockedBy().stream().map(String::valueOf).collect(Collectors.joining(", "));
    Message state =
        switch (session.state()) {
          case RUNNING -> Message.of("activity.state.running");
          case ON_DISK -> Message.of("activity.state.on-disk");
          case BLOCKED ->
              session.blockedBy().contains(0)
                  ? Message.of("activity.state.blocked-by-prepared")
                  : Message.of("activity.state.blocked", blockers);
          case IN_TRANSACTION -> Message.of("activity.state.in-transaction");
          case IDLE -> Message.of("activity.state.idle");
        };
    long waiting = blockedBy(session);
    return waiting == 0 ? state : Message.of("activity.state.blocking", state, waiting);
  }

  private long blockedBy(Session blocker) {
    return sessions.stream().filter(each -> each.blockedBy().contains(blocker.pid())).count();
  }
}
