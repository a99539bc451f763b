package futago.cluster.health;

import futago.cluster.model.ClientAccess;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdConnection;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.Finding;
import futago.cluster.model.NextStep;
import futago.cluster.model.NodeCondition;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerService;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.Tone;
import futago.cluster.model.Topic;
import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Recognizes transient states, such as a node that has just stopped responding, a failover, or a
/// node that is rejoining. The cluster recovers from them automatically, so the user at most has to
/// power a node on.
record TransientState(ClusterStatus status, PollMemory past) {
  /// Heartbeat declares a node dead after 30 s, Corosync after a few seconds.
  private static final Duration FAILURE_DETECTION_TIME = Duration.ofSeconds(40);

  /// How long a move can pause between two steps, with no resource in transition.
  private static final Duration STEP = Duration.ofSeconds(20);

  /// A state that lasts longer is no longer considered transient.
  private static final Duration LONGEST = Duration.ofMinutes(5);

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

  /// The headline for a transient state; empty if the user must act, or if the cluster is healthy.
  Optional<Headline> headline(List<Finding> findings) {
    if (!status.anyNodeAnswered()) {
      return Optional.of(noNodeAnswers(findings));
    }
    if (status.splitBrain()
        || RollbackFindings.isComparisonUnanswered(status)
        || (status.partitioned() && status.isolatedNode().isEmpty())
        || StorageFindings.isFull(status)
        || PlannedStop.of(status).isPresent()
        || status.pacemaker().filter(PacemakerView::maintenanceMode).isPresent()) {
      return Optional.empty();
    }
    Optional<Finding> cutOff = cutOffWithoutProtection();
    if (cutOff.isPresent()) {
      return Optional.of(explaining(cutOff.get(), Tone.WARN, findings));
    }
    return summary()
        .flatMap(this::inLineWithClients)
        .map(summary ->
            explaining(
                summary,
                summary.kind() == Finding.Kind.WITHOUT_STANDBY ? Tone.WARN : Tone.BUSY,
                findings));
  }

  /// Makes the findings that are usual in a transient state its details.
  private Headline explaining(Finding summary, Tone tone, List<Finding> findings) {
    List<Message> details =
        findings.stream()
            .filter(this::isUsual)
            .flatMap(usual ->
                usual.isAbout(Topic.NODE)
                    ? usual.details().stream()
                    : Stream.concat(Stream.of(usual.what()), usual.details().stream()))
            .toList();
    return new Headline(
        summary.withDetails(details),
        tone,
        findings.stream().filter(each -> !isUsual(each)).toList());
  }

  /// A node that is rejoining becomes a member before its DRBD starts. One that waits with an
  /// up-to-date disk outside the cluster has been cut off, and is about to take over.
  private Optional<Finding> cutOffWithoutProtection() {
    return status
        .groupOn()
        .filter(_ -> !status.hasProtection() && !status.clientAccess().isFailing())
        .flatMap(on -> status.report(peerOf(on, status)))
        .filter(
            peer -> !isMember(peer.node(), status) && peer.pacemaker() == PacemakerService.RUNNING)
        .filter(peer ->
            peer.drbd()
                .filter(
                    each -> each.disk() == DrbdDisk.UP_TO_DATE && !each.connection().established())
                .isPresent())
        .map(peer ->
            Finding.of("cluster.now.cut-unprotected", peerOf(peer.node(), status), peer.node()));
  }

  /// Puts an outage first in the sentence, and drops a sentence that contradicts the client checks.
  private Optional<Finding> inLineWithClients(Finding summary) {
    boolean failing = status.clientAccess().isFailing();
    if (summary.kind() != Finding.Kind.OUTAGE) {
      return Optional.of(summary).filter(_ -> !failing);
    }
    if (status.groupOn().isPresent() && !failing) {
      return Optional.of(summary);
    }
    Message outage =
        ClientFindings.ofAccess(status)
            .filter(_ -> status.groupOn().isPresent() && status.clientAccess() != ClientAccess.DOWN)
            .map(Finding::what)
            .orElseGet(() -> Message.of("cluster.now.down"));
    Message down = Message.of("cluster.now.but", outage, summary.what());
    return Optional.of(summary.reworded(down)).filter(_ -> !ClientFindings.isAnswering(status));
  }

