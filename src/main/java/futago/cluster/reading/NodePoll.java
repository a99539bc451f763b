package futago.cluster.reading;

import futago.command.Facts;
import futago.command.Probe;
import futago.command.ProbeScript;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;

/// Polls one node's state. Not thread-safe.
///
/// The first poll runs all probes. Later polls run only the probes for volatile state, and refresh
/// the cached details when that state changes or the cache expires. On a slow node, every extra
/// process takes time that the cluster needs to run its monitors on schedule.
final class NodePoll {
  /// How long details are cached if `crm_mon` does not reveal constraint changes, as in Pacemaker
  /// 1.0.
  static final Duration SHORT_CACHE_TTL = Duration.ofSeconds(5);

  /// How long details are cached if `crm_mon` shows the time of the last configuration change. That
  /// time has whole seconds, so another change in the same second can go unnoticed for this long.
  static final Duration LONG_CACHE_TTL = Duration.ofSeconds(15);

  private final String node;
  private final StatusQueries queries;
  private final InstantSource clock;
  private Optional<StatusQueries.Capabilities> capabilities = Optional.empty();
  private DetailCache cache = new DetailCache(Instant.MIN, "", Map.of());
  private boolean nothingNew;

  /// The `System.nanoTime()` of the last line that the node printed.
  private volatile OptionalLong lastOutput = OptionalLong.empty();

  /// The cached details.
  ///
  /// @param asked when they were fetched
  /// @param state the volatile state that they belong to
  /// @param details the answers, by probe name
  private record DetailCache(Instant asked, String state, Map<String, Facts.Answer> details) {
    boolean isFresh(Instant now, Duration ttl) {
      return !now.isBefore(asked) && now.isBefore(asked.plus(ttl));
    }
  }

  /// Creates a poller for one node.
  ///
  /// @param clock the nodes' time, which determines when cached details expire
  NodePoll(ClusterSpec spec, String node, InstantSource clock) {
    this.node = node;
    this.queries = new StatusQueries(spec);
    this.clock = clock;
  }

  /// Polls the node.
  ///
  /// @param deadline the timeout for each of at most two commands
  /// @throws RemoteException if the node could not be queried
  /// @throws InterruptedException if the calling thread was interrupted
  NodeAnswer ask(RemoteNode remote, Duration deadline)
      throws RemoteException, InterruptedException {
    nothingNew = false;
    Optional<Map<String, Facts.Answer>> outputs =
        capabilities.isPresent()
            ? pollIncrementally(remote, deadline, capabilities.get())
            : runProbes(queries.allProbes(), remote, deadline);
    if (outputs.isEmpty()) {
      nothingNew = false;
      capabilities = Optional.empty();
      return StatusQueries.truncated(node);
    }
    NodeAnswer answer = queries.answer(node, outputs.get(), capabilities);
    if (answer.view().isEmpty()) {
      nothingNew = false;
      capabilities = Optional.empty();
    } else if (capabilities.isEmpty()) {
      capabilities = StatusQueries.capabilities(answer, outputs.get());
      capabilities.ifPresent(known -> remember(outputs.get(), known));
    }
    return answer;
  }

  /// Whether the node has printed part of an answer since this `System.nanoTime()`. Any thread may
  /// call this.
  boolean hasPrintedSince(long nanoTime) {
    return lastOutput.stream().anyMatch(printed -> printed - nanoTime >= 0);
  }

  /// Whether the last answer equaled the previous one, ignoring times and counters.
  boolean wasUnchanged() {
    return nothingNew;
  }

  /// Fetches the volatile state and adds the details, from the cache if it is still valid.
  private Optional<Map<String, Facts.Answer>> pollIncrementally(
      RemoteNode remote, Duration deadline, StatusQueries.Capabilities known)
      throws RemoteException, InterruptedException {
    Optional<Map<String, Facts.Answer>> volatileAnswers =
        runProbes(queries.volatileProbes(known), remote, deadline);
    if (volatileAnswers.isEmpty()) {
      return volatileAnswers;
    }
    var all = new HashMap<String, Facts.Answer>(volatileAnswers.get());
    String state = queries.fingerprint(volatileAnswers.get(), known);
    nothingNew = cache.state().equals(state);
    all.putAll(cache.details());
    if (nothingNew
        && cache.isFresh(clock.instant(), known.xml() ? LONG_CACHE_TTL : SHORT_CACHE_TTL)) {
      return Optional.of(all);
    }
    List<Probe> old = nothingNew ? queries.allDetailProbes(known) : queries.detailProbes(known);
    Optional<Map<String, Facts.Answer>> details = runProbes(old, remote, deadline);
    if (details.isEmpty()) {
      return details;
    }
    all.putAll(details.get());
    remember(all, known);
    return Optional.of(all);
  }

  private void remember(Map<String, Facts.Answer> outputs, StatusQueries.Capabilities known) {
    var details = new HashMap<String, Facts.Answer>();
    queries
        .allDetailProbes(known)
        .forEach(probe -> details.put(probe.name(), outputs.get(probe.name())));
    cache = new DetailCache(clock.instant(), queries.fingerprint(outputs, known), details);
  }

  private Optional<Map<String, Facts.Answer>> runProbes(
      List<Probe> probes, RemoteNode remote, Duration deadline)
      throws RemoteException, InterruptedException {
    ProbeScript script = ProbeScript.of(probes);
    var running = new AtomicInteger(-1);
    OutputListener progress =
        (_, line) -> {
          lastOutput = OptionalLong.of(System.nanoTime());
          // A boundary precedes the answer of each probe.
          if (line.startsWith(script.boundary())) {
            running.incrementAndGet();
          }
        };
    try {
      return script.answers(remote.run(script.lean().within(deadline), progress).output());
    } catch (RemoteException e) {
      if (running.get() < 0) {
        throw e;
      }
      // The last line of output is a marker or part of another probe's answer, and explains
      // nothing.
      String probe = probes.get(Math.min(running.get(), probes.size() - 1)).name();
      throw RemoteException.of(node, e.kind(), e, "cluster.query-unfinished", probe);
    }
  }
}
