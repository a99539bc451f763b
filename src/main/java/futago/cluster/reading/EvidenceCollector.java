package futago.cluster.reading;

import futago.cluster.model.ClientCheck;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.Evidence;
import futago.cluster.model.HealthReport;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerService;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.Takeover;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.ProbeScript;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Adds Futago's own tests to a status: whether clients are served, and whether a failover to the
/// standby would succeed. Not thread-safe.
final class EvidenceCollector implements AutoCloseable {
  private static final Duration DEADLINE = Duration.ofSeconds(20);

  /// While Pacemaker shows no database, only a success this recent contradicts it.
  private static final long RECENT_SECONDS = 2;

  /// A result that could not be renewed for this long proves nothing. The scheduler's answer
  /// changes only with the configuration, and takes long on a busy node.
  private static final Duration CLIENT_LIFETIME = Duration.ofSeconds(25);

  private static final Duration TAKEOVER_LIFETIME = Duration.ofMinutes(2);

  private final ClusterSpec spec;
  private final ClusterNodes nodes;
  private final Duration firstResultTimeout;
  private final Map<String, BackgroundCheck<Optional<ClientCheck>>> clients = new HashMap<>();
  private final BackgroundCheck<Takeover> takeover;

  /// @param firstResultTimeout how long to wait for a test that has no earlier result
  EvidenceCollector(
      ClusterSpec spec, ClusterNodes nodes, InstantSource clock, Duration firstResultTimeout) {
    this.spec = spec;
    this.nodes = nodes;
    this.firstResultTimeout = firstResultTimeout;
    this.takeover = new BackgroundCheck<>(clock, Takeover::isVerified, TAKEOVER_LIFETIME);
    for (NodeSpec node : spec.nodes()) {
      clients.put(
          node.name(),
          new BackgroundCheck<>(
              clock,
              check -> check.map(each -> each.result() == ClientCheck.Result.OK).orElse(true),
              CLIENT_LIFETIME));
    }
  }

  /// Starts the simulation if the standby has answered first, which it usually does. The result
  /// counts only if the complete status raises the same question.
  void anticipate(NodeAnswer first) throws InterruptedException {
    String standby = first.report().node();
    Optional<PacemakerView> view = first.view().filter(EvidenceCollector::isSettled);
    Optional<String> active = view.flatMap(own -> own.whereRuns(own.service().database()));
    boolean isReady =
        first.report().drbd().filter(DrbdDevice::isSameOnBoth).isPresent()
            && first.report().mayClaimRecord();
    if (isReady && active.isPresent() && !active.get().equals(standby)) {
      var question =
          new FailoverQuery(
              view.orElseThrow().service(), active.get(), standby, canSimulate(first.platform()));
      takeover.renew(question, () -> ask(question));
    }
  }

  ClusterStatus complete(ClusterStatus status) throws InterruptedException {
    var checks = new ArrayList<ClientCheck>();
    var awaited = new ArrayList<BackgroundCheck<Optional<ClientCheck>>>();
    for (NodeReport report : status.nodes()) {
      Optional<ClientCheck> monitored = monitored(report);
      BackgroundCheck<Optional<ClientCheck>> own = clients.get(report.node());
      if (monitored.isEmpty()
          && report.answered()
          && report.pacemaker() != PacemakerService.NOT_INSTALLED
          && mightServe(status)) {
        own.renew(placement(status), () -> checkClient(status, report));
        awaited.add(own);
      } else {
        own.cancel();
        monitored.filter(check -> !isOutdated(check, report, status)).ifPresent(checks::add);
      }
    }
    Optional<FailoverQuery> question = failoverQuery(status);
    if (question.isPresent()) {
      takeover.renew(question.get(), () -> ask(question.get()));
    } else {
      takeover.cancel();
    }

    long deadline = System.nanoTime() + firstResultTimeout.toNanos();
    boolean pending = false;
    for (BackgroundCheck<Optional<ClientCheck>> check : awaited) {
      Optional<Optional<ClientCheck>> result = check.result(deadline);
      pending |= result.isEmpty();
      result.flatMap(finished -> finished).ifPresent(checks::add);
    }
    Optional<Takeover> answer = takeover.result(deadline);
    return status.with(
        new Evidence(checks, answer, pending || (question.isPresent() && answer.isEmpty())));
  }