  /// The node that has rebooted so quickly that its peer still shows the database on it.
  static Optional<String> restarted(ClusterStatus status) {
    return status
        .currentView()
        .flatMap(view -> view.whereRuns(view.service().database()))
        .filter(_ -> status.groupOn().isEmpty())
        .filter(node ->
            status
                .report(node)
                .filter(report -> report.hasCompleteAnswer() && report.drbd().isEmpty())
                .isPresent());
  }

  private boolean isUsual(Finding finding) {
    return finding.kind() == Finding.Kind.TRANSITIONAL
        || finding.kind() == Finding.Kind.UNREADABLE
        || status.nodes().stream()
            .filter(NodeReport::gone)
            .anyMatch(report -> report.trouble().equals(Optional.of(finding)));
  }

  private Headline noNodeAnswers(List<Finding> findings) {
    Optional<Finding> slow =
        status.nodes().stream().filter(NodeReport::isSlow).findFirst().flatMap(NodeReport::trouble);
    if (slow.isPresent()) {
      List<Finding> rest = findings.stream().filter(each -> !each.equals(slow.get())).toList();
      return new Headline(slow.get(), Tone.WARN, rest);
    }
    List<String> nodes = status.nodes().stream().map(NodeReport::node).toList();
    List<String> up =
        status.nodes().stream().filter(report -> !report.gone()).map(NodeReport::node).toList();
    if (!up.isEmpty()) {
      String node = up.getFirst();
      return new Headline(
          Finding.of(
              up.size() == 1 ? "cluster.now.one-locked" : "cluster.now.both-locked",
              node,
              peerOf(node, status)),
          Tone.WARN,
          findings);
    }
    if (findings.stream().allMatch(finding -> finding.what().key().equals("remote.switched-off"))) {
      return new Headline(
          Finding.of("cluster.now.both-off").withStep(NextStep.POWER_ON), Tone.BAD, List.of());
    }
    Optional<Instant> lastContact =
        past.nodes().values().stream().map(PollMemory.Contact::last).max(Instant::compareTo);
    return new Headline(
        lastContact
            .map(last ->
                Finding.of(
                    "cluster.now.silence",
                    nodes.getFirst(),
                    nodes.getLast(),
                    ago(last),
                    time(last)))
            .orElseGet(() -> Finding.of("cluster.now.unheard", nodes.getFirst(), nodes.getLast())),
        Tone.BAD,
        findings);
  }

  private Optional<Finding> summary() {
    Optional<String> restarted =
        restarted(status)
            .filter(_ ->
                past.service().isEmpty()
                    || isRecent(past.service().map(PollMemory.Serving::seen), LONGEST));
    if (restarted.isPresent()) {
      return Optional.of(
          Finding.of(
              Finding.Kind.OUTAGE,
              "cluster.now.restarted",
              restarted.get(),
              peerOf(restarted.get(), status)));
    }
    if (TakeoverFindings.ofNodeNames(status).isPresent()) {
      return Optional.empty();
    }
    Optional<String> offline =
        status.nodes().stream()
            .map(NodeReport::node)
            .filter(node -> !isMember(node, status))
            .findFirst();
    if (offline.isPresent()) {
      return withNodeOffline(offline.get(), peerOf(offline.get(), status));
    }
    Optional<String> silent =
        status.nodes().stream()
            .filter(report -> !report.isSlow())
            .map(NodeReport::node)
            .filter(node ->
                isRecent(past.silent(node).map(PollMemory.Contact::last), FAILURE_DETECTION_TIME))
            .findFirst();
    if (silent.isPresent() && status.groupOn().isPresent()) {
      String node = silent.get();
      return Optional.of(
          status.groupOn().equals(silent)
              ? Finding.of(
                  Finding.Kind.OUTAGE, "cluster.now.missed", missing(node), peerOf(node, status))
              : Finding.of("cluster.now.missed-other", missing(node), peerOf(node, status)));
    }
    return status.groupOn().map(on -> rejoining(on, peerOf(on, status))).orElseGet(this::moving);
  }

