package futago.cluster.reading;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Polls the cluster status, and stays responsive while a node fails. Not thread-safe.
///
/// A query is not canceled until the watch is closed. A late node is reported as slow if its answer
/// is still arriving, and otherwise as not responding. Its peer's answer is returned immediately,
/// and the late answer is used when it arrives. A dead node therefore causes no delay, and a
/// returning node has time to complete the SSH login.
///
/// No answer is not a change: a busy node's last answer stands for a while, as long as its peer
/// reports nothing new. The status then has the time of that answer.
///
/// While nothing changes, the nodes are polled alternately. That halves the load on them, and
/// either node reports a change in the cluster.
public final class ClusterWatch implements AutoCloseable {
  /// After this time the connection is considered dead, and the query is repeated on a new one.
  private static final Duration DEADLINE = Duration.ofSeconds(20);

  /// How long to wait for the second node after the first has answered. A node that is usually slow
  /// gets twice its last response time.
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

  private static final Duration MAX_GRACE_PERIOD = Duration.ofSeconds(8);

  /// The minimum wait for the node whose turn it is, before its peer is queried too.
  private static final Duration TURN_TIMEOUT = Duration.ofMillis(250);

  private static final Duration MAX_ANSWER_AGE = Duration.ofMinutes(1);

  private final ClusterSpec spec;
  private final ClusterNodes nodes;
  private final InstantSource clock;
  private final Duration deadline;
  private final Duration gracePeriod;
  private final Duration turnTimeout;
  private final List<Watched> watched;
  private final EvidenceCollector evidence;
  private Instant lastTaken = Instant.MIN;
  private int turn;
  private boolean holdsLocks;

  /// Creates a watch that uses the system clock.
  ///
  /// @param nodes the connections to the nodes; the watch does not close them
  public ClusterWatch(ClusterSpec spec, ClusterNodes nodes) {
    this(spec, nodes, InstantSource.system());
  }

  /// Creates a watch.
  ///
  /// @param nodes the connections to the nodes; the watch does not close them
  /// @param clock the nodes' time
  public ClusterWatch(ClusterSpec spec, ClusterNodes nodes, InstantSource clock) {
    this(spec, nodes, clock, DEADLINE, GRACE_PERIOD, TURN_TIMEOUT);
  }

  ClusterWatch(
      ClusterSpec spec,
      ClusterNodes nodes,
      InstantSource clock,
      Duration deadline,
      Duration gracePeriod,
      Duration turnTimeout) {
    this.spec = spec;
    this.nodes = nodes;
    this.clock = clock;
    this.deadline = deadline;
    this.gracePeriod = gracePeriod;
    this.turnTimeout = turnTimeout;
    this.evidence = new EvidenceCollector(spec, nodes, clock, gracePeriod);
    this.watched = spec.nodes().stream().map(NodeSpec::name).map(Watched::new).toList();
  }

  /// Declares that the caller holds the node locks, which then indicate no other operation.
  public ClusterWatch asLockHolder() {
    holdsLocks = true;
    return this;
  }

  /// Queries both nodes, except a node whose previous query is still pending.
  ///
  /// If the last answers of both nodes were unchanged, one node is queried first. If its answer is
  /// still unchanged, the peer's previous answer is reused, and the status gets the time of the
  /// previous poll.
  ///
  /// @return always a status, even if neither node answered
  /// @throws InterruptedException if the calling thread was interrupted
  public ClusterStatus read() throws InterruptedException {
    Instant taken = clock.instant();
    Instant asOf = taken;
    if (oneIsEnough()) {
      asOf = lastTaken;
    } else {
      watched.forEach(Watched::ask);
      Optional<NodeAnswer> first = awaitFirstAnswer();
      if (first.isPresent() && lastTaken.equals(Instant.MIN)) {
        evidence.anticipate(first.get());
      }
    }
    lastTaken = taken;
    long now = System.nanoTime();
    var answers = new ArrayList<NodeAnswer>();
    for (Watched each : watched) {
      answers.add(each.answer(now + each.effectiveGracePeriod().toNanos() - System.nanoTime()));
    }
    Instant oldest = asOf;
    boolean hasNews = watched.stream().anyMatch(Watched::hasNews);
    for (int i = 0; i < answers.size(); i++) {
      Dated known = watched.get(i).lastKnown(new Dated(answers.get(i), asOf), taken, hasNews);
      answers.set(i, known.answer());
      oldest = Collections.min(List.of(oldest, known.time()));
    }
    boolean isBeingChanged = !holdsLocks && answers.stream().anyMatch(NodeAnswer::locked);
    return evidence.complete(StatusAssembly.of(spec, oldest, answers, isBeingChanged));
  }

  /// Queries the node whose turn it is, if both nodes are idle.
  ///
  /// @return whether the node answered within its usual time, and its answer was unchanged
  private boolean oneIsEnough() throws InterruptedException {
    if (!watched.stream().allMatch(Watched::isIdle)) {
      return false;
    }
    Watched next = watched.get(turn++ % watched.size());
    next.ask();
    return next.answersUnchanged();
  }

  /// Cancels all pending queries.
  @Override
  public void close() {
    watched.forEach(Watched::cancel);
    evidence.close();
  }

