package futago.cluster.health;

import com.fasterxml.jackson.annotation.JsonIgnore;
import futago.cluster.model.HistoryLogs;
import futago.cluster.model.HistoryRecord;
import futago.cluster.model.OutageCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The outages and failovers that the nodes have recorded, and the availability that results.
///
/// @param incidents oldest first
/// @param availability for the last 30 and 365 days; empty if the nodes record no history
public record History(List<Incident> incidents, List<Uptime> availability) {
  /// The history of a cluster that records none.
  public static final History NONE = new History(List.of(), List.of());

  /// A node logs possible causes in the background, when an outage begins and when it ends.
  private static final Duration CLUE_LEAD = Duration.ofSeconds(3);

  private static final Duration CLUE_DELAY = Duration.ofSeconds(20);

  private static final Set<OutageCause> FAULTS_OF_MACHINES =
      Set.of(OutageCause.BOTH_OFF, OutageCause.NETWORK_LOST);

  public History {
    incidents = List.copyOf(incidents);
    availability = List.copyOf(availability);
  }

  /// Evaluates the logs.
  public static History of(HistoryLogs logs) {
    if (logs.read().isEmpty()) {
      return NONE;
    }
    List<Timeline.Period> periods = afterBuildTests(Timeline.of(logs), logs);
    return new History(
        Stream.concat(withFencing(periods, logs).stream(), DiskIncidents.of(logs).stream())
            .sorted(Comparator.comparing(Incident::start))
            .toList(),
        Stream.of(30, 365).map(days -> uptime(days, periods, logs.now())).toList());
  }

  private static List<Timeline.Period> afterBuildTests(
      List<Timeline.Period> periods, HistoryLogs logs) {
    Instant end =
        incidents(periods, logs).stream()
            .filter(incident -> incident.cause() == OutageCause.BUILD_TEST && !incident.ongoing())
            .map(Incident::end)
            .reduce(Instant.MIN, (_, last) -> last);
    return periods.stream()
        .dropWhile(period -> period.start().isBefore(end) || period.state() != Timeline.State.UP)
        .toList();
  }

  /// Returns the last outage, which might not be over.
  public Optional<Incident> lastOutage() {
    return incidents.reversed().stream()
        .filter(incident -> incident.ongoing() || incident.seconds() > 0)
        .findFirst();
  }

  /// Whether the nodes record a history.
  @JsonIgnore
  public boolean isRecorded() {
    return !availability.isEmpty();
  }

  private static List<Incident> incidents(List<Timeline.Period> periods, HistoryLogs logs) {
    var incidents = new ArrayList<Incident>();
    var sinceUp = new ArrayList<Timeline.Period>();
    String active =
        periods.stream()
            .flatMap(period -> period.active().stream())
            .findFirst()
            .orElse(logs.nodes().getFirst());
    for (Timeline.Period period : periods) {
      if (period.state() != Timeline.State.UP) {
        sinceUp.add(period);
        continue;
      }
      String next = period.active().orElse(active);
      if (!downIn(sinceUp).isEmpty() || !next.equals(active)) {
        incidents.add(incident(sinceUp, period.start(), active, Optional.of(next), logs));
      }
      sinceUp.clear();
      active = next;
    }
    if (!downIn(sinceUp).isEmpty()) {
      incidents.add(incident(sinceUp, logs.now(), active, Optional.empty(), logs));
    }
    return incidents;
  }

  private static List<Timeline.Period> downIn(List<Timeline.Period> periods) {
    return periods.stream().filter(period -> period.state() == Timeline.State.DOWN).toList();
  }

  private static Incident incident(
      List<Timeline.Period> sinceUp,
      Instant end,
      String from,
      Optional<String> to,
      HistoryLogs logs) {
    List<Timeline.Period> down = downIn(sinceUp);
    boolean partial = down.size() < sinceUp.size() && logs.read().size() < logs.nodes().size();
    Instant start = down.isEmpty() ? end : down.getFirst().start();
    Stream<OutageCause> clues =
        logs.records().stream()
            .filter(record ->
                !record.time().isBefore(start.minus(CLUE_LEAD))
                    && !record.time().isAfter(end.plus(CLUE_DELAY)))
            .flatMap(record ->
                record instanceof HistoryRecord.Clue clue ? Stream.of(clue) : Stream.empty())
            .filter(clue -> clue.subject().equals("-") || clue.subject().equals(from))
            .map(HistoryRecord.Clue::cause)
            .filter(cause -> cause != OutageCause.FENCED && !cause.isDiskEvent());
    // A server that is starting rejects connections, which is not why it was down.
    Stream<OutageCause> symptoms =
        Stream.concat(
            down.stream().limit(1).map(Timeline.Period::symptom),
            down.stream().map(Timeline.Period::symptom).filter(FAULTS_OF_MACHINES::contains));
    OutageCause cause =
        Stream.concat(clues, symptoms).min(Comparator.naturalOrder()).orElse(OutageCause.UNKNOWN);
    long seconds =
        down.stream()
            .mapToLong(period -> Duration.between(period.start(), period.end()).toSeconds())
            .sum();
    return new Incident(start, seconds, to.isEmpty(), cause, from, to, Optional.empty(), partial);
  }

  /// Adds each fencing to the outage that it was part of, or else as an incident of its own.
  private static List<Incident> withFencing(List<Timeline.Period> periods, HistoryLogs logs) {
    var all = new ArrayList<>(incidents(periods, logs));
    for (HistoryRecord record : logs.records()) {
      if (record
              instanceof
              HistoryRecord.Clue(Instant time, String node, OutageCause cause, String target)
          && cause == OutageCause.FENCED) {
        var fencing = new Fencing(node, target, time);
        all.stream()
            .filter(outage -> outage.fencing().isEmpty() && isDuring(outage, time))
            .findFirst()
            .ifPresentOrElse(
                outage -> all.set(all.indexOf(outage), outage.with(fencing)),
                () -> all.add(Incident.of(fencing, wasServing(node, time, periods))));
      }
    }
    return all;
  }

  private static boolean wasServing(String node, Instant time, List<Timeline.Period> periods) {
    return periods.stream()
        .anyMatch(period ->
            period.state() == Timeline.State.UP
                && period.active().equals(Optional.of(node))
                && !time.isBefore(period.start())
                && !time.isAfter(period.end()));
  }

  private static boolean isDuring(Incident outage, Instant time) {
    return !time.isBefore(outage.start().minus(CLUE_DELAY))
        && !time.isAfter(outage.end().plus(CLUE_DELAY));
  }

  private static Uptime uptime(int days, List<Timeline.Period> periods, Instant now) {
    Instant since = now.minus(Duration.ofDays(days));
    long down = secondsIn(Timeline.State.DOWN, periods, since);
    return new Uptime(days, down + secondsIn(Timeline.State.UP, periods, since), down);
  }

  private static long secondsIn(
      Timeline.State state, List<Timeline.Period> periods, Instant since) {
    return periods.stream()
        .filter(period -> period.state() == state && period.end().isAfter(since))
        .mapToLong(period ->
            Duration.between(period.start().isAfter(since) ? period.start() : since, period.end())
                .toSeconds())
        .sum();
  }
}
