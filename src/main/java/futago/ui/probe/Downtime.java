package futago.ui.probe;

import futago.cluster.health.History;
import futago.cluster.health.Incident;
import futago.ui.theme.Value;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.value.ObservableValue;

/// The current or the last outage: measured by the test client if it was writing, otherwise as the
/// nodes have recorded it, and estimated from polling only if they record nothing. Use on the
/// JavaFX thread only.
public final class Downtime {
  /// A write that hangs is reported only when it times out, so silence counts as an outage too.
  private static final Duration LONGEST_SILENCE = Duration.ofMillis(1500);

  /// An older outage would be taken for the effect of whatever is happening now.
  private static final Duration RECENT = Duration.ofMinutes(2);

  /// A poll that waited for a lost node reports what it saw this much earlier.
  private static final Duration LONGEST_POLL = Duration.ofSeconds(20);

  private final ProbeModel probe;
  private final PolledOutages polled;
  private final ObservableValue<History> history;
  private final InstantSource clock;
  private final Duration longestSilence;
  private final Value<Reading> reading = new Value<>(Reading.NONE);
  private long acknowledged;
  private Instant lastWrite = Instant.MIN;
  private int polledWhenMeasured;

  /// Where a figure comes from.
  public enum Source {
    CLIENT,
    NODES,
    /// It is only an upper bound.
    POLLS
  }

  /// What the counter shows.
  ///
  /// @param millis the duration of the last outage that is over; 0 for none
  /// @param since the start of the outage that is in progress
  public record Reading(long millis, Optional<Instant> since, Source source) {
    public static final Reading NONE = new Reading(0, Optional.empty(), Source.POLLS);

    public boolean measured() {
      return source == Source.CLIENT;
    }

    /// Returns a reading that no longer counts.
    public Reading stoppedAt(Instant now) {
      return since
          .map(start ->
              new Reading(Duration.between(start, now).toMillis(), Optional.empty(), source))
          .orElse(this);
    }
  }

  /// @param clock the nodes' clock
  /// @param speed the nodes' seconds per real second
  public Downtime(
      ProbeModel probe,
      PolledOutages polled,
      ObservableValue<History> history,
      InstantSource clock,
      double speed) {
    this.history = history;
    this.probe = probe;
    this.polled = polled;
    this.clock = clock;
    longestSilence =
        Duration.ofMillis((long) (LONGEST_SILENCE.toMillis() * Math.max(1, speed / 2)));
    Stream.of(probe.state(), probe.timeline().shown(), polled.shown(), history)
        .forEach(source -> source.addListener((_, _, _) -> update()));
  }

  public ReadOnlyObjectProperty<Reading> reading() {
    return reading;
  }

  /// Whether the test client knows better than the last poll if clients can write.
  public boolean isDecidedByClient() {
    return isMeasuring() || pollsLagBehind();
  }

  /// Whether the polls still report an outage that the test client has just seen end.
  private boolean pollsLagBehind() {
    AvailabilityTimeline polls = polled.shown().get();
    Instant now = clock.instant();
    return polls.down()
        && acknowledged > 0
        && !probe.timeline().shown().get().down()
        && now.minusMillis(polls.lastOutageMillis()).isBefore(lastWrite)
        && now.isBefore(lastWrite.plus(LONGEST_POLL));
  }

  /// Whether the test client is running and has committed rows.
  private boolean isMeasuring() {
    return probe.state().get() instanceof ProbeModel.State.Running && acknowledged > 0;
  }

  private void update() {
    AvailabilityTimeline client = probe.timeline().shown().get();
    AvailabilityTimeline polls = polled.shown().get();
    Instant now = clock.instant();
    if (client.acknowledged() != acknowledged) {
      acknowledged = client.acknowledged();
      lastWrite = now;
    }
    if (probe.isBusy() || pollsLagBehind()) {
      polledWhenMeasured = polls.outages();
    }
    var measured = new Reading(client.lastOutageMillis(), Optional.empty(), Source.CLIENT);
    if (isMeasuring()) {
      boolean stalled = client.down() || lastWrite.plus(longestSilence).isBefore(now);
      reading.set(stalled ? new Reading(0, Optional.of(lastWrite), Source.CLIENT) : measured);
    } else if (acknowledged > 0
        && !client.down()
        && polls.outages() == polledWhenMeasured
        && (probe.isBusy() || pollsLagBehind() || !polls.down())) {
      reading.set(measured);
    } else if (polls.down()) {
      Instant since =
          history
              .getValue()
              .lastOutage()
              .filter(Incident::ongoing)
              .map(Incident::start)
              .or(reading.get()::since)
              .orElse(now.minusMillis(polls.lastOutageMillis()));
      reading.set(new Reading(0, Optional.of(since), Source.POLLS));
    } else {
      reading.set(lastOutage().filter(_ -> hasRecentOutage(polls)).orElse(Reading.NONE));
    }
  }

  /// The last outage that the polls have seen end. Empty until the nodes' record of it is read.
  Optional<Reading> lastOutage() {
    AvailabilityTimeline polls = polled.shown().get();
    if (!history.getValue().isRecorded()) {
      return Optional.of(new Reading(polls.lastOutageMillis(), Optional.empty(), Source.POLLS));
    }
    return history
        .getValue()
        .lastOutage()
        .filter(outage -> !outage.ongoing())
        .filter(outage ->
            polled
                .lastOutageStart()
                .filter(start -> outage.end().plus(LONGEST_POLL).isAfter(start))
                .isPresent())
        .map(outage -> new Reading(1000 * outage.seconds(), Optional.empty(), Source.NODES));
  }

  private static boolean hasRecentOutage(AvailabilityTimeline polls) {
    return polls.intervals().stream()
        .anyMatch(each ->
            !each.available() && polls.untilMillis() - each.untilMillis() < RECENT.toMillis());
  }
}
