package futago.cluster.client;

import java.time.Duration;

/// The talk's table of availability levels, with the downtime that each allows in a year of 365
/// days.
public enum Availability {
  /// 99 %.
  TWO_NINES("99", 100),
  /// 99.9 %.
  THREE_NINES("99.9", 1_000),
  /// 99.99 %.
  FOUR_NINES("99.99", 10_000),
  /// 99.999 %.
  FIVE_NINES("99.999", 100_000);

  private static final long YEAR_MILLIS = Duration.ofDays(365).toMillis();

  private final String percent;
  private final long share;

  Availability(String percent, long share) {
    this.percent = percent;
    this.share = share;
  }

  /// The percentage, as the talk writes it.
  public String percent() {
    return percent;
  }

  /// The allowed downtime per year, in milliseconds.
  public long downMillis() {
    return YEAR_MILLIS / share;
  }

  /// How many outages of the given length the level allows per year.
  ///
  /// @param outageMillis the length of one outage; must be positive
  public long outagesPerYear(long outageMillis) {
    return downMillis() / outageMillis;
  }
}