  private static Optional<ClientCheck> monitored(NodeReport report) {
    return report
        .health()
        .flatMap(HealthReport::check)
        .filter(check -> check.result() != ClientCheck.Result.DENIED);
  }

  /// After a power loss, the standby's query waits for its timeout, and its last success is older
  /// than what Pacemaker knows.
  private static boolean isOutdated(ClientCheck check, NodeReport report, ClusterStatus status) {
    return check.result() == ClientCheck.Result.OK
        && !check.active()
        && status.groupOn().isEmpty()
        && report.health().orElseThrow().secondsAgo() > RECENT_SECONDS
        && status.nodes().stream().noneMatch(other -> isOnlySlow(other, status));
  }

  /// Whether the node does not answer although Pacemaker lists it as online. Such a node might
  /// still be serving clients while Pacemaker reprobes its resources.
  private static boolean isOnlySlow(NodeReport report, ClusterStatus status) {
    return !report.answered()
        && status
            .currentView()
            .flatMap(view -> view.node(report.node()))
            .filter(NodeState::online)
            .isPresent();
  }

  /// During a move, and before the cluster is built, a check would only slow the nodes down.
  private static boolean mightServe(ClusterStatus status) {
    return status.groupOn().isPresent()
        || (status.service().hasDatabase()
            && status.nodes().stream().anyMatch(NodeReport::isPrimary)
            && status
                .pacemaker()
                .filter(view -> view.isUnderWay() || view.resources().isEmpty())
                .isEmpty());
  }

  private static List<Object> placement(ClusterStatus status) {
    return List.of(
        status.groupOn(),
        status.virtualIpOn(),
        status.nodes().stream()
            .map(report -> List.of(report.answered(), report.isPrimary()))
            .toList());
  }

  private Optional<ClientCheck> checkClient(ClusterStatus status, NodeReport report)
      throws InterruptedException {
    boolean active = status.groupOn().equals(Optional.of(report.node())) || report.isPrimary();
    Probe probe = ClientCheckQuery.probe(spec, status, active);
    return ask(report.node(), List.of(probe), DEADLINE)
        .flatMap(facts -> ClientCheckQuery.parse(report, active, facts.of(probe).output()));
  }

  /// Empty if another finding already rules out a failover.
  private static Optional<FailoverQuery> failoverQuery(ClusterStatus status) {
    boolean settled =
        status.hasFullRedundancy()
            && status.currentView().filter(EvidenceCollector::isSettled).isPresent();
    List<String> names = status.nodes().stream().map(NodeReport::node).toList();
    return status
        .groupOn()
        .filter(active -> settled && names.contains(active))
        .map(active ->
            new FailoverQuery(
                status.service(),
                active,
                names.get(1 - names.indexOf(active)),
                canSimulate(status.platform())));
  }

  private static boolean isSettled(PacemakerView view) {
    return !view.maintenanceMode() && !view.isUnderWay() && view.leftBehind().isEmpty();
  }

  private static boolean canSimulate(Optional<PlatformName> platform) {
    return !platform.equals(Optional.of(PlatformName.EL6_HEARTBEAT));
  }

  /// Runs the simulation on the standby, which has less load.
  private Takeover ask(FailoverQuery question) throws InterruptedException {
    Duration deadline = TAKEOVER_LIFETIME.dividedBy(2);
    Optional<Facts> facts = ask(question.standby(), question.probes(), deadline);
    if (facts.filter(question::needsDetails).isPresent()) {
      facts = ask(question.standby(), FailoverQuery.DETAILS, deadline).map(facts.get()::with);
    }
    return facts
        .map(question::parse)
        .orElseGet(() ->
            new Takeover(
                question.active(),
                question.standby(),
                Takeover.Answer.UNKNOWN,
                List.of(),
                List.of()));
  }

  /// Empty if the node does not answer, which the next poll reports.
  private Optional<Facts> ask(String node, List<Probe> probes, Duration deadline)
      throws InterruptedException {
    ProbeScript script = ProbeScript.of(probes);
    try {
      return script
          .answers(nodes.get(node).run(script.lean().within(deadline)).output())
          .map(answers -> new Facts(node, answers));
    } catch (RemoteException e) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    clients.values().forEach(BackgroundCheck::cancel);
    takeover.cancel();
  }
}
