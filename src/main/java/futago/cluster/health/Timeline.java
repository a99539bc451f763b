package futago.cluster.health;

import futago.cluster.model.ClientAccess;
import futago.cluster.model.ClientCheck;
import futago.cluster.model.HistoryLogs;
import futago.cluster.model.HistoryRecord;
import futago.cluster.model.OutageCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Merges the logs of both nodes into periods, evaluated by the same rules as the live status.
/// `alert/story.sh` does the same.
final class Timeline {
  /// The nodes notice a change up to a few seconds apart. A longer disagreement is a network fault.
  private static final Duration LONGEST_LAG = Duration.ofSeconds(30);

  /// Whether clients could write.
  enum State {
    UP,
    DOWN,
    /// Only one node gets no answer. That is the start of an outage if one follows.
    DOUBTFUL,
    UNOBSERVED
  }

  /// A period without any change.
  ///
  /// @param active the active node, if the database was up
  /// @param symptom the cause that the checks alone suggest, if the database was down
  record Period(
      Instant start, Instant end, State state, Optional<String> active, OutageCause symptom) {}

  private final HistoryLogs logs;
  private final Map<String, HistoryRecord> current = new TreeMap<>();

  /// Set while the active node's last record says that writes fail.
  private Optional<ClientAccess> failedWrites = Optional.empty();

  /// The node on which the database was last up.
  private Optional<String> lastActive = Optional.empty();

  private Timeline(HistoryLogs logs) {
    this.logs = logs;
  }

  /// The periods since the database was first up.
  static List<Period> of(HistoryLogs logs) {
    return settled(new Timeline(logs).periods()).stream()
        .dropWhile(period -> period.state() != State.UP)
        .toList();
  }

  private static List<Period> settled(List<Period> periods) {
    var settled = new ArrayList<Period>();
    State next = State.UP;
    for (Period period : periods.reversed()) {
      State doubted = next == State.DOWN ? State.DOWN : State.UP;
      next = period.state() == State.DOUBTFUL ? doubted : period.state();
      settled.add(
          new Period(period.start(), period.end(), next, period.active(), period.symptom()));
    }
    return settled.reversed();
  }

  private List<Period> periods() {
    List<HistoryRecord> changes =
        logs.records().stream().filter(record -> !(record instanceof HistoryRecord.Clue)).toList();
    var periods = new ArrayList<Period>();
    for (int i = 0; i < changes.size(); i++) {
      HistoryRecord change = changes.get(i);
      current.put(change.node(), change);
      boolean last = i + 1 == changes.size();
      Instant end = last ? logs.now() : changes.get(i + 1).time();
      if (end.isAfter(change.time()) || (last && end.equals(change.time()))) {
        periods.add(judge(change.time(), end));
      }
    }
    return periods;
  }

  private Period judge(Instant start, Instant end) {
    List<ClientCheck> checks =
        current.values().stream()
            .flatMap(record ->
                record instanceof HistoryRecord.Checked checked
                    ? Stream.of(checked.check())
                    : Stream.empty())
            .toList();
    ClientAccess access = ClientAccess.of(checks);
    boolean isDisputed = access == ClientAccess.PARTIAL;
    if (isDisputed) {
      // A busy node's own check can time out. A long disagreement might be the standby's cable.
      boolean lagging = Duration.between(start, end).compareTo(LONGEST_LAG) < 0;
      access =
          lagging
              ? ClientAccess.of(
                  checks.stream().filter(check -> check.result() == ClientCheck.Result.OK).toList())
              : ClientAccess.UNKNOWN;
    }
    access = rememberFailedWrites(access);
    if (access.isFailing()) {
      return new Period(start, end, State.DOWN, Optional.empty(), symptom(access, checks));
    }
    if (access != ClientAccess.UNKNOWN) {
      lastActive = active(checks);
      State state = isDisputed ? State.DOUBTFUL : State.UP;
      return new Period(start, end, state, lastActive, OutageCause.UNKNOWN);
    }
    boolean bothOff = nodesOff() == logs.nodes().size();
    return new Period(
        start,
        end,
        bothOff ? State.DOWN : State.UNOBSERVED,
        Optional.empty(),
        OutageCause.BOTH_OFF);
  }

  /// A node with a hanging disk reboots and loses its last records. Successful reads from the
  /// standby during that time do not end the outage.
  private ClientAccess rememberFailedWrites(ClientAccess access) {
    if (access == ClientAccess.STALLED || access == ClientAccess.READ_ONLY) {
      failedWrites = Optional.of(access);
    } else if (access != ClientAccess.ANSWERING || nodesOff() == 0) {
      failedWrites = Optional.empty();
    }
    return failedWrites.orElse(access);
  }

  private long nodesOff() {
    return current.values().stream()
        .filter(record -> record instanceof HistoryRecord.Gap gap && gap.off())
        .count();
  }

  private OutageCause symptom(ClientAccess access, List<ClientCheck> checks) {
    boolean worksLocally =
        checks.stream()
            .anyMatch(check -> check.active() && check.result() == ClientCheck.Result.OK);
    return switch (access) {
      case REJECTING -> OutageCause.REJECTING;
      case READ_ONLY -> OutageCause.READ_ONLY;
      case STALLED -> OutageCause.STALLED;
      case DOWN ->
          worksLocally || onlyLastActiveIsCutOff(checks)
              ? OutageCause.NETWORK_LOST
              : OutageCause.UNKNOWN;
      case WRITABLE, ANSWERING, UNKNOWN, PARTIAL -> OutageCause.UNKNOWN;
    };
  }

  /// `futago-guard` can stop the database on such a node before the standby's check times out.
  private boolean onlyLastActiveIsCutOff(List<ClientCheck> checks) {
    List<String> cutOff =
        checks.stream()
            .filter(check -> check.network() != ClientCheck.Network.OK)
            .map(ClientCheck::node)
            .toList();
    return checks.size() == 2
        && cutOff.size() == 1
        && lastActive.equals(Optional.of(cutOff.getFirst()));
  }

  /// If only the standby's log is available, the database was on its peer. In a split brain, no
  /// single node has it.
  private Optional<String> active(List<ClientCheck> checks) {
    List<ClientCheck> answered =
        checks.stream().filter(check -> check.result() == ClientCheck.Result.OK).toList();
    List<String> active =
        answered.stream().filter(ClientCheck::active).map(ClientCheck::node).toList();
    if (!active.isEmpty()) {
      return Optional.of(active.getFirst()).filter(_ -> active.size() == 1);
    }
    return logs.nodes().stream()
        .filter(node -> answered.stream().noneMatch(check -> check.node().equals(node)))
        .findFirst();
  }
}
