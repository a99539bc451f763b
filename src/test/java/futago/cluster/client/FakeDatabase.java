package futago.cluster.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// A fake database with a virtual clock. A write takes 10 ms, and a failure takes 500 ms.
public final class FakeDatabase implements ProbeTarget, ProbeConnection, ProbeClock {
  private final Set<Long> rows = new TreeSet<>();
  private final List<long[]> outages = new ArrayList<>();
  private long millis;
  private long loses;
  private long commitsSilently;
  private boolean tableGone;
  private Runnable event = () -> {};

  /// Loses this row after acknowledging it.
  public void losing(long number) {
    loses = number;
  }

  /// Commits this row but loses the acknowledgment.
  public void committingSilently(long number) {
    commitsSilently = number;
  }

  /// Sets a callback that runs on every connection attempt, read, write and sleep.
  public void meanwhile(Runnable event) {
    this.event = event;
  }

  /// Returns whether the probe table was dropped and not recreated.
  public boolean hasNoTable() {
    return tableGone;
  }

  /// Schedules an outage, in milliseconds of the virtual clock.
  public void down(long from, long until) {
    outages.add(new long[] {from, until});
  }

  private void answer() throws ProbeException {
    event.run();
    if (outages.stream().anyMatch(out -> millis >= out[0] && millis < out[1])) {
      millis += 500;
      throw new ProbeException("down", null);
    }
  }

  @Override
  public ProbeConnection open() throws ProbeException {
    answer();
    tableGone = false;
    return this;
  }

  @Override
  public void write(long run, long number) throws ProbeException {
    answer();
    millis += 10;
    if (number != loses) {
      rows.add(number);
    }
    if (number == commitsSilently) {
      throw new ProbeException("the answer was lost", null);
    }
  }

  @Override
  public Set<Long> present(long run) throws ProbeException {
    answer();
    return rows;
  }

  @Override
  public void dropTable() {
    rows.clear();
    tableGone = true;
  }

  @Override
  public void close() {}

  @Override
  public Duration now() {
    return Duration.ofMillis(millis);
  }

  @Override
  public void sleepUntil(Duration time) throws InterruptedException {
    event.run();
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    millis = Math.max(millis, time.toMillis());
  }
}
