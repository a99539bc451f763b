package futago.cluster.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Tries several routes to one database in parallel on each login, and uses the first that
/// connects. A dead route therefore causes no delay, and no route has to be chosen in advance.
final class RacingTarget implements ProbeTarget {
  /// The first login might also have to open the SSH connections to the nodes.
  private static final Duration FIRST_LOGIN_TIMEOUT = Duration.ofSeconds(20);

  /// As long as a single route waits for the database.
  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(4);

  private final List<ProbeTarget> routes;

  /// The routes with a pending attempt, so that attempts on a dead route do not pile up.
  private final Set<ProbeTarget> busy = new HashSet<>();

  private final BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
  private boolean wanted;
  private boolean everConnected;

  RacingTarget(List<? extends ProbeTarget> routes) {
    this.routes = List.copyOf(new LinkedHashSet<>(routes));
  }

  /// The result of an attempt on one route.
  private sealed interface Answer {}

  private record Open(ProbeConnection connection) implements Answer {}

  private record Closed(ProbeException why) implements Answer {}

  /// After the first successful login, the first failure fails the call, because waiting for a
  /// slower route would inflate the measured outage. The next login uses the slower route's result.
  @Override
  public ProbeConnection open() throws ProbeException {
    startAttempts();
    try {
      return first(
          everConnected ? 1 : routes.size(), everConnected ? LOGIN_TIMEOUT : FIRST_LOGIN_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ProbeException("interrupted", e);
    }
  }

  /// Starts an attempt on every idle route. Afterward, exactly one result is due from each route,
  /// either from the new attempt or from a pending one.
  private synchronized void startAttempts() {
    wanted = true;
    answers.removeIf(Closed.class::isInstance);
    for (ProbeTarget route : routes) {
      if (busy.add(route)) {
        Thread.startVirtualThread(() -> attempt(route));
      }
    }
  }

  private void attempt(ProbeTarget route) {
    Answer answer;
    try {
      answer = new Open(route.open());
    } catch (ProbeException e) {
      answer = new Closed(e);
    } catch (RuntimeException e) {
      answer = new Closed(new ProbeException("a way to the database broke: " + e, e));
    }
    answer(route, answer);
  }

  /// Queues a result, or closes its connection if it is no longer needed. The route is marked as
  /// idle under the same lock. Otherwise, a login right after a failed one could find the route
  /// still busy, skip it, and wait for a result that never comes.
  private synchronized void answer(ProbeTarget route, Answer answer) {
    busy.remove(route);
    if (wanted) {
      answers.add(answer);
    } else {
      discard(answer);
    }
  }

  private ProbeConnection first(int failures, Duration timeout)
      throws ProbeException, InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    var why = new ProbeException("no way to the database answers", null);
    for (int received = 0; received < failures; received++) {
      switch (answers.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        case null -> throw why;
        case Closed closed -> why = closed.why();
        case Open open -> {
          settle();
          return open.connection();
        }
      }
    }
    throw why;
  }

  private synchronized void settle() {
    wanted = false;
    everConnected = true;
    var late = new ArrayList<Answer>();
    answers.drainTo(late);
    late.forEach(RacingTarget::discard);
  }

  @Override
  public void close() {
    settle();
    routes.forEach(ProbeTarget::close);
  }

  private static void discard(Answer answer) {
    switch (answer) {
      case Open open -> open.connection().close();
      case Closed _ -> {
        // A failed attempt has nothing to close.
      }
    }
  }
}