  /// Waits until one node has answered, or all queries have failed.
  private Optional<NodeAnswer> awaitFirstAnswer() throws InterruptedException {
    var enough = new CompletableFuture<Optional<NodeAnswer>>();
    for (Watched each : watched) {
      CompletableFuture<?> _ =
          each.asked.thenAccept(answer -> {
            if (answer.report().answered()) {
              enough.complete(Optional.of(answer));
            }
          });
    }
    CompletableFuture<?> _ =
        CompletableFuture.allOf(
                watched.stream().map(each -> each.asked).toArray(CompletableFuture<?>[]::new))
            .whenComplete((_, _) -> enough.complete(Optional.empty()));
    try {
      return enough.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  private record Dated(NodeAnswer answer, Instant time) {}

  /// A node and its latest query.
  private final class Watched {
    private final String node;
    private final NodePoll poll;
    private CompletableFuture<NodeAnswer> asked = CompletableFuture.completedFuture(null);
    private Thread thread = Thread.ofVirtual().unstarted(() -> {});
    private boolean pending;
    private boolean late;
    private Optional<Dated> last = Optional.empty();
    private volatile long askedAt;
    private volatile Duration lastTook = Duration.ZERO;

    Watched(String node) {
      this.node = node;
      this.poll = new NodePoll(spec, node, clock);
    }

    private Duration effectiveGracePeriod() {
      return atLeast(gracePeriod);
    }

    /// Twice the node's last response time, within the given minimum and a fixed maximum.
    private Duration atLeast(Duration least) {
      Duration usual = lastTook.multipliedBy(2);
      Duration capped = usual.compareTo(MAX_GRACE_PERIOD) > 0 ? MAX_GRACE_PERIOD : usual;
      return capped.compareTo(least) > 0 ? capped : least;
    }

    /// Whether no query is pending and the last answer was unchanged.
    boolean isIdle() {
      return !pending && poll.wasUnchanged();
    }

    /// Whether the node answers within its usual time, and its answer is unchanged.
    boolean answersUnchanged() throws InterruptedException {
      try {
        asked.get(atLeast(turnTimeout).toNanos(), TimeUnit.NANOSECONDS);
        return poll.wasUnchanged();
      } catch (TimeoutException | ExecutionException e) {
        return false;
      }
    }

    void ask() {
      if (pending) {
        return;
      }
      pending = true;
      askedAt = System.nanoTime();
      var answer = new CompletableFuture<NodeAnswer>();
      asked = answer;
      thread = Thread.ofVirtual().name("watch of " + node).start(() -> fetch(answer));
    }

    private void fetch(CompletableFuture<NodeAnswer> answer) {
      try {
        long start = System.nanoTime();
        NodeAnswer result = poll.ask(nodes.get(node), deadline);
        lastTook = Duration.ofNanos(System.nanoTime() - start);
        answer.complete(result);
      } catch (RemoteException e) {
        boolean gone =
            switch (e.kind()) {
              case UNREACHABLE, CONNECTION_LOST, DEADLINE_PASSED -> true;
              case AUTHENTICATION_FAILED,
                  HOST_KEY_UNKNOWN,
                  HOST_KEY_CHANGED,
                  SUDO_REFUSED,
                  PROTOCOL ->
                  false;
            };
        var error = new Finding(e.userMessage(), e.remedy());
        boolean slow = e.kind() == RemoteException.Kind.DEADLINE_PASSED && isStillPrinting();
        answer.complete(
            NodeAnswer.none(
                slow ? NodeReport.slow(node) : NodeReport.unreachable(node, gone, error)));
      } catch (InterruptedException e) {
        answer.cancel(false);
      } catch (RuntimeException | Error e) {
        answer.completeExceptionally(e);
      }
    }

    /// Waits for the node's answer, unless the node was already late in an earlier poll.
    NodeAnswer answer(long nanos) throws InterruptedException {
      try {
        NodeAnswer answer = asked.get(late ? 0 : Math.max(0, nanos), TimeUnit.NANOSECONDS);
        pending = false;
        late = false;
        return answer;
      } catch (TimeoutException e) {
        late = true;
        return NodeAnswer.none(
            isStillPrinting()
                ? NodeReport.slow(node)
                : NodeReport.unreachable(node, true, Finding.of("cluster.no-answer", node)));
      } catch (ExecutionException e) {
        throw new IllegalStateException(e.getCause());
      }
    }

    boolean hasNews() {
      return !pending && !poll.wasUnchanged();
    }

    /// Returns the last answer in place of a missing one, if the node is only busy.
    Dated lastKnown(Dated current, Instant now, boolean peerHasNews) {
      NodeReport report = current.answer().report();
      boolean isBusy =
          report.isSlow() || (late && lastTook.compareTo(gracePeriod.dividedBy(2)) > 0);
      last =
          report.answered()
              ? Optional.of(current)
              : last.filter(known ->
                  isBusy && !peerHasNews && now.isBefore(known.time().plus(MAX_ANSWER_AGE)));
      return last.orElse(current);
    }

    /// Whether a part of the answer to the latest query has arrived within the grace period. A node
    /// that died in the middle of its answer has been silent for longer.
    private boolean isStillPrinting() {
      return poll.hasPrintedSince(askedAt)
          && poll.hasPrintedSince(System.nanoTime() - effectiveGracePeriod().toNanos());
    }

    void cancel() {
      thread.interrupt();
    }
  }
}