  /// The headline while one node is not a cluster member.
  private Optional<Finding> withNodeOffline(String offline, String survivor) {
    if (condition(offline).equals(Optional.of(NodeCondition.UNCLEAN))) {
      return Optional.empty();
    }
    if (status.groupOn().equals(Optional.of(survivor))) {
      Optional<Fencing> fencing = Fencing.current(status, past);
      if (fencing.isPresent()) {
        return fencing.map(this::afterFencing);
      }
      if (status.partitioned()) {
        return Optional.empty();
      }
      return status.report(offline).filter(NodeReport::answered).isPresent()
          ? rejoining(survivor, offline)
          : Optional.of(alone(offline, survivor));
    }
    Optional<Finding> loneStart = SurvivorNotServing.startingAlone(status);
    if (loneStart.isPresent()) {
      return loneStart.map(each -> new Finding(each.what(), each.remedy(), Finding.Kind.OUTAGE));
    }
    return takesOver(offline, survivor)
        ? Optional.of(
            Finding.of(Finding.Kind.OUTAGE, "cluster.now.takes-over", missing(offline), survivor))
        : Optional.empty();
  }

  private boolean takesOver(String offline, String survivor) {
    Optional<Instant> since =
        past.silent(offline)
            .map(PollMemory.Contact::last)
            .or(() -> status.oldData().flatMap(old -> old.since()));
    // Until DRBD runs on a node that has just booted, nobody knows whether its data is current.
    if (SurvivorNotServing.of(status).isPresent()
        || status
            .report(survivor)
            .filter(own -> own.hasCompleteAnswer() && own.drbd().isEmpty())
            .isPresent()
        || (since.isPresent() && !isRecent(since, LONGEST))) {
      return false;
    }
    // Without a DC, the surviving node is about to become the DC.
    return status
        .currentView()
        .map(view ->
            view.quorum()
                && (view.isUnderWay() || view.wouldMoveTo(survivor))
                && view.failedActions().stream().noneMatch(each -> each.node().equals(survivor))
                && isWanted(view))
        .orElseGet(() -> past.service().filter(each -> each.node().equals(offline)).isPresent());
  }

  private static boolean isWanted(PacemakerView view) {
    return view.primitives().noneMatch(each -> each.blocked() || each.wantedStopped());
  }

  private Finding alone(String offline, String survivor) {
    return new Finding(
            takeover(offline, survivor)
                .orElseGet(() -> Message.of("cluster.now.alone", survivor, missing(offline))),
            Message.of("cluster.now.alone.cure", offline),
            Finding.Kind.WITHOUT_STANDBY)
        .withStep(NextStep.POWER_ON);
  }

  private Finding afterFencing(Fencing fencing) {

    Message service =
        takeover(fencing.target(), fencing.by())
            .orElseGet(() -> Message.of("cluster.now.serves", fencing.by()));
    return new Finding(
        fencing.spared(past)
            ? fencing.describeAsHarmless()
            : Message.of("cluster.now.but", fencing.describe(), service),
        Message.of("cluster.now.fenced.cure", fencing.target()),
        Finding.Kind.WITHOUT_STANDBY);
  }

  /// Says when the survivor took over, if the polls have seen it.
  private Optional<Message> takeover(String offline, String survivor) {
    return past.service()
        .filter(each -> each.node().equals(survivor))
        .filter(each ->
            past.silent(offline)
                .flatMap(gone -> each.since().filter(gone.last()::isBefore))
                .isPresent())
        .map(each ->
            Message.of(
                "cluster.now.took-over", survivor, time(each.since().orElseThrow()), offline));
  }

