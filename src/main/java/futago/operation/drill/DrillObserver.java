package futago.operation.drill;

import futago.cluster.health.Findings;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.reading.ClusterWatch;
import futago.operation.drill.DrillEvent.Phase;
import futago.text.Message;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;

/// Polls the cluster during a drill, collects its findings, and delivers the events of all threads
/// to the listener one at a time.
final class DrillObserver implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final DrillEnvironment environment;
  private final DrillListener listener;
  private final ClusterWatch watch;
  private final ReentrantLock listenerLock = new ReentrantLock();
  private final Set<Message> findings = new LinkedHashSet<>();
  private final Duration begun;

  DrillObserver(DrillEnvironment environment, DrillListener listener) {
    this.environment = environment;
    this.listener = listener;
    this.watch =
        new ClusterWatch(environment.spec(), environment.nodes(), environment.clock())
            .asLockHolder();
    this.begun = environment.time().now();
  }

  /// Reads the current cluster status.
  ClusterStatus poll() throws InterruptedException {
    ClusterStatus status = watch.read();
    Findings.of(status).forEach(finding -> findings.add(messageOf(finding, status)));
    publish(new DrillEvent.StatusPolled(status));
    return status;
  }

  /// Returns the message for a finding. An unreachable node is reported only as not responding,
  /// because the exact connection error does not matter in a drill.
  private static Message messageOf(Finding finding, ClusterStatus status) {
    return status.nodes().stream()
        .filter(report -> report.gone() && report.trouble().equals(Optional.of(finding)))
        .map(report -> Message.of("drill.seen.silent", report.node()))
        .findFirst()
        .orElse(finding.what());
  }

  /// Polls for the given time and returns the last status.
  ClusterStatus pollFor(Duration time) throws InterruptedException {
    Duration end = now().plus(time);
    ClusterStatus status = poll();
    while (now().compareTo(end) < 0) {
      pause();
      status = poll();
    }
    return status;
  }

  /// The distinct findings seen so far.
  List<Message> findings() {
    return List.copyOf(findings);
  }

  Duration now() {
    return environment.time().now();
  }

  /// Sleeps for the poll interval.
  void pause() throws InterruptedException {
    sleep(POLL_INTERVAL);
  }

  void sleep(Duration time) throws InterruptedException {
    environment.time().sleepUntil(now().plus(time));
  }

  void phase(Phase phase, Message message) {
    publish(new DrillEvent.PhaseBegan(phase, message, now().minus(begun).toMillis()));
  }

  /// Reports a line of command output.
  ///
  /// @param node the node name; empty for the output of a cluster action
  void output(String node, String line) {
    publish(new DrillEvent.Output(node, line));
  }

  void publish(DrillEvent event) {
    listenerLock.lock();
    try {
      listener.onEvent(event);
    } finally {
      listenerLock.unlock();
    }
  }

  @Override
  public void close() {
    watch.close();
  }
}
