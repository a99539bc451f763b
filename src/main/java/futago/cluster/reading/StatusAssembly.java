package futago.cluster.reading;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Evidence;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.Service;
import futago.spec.ClusterSpec;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Combines the answers of the nodes into one status.
final class StatusAssembly {
  /// Prefers the view of the partition with quorum, and then a view with a DC over one that is
  /// still in an election.
  private static final Comparator<PacemakerView> BEST_FIRST =
      Comparator.comparing(PacemakerView::quorum)
          .thenComparing(view -> view.dc().isPresent())
          .reversed();

  /// If both partitions have quorum and a DC, as in a two-node cluster, prefers the node that runs
  /// the group. Its peer knows only what it intends to start.
  private static final Comparator<PacemakerView> BEST_OF_PARTS =
      BEST_FIRST.thenComparing(view -> !runsGroup(view));

  private StatusAssembly() {}

  /// @param isBeingChanged whether an operation is running, whose move constraints are no leftovers
  static ClusterStatus of(
      ClusterSpec spec, Instant taken, List<NodeAnswer> answers, boolean isBeingChanged) {
    List<PacemakerView> views = answers.stream().flatMap(each -> each.view().stream()).toList();
    boolean partitioned = isPartitioned(views);
    Optional<PacemakerView> best =
        partitioned ? bestOfParts(answers, views) : views.stream().min(BEST_FIRST);
    // Without a DC, the view shows where resources ran under the last DC.
    Optional<PacemakerView> known = best.filter(view -> view.dc().isPresent());
    String wanted = spec.virtualIp().address();
    return new ClusterStatus(
        spec.name(),
        answers.stream()
            .filter(answer -> answer.view().equals(best))
            .flatMap(answer -> answer.virtualIp().stream())
            .findFirst()
            .orElse(wanted),
        wanted,
        spec.drbd().resource(),
        taken,
        answers.stream().flatMap(each -> each.platform().stream()).findFirst().or(spec::platform),
        best.map(view -> isBeingChanged ? withoutMoveConstraints(view) : view),
        answers.stream().map(NodeAnswer::report).toList(),
        known.flatMap(view -> groupOn(view).filter(node -> !contradictsView(node, view, answers))),
        known.flatMap(view ->
            view.whereRuns(view.service().address())
                .filter(node -> !contradictsView(node, view, answers))),
        partitioned,
        SplitBrain.provenBy(answers),
        StaleDataDetector.detect(answers, best),
        answers.stream()
            .filter(NodeAnswer::unfenced)
            .map(answer -> answer.report().node())
            .toList(),
        WitnessVoteQuery.vote(spec, answers),
        spec.backup()
            .map(backup ->
                BackupStatusQuery.read(
                    backup.to(),
                    backup.offsite().isPresent(),
                    byNode(answers, NodeAnswer::backups))),
        spec.alerts().channels().isEmpty()
            ? Optional.empty()
            : Optional.of(AlertStatusQuery.read(spec, byNode(answers, NodeAnswer::alerts))),
        Evidence.NONE);
  }

  /// A node that may write alone keeps the database running, even if its peer has the quorum.
  private static Optional<PacemakerView> bestOfParts(
      List<NodeAnswer> answers, List<PacemakerView> views) {
    return answers.stream()
        .filter(answer -> answer.report().mayWriteAlone())
        .flatMap(answer -> answer.view().stream())
        .filter(StatusAssembly::runsGroup)
        .min(BEST_OF_PARTS)
        .or(() -> views.stream().min(BEST_OF_PARTS));
  }

  private static boolean runsGroup(PacemakerView view) {
    return groupOn(view).equals(Optional.of(view.seenFrom()));
  }

  /// Whether the node's own report contradicts its peer's view, which is stale after a quick
  /// reboot. A node on which DRBD is not Primary cannot run the database. If its own Pacemaker says
  /// that it does, the client check decides.
  private static boolean contradictsView(
      String node, PacemakerView view, List<NodeAnswer> answers) {
    return view.service().builtByFutago()
        && answers.stream()
            .map(NodeAnswer::report)
            .filter(report ->
                report.node().equals(node) && report.hasCompleteAnswer() && !report.isPrimary())
            .anyMatch(report ->
                report.resources().stream()
                    .noneMatch(resource -> resource.id().equals(view.service().database())));
  }

  private static Map<String, String> byNode(
      List<NodeAnswer> answers, Function<NodeAnswer, String> output) {
    return answers.stream().collect(Collectors.toMap(answer -> answer.report().node(), output));
  }

  /// Hides the move constraints. While an operation holds the node lock, they are in use and not
  /// left behind.
  private static PacemakerView withoutMoveConstraints(PacemakerView view) {
    return view.with(List.of(), view.fence());
  }

  /// The node that runs the service. In a cluster that Futago built, all members must run on that
  /// node. In other clusters the dependencies are unknown, so a running database is enough.
  private static Optional<String> groupOn(PacemakerView view) {
    Service service = view.service();
    List<String> needed = service.builtByFutago() ? service.members() : List.of(service.database());
    List<Optional<String>> places = needed.stream().map(view::whereRuns).distinct().toList();
    return places.size() == 1 ? places.getFirst() : Optional.empty();
  }

  /// Requires a DC on both sides, because a node that has just started also sees no peer, but has
  /// no DC yet.
  private static boolean isPartitioned(List<PacemakerView> views) {
    return views.size() == 2
        && isAlone(views.getFirst(), views.getLast().seenFrom())
        && isAlone(views.getLast(), views.getFirst().seenFrom());
  }

  private static boolean isAlone(PacemakerView view, String other) {
    return view.dc().isPresent() && view.node(other).map(node -> !node.online()).orElse(false);
  }
}
