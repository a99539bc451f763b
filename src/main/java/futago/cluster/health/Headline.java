package futago.cluster.health;

import futago.cluster.model.ClientAccess;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NextStep;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.Tone;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A one-sentence summary of what is happening now, and what the user has to do, if anything. Every
/// front end shows it first.
///
/// @param summary the summary and its remedy
/// @param tone the severity
/// @param rest the findings with other causes, most severe first
public record Headline(Finding summary, Tone tone, List<Finding> rest) {
  public Headline {
    rest = List.copyOf(rest);
  }

  static Headline of(ClusterStatus status, PollMemory past, Tone tone, List<Finding> findings) {
    var transientState = new TransientState(status, past);
    Headline now =
        transientState
            .headline(findings)
            .orElseGet(() ->
                findings.isEmpty() ? healthy(status) : needsAction(status, past, tone, findings));
    Message what = now.summary().what();
    if (!status.service().builtByFutago()) {
      what = Message.of("cluster.text.foreign", what);
    }
    return past.runningAction().isPresent()
        ? new Headline(
            new Finding(
                Message.of("cluster.now.doing", past.runningAction().get(), what),
                Message.of("cluster.now.doing.cure")),
            Tone.BUSY,
            now.rest())
        : new Headline(now.summary().reworded(what), now.tone(), now.rest());
  }

  /// The headline when no poll has completed for the given time, for example because the control
  /// machine was asleep.
  public static Headline outdated(Duration time) {
    return new Headline(
        Finding.of("cluster.now.unread", TransientState.formatDuration(time)),
        Tone.WARN,
        List.of());
  }

  /// Returns the headline for a cluster with real data, which is not well without backups.
  public Headline requiringBackups(ClusterSpec spec, ClusterStatus status) {
    if (summary.kind() != Finding.Kind.ALL_WELL
        || spec.backup().isPresent()
        || !status.service().builtByFutago()) {
      return this;
    }
    String on = status.groupOn().orElseThrow();
    return new Headline(
        Finding.of("cluster.now.no-backups", on, TransientState.peerOf(on, status))
            .withStep(NextStep.SET_UP_BACKUPS),
        Tone.WARN,
        rest);
  }

  /// The headline for a problem that needs the user. It avoids leading with a parse error, or with
  /// standby mode while the database is down, because neither is the cause.
  private static Headline needsAction(
      ClusterStatus status, PollMemory past, Tone tone, List<Finding> findings) {
    Finding first =
        findings.stream()
            .filter(each -> each.kind() != Finding.Kind.UNREADABLE)
            .filter(
                each -> status.groupOn().isPresent() || each.kind() != Finding.Kind.STANDBY_MODE)
            .findFirst()
            .orElse(findings.getFirst());
    // On the first poll, it is unknown how long the node has been unreachable.
    Message remedy =
        status.nodes().stream()
            .filter(report -> report.gone() && report.trouble().equals(Optional.of(first)))
            .map(NodeReport::node)
            .filter(node -> past.silent(node).isEmpty() && status.currentView().isPresent())
            .findFirst()
            .map(node ->
                Message.of(
                    "cluster.now.if-dead",
                    node,
                    TransientState.peerOf(node, status),
                    first.remedy()))
            .orElse(first.remedy());
    Message lead = service(status);
    return new Headline(
        new Finding(
            lead.equals(first.what()) ? lead : Message.of("cluster.now.but", lead, first.what()),
            remedy,
            first.kind(),
            first.subject(),
            first.step(),
            first.details().stream().filter(detail -> !detail.equals(lead)).toList()),
        tone,
        findings.stream()
            .filter(each -> !each.equals(first) && !each.what().equals(lead))
            .toList());
  }

  private static Headline healthy(ClusterStatus status) {
    String on = status.groupOn().orElseThrow();
    Message well = Message.of("cluster.now.well", on, TransientState.peerOf(on, status));
    return new Headline(nextPrecaution(well, status), Tone.GOOD, List.of());
  }

  /// There is nothing to do only for a cluster with protection and backups.
  private static Finding nextPrecaution(Message well, ClusterStatus status) {
    if (!status.service().builtByFutago()) {
      return allWell(well, "cluster.now.own-backups", NextStep.NONE);
    }
    if (!status.isManagedWithCorosync()) {
      return allWell(well, "cluster.now.practice-only", NextStep.NONE);
    }
    if (!status.hasProtection()) {
      return allWell(well, "cluster.now.unprotected", NextStep.PROTECT);
    }
    if (status.backups().isEmpty()) {
      return allWell(well, "cluster.now.no-backups.cure", NextStep.SET_UP_BACKUPS);
    }
    return SoftwareNotice.ofPacemaker(status)
        .map(notice -> new Finding(well, notice.remedy(), Finding.Kind.ALL_WELL))
        .orElseGet(() -> allWell(well, "cluster.now.well.cure", NextStep.NONE));
  }

  private static Finding allWell(Message well, String remedy, NextStep step) {
    return new Finding(well, Message.of(remedy), Finding.Kind.ALL_WELL).withStep(step);
  }

  /// Describes client access in a short sentence. A query's result takes precedence over
  /// Pacemaker's view.
  private static Message service(ClusterStatus status) {
    if (status.partitioned() && status.nodes().stream().allMatch(NodeReport::isPrimary)) {
      return Message.of("cluster.now.twice");
    }
    Optional<String> on =
        status
            .groupOn()
            .filter(node ->
                status
                    .currentView()
                    .flatMap(view -> view.node(node))
                    .filter(NodeState::online)
                    .isPresent());
    Optional<Finding> failure = ClientFindings.ofAccess(status);
    if (failure.isPresent()) {
      return on.isEmpty() && status.clientAccess() == ClientAccess.DOWN
          ? Message.of("cluster.now.down")
          : failure.get().what();
    }
    if (on.isPresent()) {
      return runsOn(on.get(), status);
    }
    if (ClientFindings.isAnswering(status)) {
      return Message.of("alerts.answers", status.virtualIp());
    }
    if (status.currentView().isEmpty()) {
      return Message.of("cluster.now.unknown");
    }
    return Message.of(status.service().hasDatabase() ? "cluster.now.down" : "cluster.now.untold");
  }

  private static Message runsOn(String node, ClusterStatus status) {
    if (status.report(node).filter(report -> !report.answered()).isPresent()) {
      return Message.of("cluster.now.serves-told", node, TransientState.peerOf(node, status));
    }
    if (GuardFindings.hasLostClients(node, status)) {
      return Message.of("cluster.now.down");
    }
    return Message.of(
        status.clientAccess() == ClientAccess.UNKNOWN ? "health.reported" : "cluster.now.serves",
        node);
  }
}