  /// The headline while the standby node is rejoining or resynchronizing.
  private Optional<Finding> rejoining(String on, String node) {
    Optional<DrbdDevice> copies =
        status.nodes().stream()
            .flatMap(report -> report.drbd().stream().filter(each -> isCopied(report, each, on)))
            .filter(each -> each.resync().isPresent())
            .findFirst();
    if (copies.isPresent()) {
      Replication link = Replication.of(status);
      return Optional.of(
          Finding.of(
              Finding.Kind.REJOINING,
              "cluster.now.catches-up",
              on,
              node,
              Math.round(Math.floor(link.percent().orElse(0.0))),
              link.remaining()
                  .<Object>map(left -> Message.of("cluster.now.left", formatDuration(left)))
                  .orElse("")));
    }
    Optional<Instant> since =
        Optional.ofNullable(past.nodes().get(node)).flatMap(PollMemory.Contact::returnedAt);
    return isRecent(since, LONGEST)
            && !status.hasFullRedundancy()
            && !condition(node).equals(Optional.of(NodeCondition.STANDBY))
        ? Optional.of(Finding.of(Finding.Kind.REJOINING, "cluster.now.back", on, node))
        : Optional.empty();
  }

  private static boolean isCopied(NodeReport report, DrbdDevice device, String from) {
    return device.connection()
        == (report.node().equals(from) ? DrbdConnection.SYNC_SOURCE : DrbdConnection.SYNC_TARGET);
  }

  private Optional<NodeCondition> condition(String node) {
    return status.currentView().flatMap(view -> view.node(node)).map(NodeState::condition);
  }

  private Optional<Finding> moving() {
    Optional<Instant> seen = past.service().map(PollMemory.Serving::seen);
    return status
        .currentView()
        .filter(_ -> status.service().hasDatabase())
        .filter(view -> isWanted(view) && (view.isUnderWay() || isRecent(seen, STEP)))
        .map(_ -> Finding.of(Finding.Kind.OUTAGE, "cluster.now.moving"));
  }

  /// The start of a sentence that says that a node is offline, and for how long.
  private Message missing(String node) {
    if (Fencing.current(status, past).isPresent()) {
      return Message.of("cluster.now.fenced", peerOf(node, status), node);
    }
    if (status.report(node).filter(NodeReport::answered).isPresent()) {
      return Message.of("cluster.now.left-it", node);
    }
    return past.silent(node)
        .map(each -> Message.of("cluster.now.silent", node, ago(each.last())))
        .orElseGet(() -> Message.of("cluster.now.away", node, StaleDataFindings.since(status)));
  }

  private boolean isRecent(Optional<Instant> when, Duration most) {
    return when.filter(each -> Duration.between(each, status.taken()).compareTo(most) < 0)
        .isPresent();
  }

  private Message ago(Instant when) {
    return formatDuration(Duration.between(when, status.taken()));
  }

  /// Formats a duration in whole seconds, minutes or hours.
  static Message formatDuration(Duration time) {
    long seconds = Math.max(0, time.toSeconds());
    if (seconds < 100) {
      return Message.of("slide.seconds", seconds);
    }
    return time.toMinutes() < 100
        ? Message.of("slide.minutes", time.toMinutes())
        : Message.of("slide.hours", time.toHours());
  }

  private static String time(Instant when) {
    return TIME.format(when.atZone(ZoneId.systemDefault()));
  }

  /// Whether the node is a cluster member. Without a current view from Pacemaker, a node that
  /// answers counts as a member.
  static boolean isMember(String node, ClusterStatus status) {
    return status
        .currentView()
        .map(view -> view.node(node).filter(NodeState::online).isPresent())
        .orElseGet(() -> status.report(node).filter(NodeReport::answered).isPresent());
  }

  /// The peer of the given node.
  static String peerOf(String node, ClusterStatus status) {
    return status.nodes().stream()
        .map(NodeReport::node)
        .filter(each -> !each.equals(node))
        .findFirst()
        .orElseThrow();
  }
}
