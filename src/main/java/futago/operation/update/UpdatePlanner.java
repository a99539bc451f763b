package futago.operation.update;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeState;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.Proposal;
import futago.operation.action.ActionGuards;
import futago.platform.DrbdSeries;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides which steps of a rolling update are left. Contacts no node.
///
/// @param warnings lines to show before the confirmation
record UpdatePlanner(
    UpdateSteps steps, ClusterStatus status, PendingUpdates pending, List<Message> warnings) {

  Proposal propose() {
    // The node with the older release could not rejoin the cluster after its update.
    Optional<Finding> releaseUpgrade =
        pending.obstacles().stream()
            .filter(each -> each.what().key().equals(HostState.RELEASE_UPGRADE))
            .findFirst();
    if (releaseUpgrade.isPresent()) {
      return new Proposal.Refused(releaseUpgrade.get(), false);
    }
    if (pending.nodes().stream()
        .flatMap(node -> node.packages().stream())
        .anyMatch(PackageUpdate::startsReleaseUpgrade)) {
      return Proposal.refused("updates.refused.release");
    }
    Optional<NodeSpec> standby = standby();
    if (standby.isEmpty()) {
      return new Proposal.Refused(Finding.of("updates.refused.no-database"), true);
    }
    NodeSpec first = standby.get();
    List<Step> all = plan(first);
    if (all.isEmpty()) {
      return new Proposal.NothingToDo(
          joined(Stream.concat(Stream.of(Message.of("updates.nothing")), notes()).toList()));
    }
    Optional<Proposal.Refused> refusal = obstacles().or(() -> refusal(first));
    if (refusal.isPresent()) {
      return refusal.get();
    }
    Proposal.Ready ready = ready(first, all);
    boolean takesNodeOut = pending.of(first).needsMaintenance() && !isTakenOut(first);
    return takesNodeOut || switchesOver(first) ? steps.differences().refusing(ready) : ready;
  }

  /// Returns the node to update first. If the database is down, only an unfinished update can
  /// continue: the peer might be waiting for that node.
  private Optional<NodeSpec> standby() {
    Predicate<NodeSpec> isStandby =
        status.groupOn().isPresent()
            ? node -> !node.name().equals(status.groupOn().get())
            : this::isTakenOut;
    return spec().nodes().stream().filter(isStandby).findFirst();
  }

  /// Whether an earlier run has put the node in standby mode.
  private boolean isTakenOut(NodeSpec node) {
    return pending.of(node).inProgress() && isInStandbyMode(node);
  }

  private boolean isInStandbyMode(NodeSpec node) {
    return status
        .pacemaker()
        .flatMap(view -> view.node(node.name()))
        .filter(NodeState::standby)
        .isPresent();
  }

  /// A node that is out of the cluster must be able to return, unless that would install packages
  /// of another release.
  private Optional<Proposal.Refused> obstacles() {
    boolean resumes = spec().nodes().stream().anyMatch(this::isTakenOut);
    List<Finding> all =
        pending.obstacles().stream()
            .filter(each -> !resumes || each.what().key().equals(HostState.OTHER_RELEASE))
            .toList();
    if (all.isEmpty() || pending.nodes().stream().noneMatch(NodeUpdates::needsMaintenance)) {
      return Optional.empty();
    }
    Message what = joined(all.stream().map(Finding::what).toList());
    Message remedy = joined(all.stream().map(Finding::remedy).toList());
    return Optional.of(new Proposal.Refused(new Finding(what, remedy), false));
  }

  private Optional<Proposal.Refused> refusal(NodeSpec first) {
    if (changesOnlyTheWitness()) {
      return new UpdateGuards(spec(), status)
          .againstContinuing()
          .map(why -> new Proposal.Refused(why, true));
    }
    if (isTakenOut(first) || !(pending.of(first).needsMaintenance() || switchesOver(first))) {
      return Optional.empty();
    }
    if (isInStandbyMode(first)) {
      return Optional.of(Proposal.refused("cluster.refused.standby", first.name()));
    }
    Optional<Proposal.Refused> cannotTakeOver =
        switchesOver(first) && !pending.of(first).inProgress()
            ? ActionGuards.againstSwitchover(spec(), Optional.of(first.name()), status)
            : Optional.empty();
    var guards = new UpdateGuards(spec(), status);
    return cannotTakeOver
        .or(() -> guards.againstLeaving(first).map(why -> new Proposal.Refused(why, false)))
        // Without the write check, the update would stop only after the standby has been changed.
        .or(() -> guards.unverifiedWrites().map(why -> new Proposal.Refused(why, true)));
  }

  private boolean switchesOver(NodeSpec first) {
    return pending.of(spec().peerOf(first)).needsMaintenance();
  }

  private List<Step> plan(NodeSpec first) {
    NodeSpec second = spec().peerOf(first);
    var all = new ArrayList<Step>();
    List<NodeSpec> behindRepository = intactNodes(NodeUpdates::canUpdatePgBackRest);
    if (!behindRepository.isEmpty()) {
      all.add(steps.pgBackRest(behindRepository));
    }
    List<NodeSpec> downloading = intactNodes(node -> !node.packages().isEmpty());
    if (!downloading.isEmpty()) {
      all.add(steps.download(downloading));
    }
    all.addAll(update(first));
    if (switchesOver(first)) {
      all.add(steps.switchover(first));
      all.addAll(update(second));
    } else if (pending.of(second).inProgress()) {
      // A failover has made this node active before its update was marked as finished.
      all.add(steps.verify(second));
    }
    witness().ifPresent(witness -> all.addAll(witness.inOrder()));
    return all;
  }

  private Optional<WitnessUpdate> witness() {
    return pending.witness().map(updates -> new WitnessUpdate(steps, updates));
  }

  private boolean updatesWitness() {
    return witness().filter(WitnessUpdate::isDue).isPresent();
  }

  private boolean changesOnlyTheWitness() {
    return updatesWitness()
        && pending.nodes().stream().noneMatch(node -> node.needsMaintenance() || node.inProgress());
  }

  /// The package manager of an interrupted node does nothing else until the installation step has
  /// repaired it.
  private List<NodeSpec> intactNodes(Predicate<NodeUpdates> wanted) {
    return spec().nodes().stream()
        .filter(node -> !pending.of(node).interrupted() && wanted.test(pending.of(node)))
        .toList();
  }

  private List<Step> update(NodeSpec node) {
    NodeUpdates updates = pending.of(node);
    if (!updates.needsMaintenance()) {
      return updates.inProgress() ? steps.rejoin(node) : List.of();
    }
    return Stream.of(
            isTakenOut(node) ? List.<Step>of() : steps.leave(node),
            steps.install(node, drbdSeries(), pending.rejectedKernels()),
            steps.rejoin(node))
        .flatMap(List::stream)
        .toList();
  }

  /// Prefers the active node's module, because the other node might have booted a wrong one.
  private String drbdSeries() {
    return pending.nodes().stream()
        .sorted(Comparator.comparing(NodeUpdates::inProgress))
        .flatMap(node -> node.drbdSeries().stream())
        .findFirst()
        .orElseGet(() -> steps.script().platform().drbd().series() == DrbdSeries.NINE ? "9" : "8");
  }

  private Proposal.Ready ready(NodeSpec first, List<Step> all) {
    NodeSpec second = spec().peerOf(first);
    var announcement = new ArrayList<>(warnings);
    pending.machines().forEach(node -> announcement.add(node.summary()));
    notes().forEach(announcement::add);
    announcement.add(
        switchesOver(first)
            ? Message.of("updates.expect.switchover", second.name(), first.name())
            : Message.of("updates.expect.no-downtime", second.name()));
    if (pending.of(first).needsMaintenance() || switchesOver(first)) {
      announcement.add(Message.of("updates.expect.no-redundancy"));
    }
    var conclusion =
        new ArrayList<>(
            List.of(Message.of("updates.done", (switchesOver(first) ? first : second).name())));
    if (pending.nodes().stream()
        .flatMap(node -> node.packages().stream())
        .anyMatch(each -> each.name().matches("postgresql-?[0-9]+(-server)?"))) {
      conclusion.add(Message.of("updates.done.release-notes"));
    }
    return Proposal.ready(new Plan(spec(), second, List.of(new Stage("update", all))), announcement)
        .harmlessIf(!switchesOver(first) && !updatesWitness())
        .concluding(() -> conclusion)
        .advising(advice());
  }

  private List<Message> advice() {
    var lines = new ArrayList<Message>();
    if (!changesOnlyTheWitness()) {
      lines.add(Message.of("updates.advice.continue"));
      lines.add(Message.of("updates.advice.go-back", steps.script().rollbackCommand()));
    }
    if (updatesWitness()) {
      lines.add(Message.of("updates.advice.witness"));
    }
    return lines;
  }

  private Stream<Message> notes() {
    return Stream.of(
            pending.machines().stream().flatMap(machine -> machine.notes().stream()),
            pending.witnessFailure().stream(),
            witness().flatMap(WitnessUpdate::notice).stream())
        .flatMap(each -> each);
  }

  private static Message joined(List<Message> lines) {
    return lines.stream()
        .reduce((above, below) -> Message.of("updates.lines", above, below))
        .orElseThrow();
  }

  private ClusterSpec spec() {
    return steps.cluster().spec();
  }
}
