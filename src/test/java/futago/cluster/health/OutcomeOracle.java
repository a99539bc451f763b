package futago.cluster.health;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Compares what Futago has reported with what an independent client has experienced.
///
/// @param writes when the client's commits were acknowledged, in order
/// @param end when the client stopped trying
public record OutcomeOracle(List<Instant> writes, Instant end) {
  private static final Duration LONG_OUTAGE = Duration.ofSeconds(30);
  private static final Duration ALERT_DEADLINE = Duration.ofMinutes(3);

  /// A pause in the client's writes that counts as an interruption.
  private static final Duration INTERRUPTION = Duration.ofSeconds(1);

  /// Status views lag, so a view may report "down" for this long after an interruption.
  private static final Duration VIEW_LAG = Duration.ofSeconds(15);

  private static final Duration ALERT_LAG = Duration.ofSeconds(40);

  /// The status that a view showed at one time.
  ///
  /// @param overall as in `status --json`
  /// @param headline in English
  public record View(Instant time, String overall, String headline) {
    boolean saysHealthy() {
      return overall.equals("GOOD") || headline.startsWith("All is well");
    }

    boolean saysDown() {
      return overall.matches("DOWN|MOVING") || headline.contains("database is down");
    }
  }

  /// An alert and its arrival time.
  public record Alert(Instant time, String urgency, String text) {
    /// Returns whether the alert reports that clients cannot write.
    public boolean reportsOutage() {
      return urgency.equals("now")
          && text.matches(
              "(?s)(\\[Delayed[^]]*] )?(The database (is down|is rejecting)|Clients"
                  + " (cannot|might)|New connections to).*");
    }

    /// Returns whether the alert reports the end of an outage.
    public boolean endsOutage() {
      return text.contains("he database is accepting writes again");
    }

    /// Returns whether the alert tells of an outage that is over.
    boolean tellsOfOutage() {
      return text.contains(" took over after ") || text.contains(" without service.");
    }
  }

  /// A period without acknowledged writes.
  public record Gap(Instant start, Instant end) {
    public Duration length() {
      return Duration.between(start, end);
    }

    boolean hasLasted(Duration least, Instant time) {
      return !time.isBefore(start.plus(least)) && time.isBefore(end);
    }
  }

  /// The outages that must be reported.
  public List<Gap> longOutages() {
    return gaps(LONG_OUTAGE);
  }

  /// Returns the time by which the last alert about an outage must arrive.
  public Instant alertDeadline() {
    return longOutages().stream()
        .map(OutcomeOracle::deadline)
        .reduce(Instant.EPOCH, (_, last) -> last);
  }

  /// Every view that contradicts the client.
  public List<String> wrongViews(List<View> views) {
    List<Gap> outages = longOutages();
    List<Gap> interruptions = gaps(INTERRUPTION);
    return views.stream()
        .filter(view -> isObserved(view.time()))
        .filter(view ->
            (view.saysHealthy()
                    && outages.stream().anyMatch(gap -> gap.hasLasted(LONG_OUTAGE, view.time())))
                || (view.saysDown() && !wasInterrupted(interruptions, view.time(), VIEW_LAG)))
        .map(View::toString)
        .toList();
  }

  /// Returns every alert that contradicts the client, and every outage without an alert.
  public List<String> wrongAlerts(List<Alert> alerts) {
    var wrong = new ArrayList<String>();
    List<Gap> interruptions = gaps(INTERRUPTION);
    for (Alert alert :
        alerts.stream()
            .filter(each -> isObserved(each.time()) && !each.text().startsWith("[Delayed"))
            .toList()) {
      if (alert.text().contains("Resolved")
          && interruptions.stream()
              .anyMatch(gap -> gap.hasLasted(Duration.ofSeconds(10), alert.time()))) {
        wrong.add("resolved during an outage: " + alert);
      }
      if (alert.text().startsWith("The database is down")
          && !wasInterrupted(interruptions, alert.time(), ALERT_LAG)) {
        wrong.add("down while the client writes: " + alert);
      }
    }
    longOutages().stream()
        .filter(gap -> !isReported(gap, alerts))
        .forEach(gap -> wrong.add("no alert for " + gap));
    return wrong;
  }

  /// An outage also counts as reported if the previous one has not been reported as resolved.
  private static boolean isReported(Gap gap, List<Alert> alerts) {
    boolean stillOpen =
        alerts.stream()
            .filter(alert ->
                alert.time().isBefore(gap.start()) && (alert.reportsOutage() || alert.endsOutage()))
            .reduce((_, last) -> last)
            .filter(Alert::reportsOutage)
            .isPresent();
    return stillOpen
        || alerts.stream()
            .anyMatch(alert ->
                (alert.reportsOutage() || alert.tellsOfOutage())
                    && !alert.time().isBefore(gap.start())
                    && !alert.time().isAfter(deadline(gap)));
  }

  private static Instant deadline(Gap gap) {
    return gap.start().plus(LONG_OUTAGE).plus(ALERT_DEADLINE);
  }

  private boolean isObserved(Instant time) {
    return time.isAfter(writes.getFirst()) && time.isBefore(end);
  }

  /// Pacemaker announces a stop shortly before the client notices it.
  private static boolean wasInterrupted(List<Gap> interruptions, Instant time, Duration lag) {
    return interruptions.stream()
        .anyMatch(
            gap -> time.isAfter(gap.start().minusSeconds(3)) && time.isBefore(gap.end().plus(lag)));
  }

  private List<Gap> gaps(Duration least) {
    return IntStream.range(0, writes.size())
        .mapToObj(i -> new Gap(writes.get(i), i + 1 < writes.size() ? writes.get(i + 1) : end))
        .filter(gap -> gap.length().compareTo(least) >= 0)
        .toList();
  }
}
