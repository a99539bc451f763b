package futago.operation.upgrade;

import futago.cluster.model.Finding;
import futago.engine.Step;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.operation.build.Site;
import futago.operation.update.NodeRelease;
import futago.operation.update.NodeRelease.Phase;
import futago.operation.update.PendingUpdates;
import futago.operation.update.ReleaseSteps;
import futago.operation.update.ReleaseSurvey;
import futago.operation.update.WitnessRelease;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Decides what is next in a system upgrade while the database is running.
record SystemUpgradePlanner(UpgradeSite site, NodeRelease active, NodeRelease standby) {

  Proposal upgrade() throws PlanningException, RemoteException, InterruptedException {
    boolean isOurs = active.unverified() || standby.unverified();
    if (active.is(Phase.NEW) && standby.is(Phase.NEW) && !isOurs) {
      return witness();
    }
    if (active.phase() != standby.phase() && !isOurs) {
      return Proposal.refused("release.refused.by-hand");
    }
    if (active.is(Phase.OLD)) {
      return firstNode();
    }
    return standby.is(Phase.NEW) ? completion() : secondNode();
  }

  private Proposal firstNode() throws PlanningException, RemoteException, InterruptedException {
    Optional<Proposal.Refused> noRedundancy =
        site.withoutRedundancy().filter(_ -> !standby.takenOut());
    if (noRedundancy.filter(Proposal.Refused::retryable).isPresent()) {
      return noRedundancy.get();
    }
    CollatedIndexes indexes = CollatedIndexes.read(site);
    var obstacles = new ArrayList<>(noRedundancy.map(Proposal.Refused::why).stream().toList());
    indexes.lackOfSpace().ifPresent(obstacles::add);
    var announcement = new ArrayList<Message>();
    var steps = new ArrayList<Step>();
    if (standby.is(Phase.OLD)) {
      Site hosts = Site.of(site.cluster());
      obstacles.addAll(againstBeginning(hosts));
      ReleaseSurvey survey = survey(site.spec().nodes());
      obstacles.addAll(survey.obstacles());
      announcement.addAll(survey.notes());
      steps.addAll(clusterSteps().preparation(hosts));
    }
    if (!standby.is(Phase.NEW)) {
      announcement.add(
          Message.of("release.announce.first", standby.name(), site.state().version()));
      announcement.add(Message.of("updates.expect.no-redundancy"));
      steps.addAll(nodeSteps().upgrade(standby, active));
    }
    announcement.addAll(indexes.announcement(standby.name()));
    announcement.add(Message.of("release.announce.pause", active.name()));
    steps.add(clusterSteps().switchover());
    return unlessRefused(
        obstacles,
        confirmed(steps, announcement)
            .concluding(
                clusterSteps()
                    .afterSwitchover(
                        Message.of("release.done.first", standby.name(), active.name()),
                        Message.of("release.done.first.hurry", active.name()))));
  }

  private List<Finding> againstBeginning(Site hosts) throws RemoteException, InterruptedException {
    var obstacles = new ArrayList<Finding>();
    nodeSteps().againstLeaving(standby.node()).ifPresent(obstacles::add);
    if (site.state().running() || site.needsCompletion()) {
      obstacles.add(Finding.of("upgrade.refused.unfinished", site.state().version()));
    } else if (!hosts.changes().isEmpty()) {
      obstacles.add(Finding.of("upgrade.obstacle.unapplied"));
    }
    obstacles.addAll(FenceOptions.obstacles(site.cluster()));
    PendingUpdates.readNodes(site.cluster(), site.status()).nodes().stream()
        .filter(node -> !node.packages().isEmpty())
        .map(node -> Finding.of("release.obstacle.updates", node.node(), node.packages().size()))
        .forEach(obstacles::add);
    return obstacles;
  }

  /// The standby need not be a member: after a restart, it cannot join until it is upgraded.
  private Proposal secondNode() throws RemoteException, InterruptedException {
    var obstacles = new ArrayList<Finding>();
    var announcement = new ArrayList<Message>();
    if (standby.is(Phase.OLD)) {
      nodeSteps().againstLeaving(standby.node()).ifPresent(obstacles::add);
      ReleaseSurvey survey = survey(List.of(standby.node()));
      obstacles.addAll(survey.obstacles());
      announcement.addAll(survey.notes());
    }
    CollatedIndexes.read(site).invalid().ifPresent(announcement::add);
    announcement.add(Message.of("release.announce.second", standby.name()));
    announcement.add(Message.of("updates.expect.no-downtime", active.name()));
    announcement.add(Message.of("updates.expect.no-redundancy"));
    var steps = new ArrayList<>(finishActive());
    steps.addAll(nodeSteps().upgrade(standby, active));
    return unlessRefused(
        obstacles,
        confirmed(steps, announcement)
            .followedBy(() -> Optional.of(new SystemUpgrade(SystemUpgrade.Mode.UPGRADE))));
  }

  /// A failover can make a node active before its upgrade has been marked as finished.
  private List<Step> finishActive() {
    return active.isUnderWay() ? List.of(nodeSteps().finish(active.node())) : List.of();
  }

  private Proposal completion() throws PlanningException, RemoteException, InterruptedException {
    Optional<Proposal.Refused> refusal = site.withoutRedundancy();
    if (refusal.isPresent()) {
      return refusal.get();
    }
    var steps = new ArrayList<>(finishActive());
    steps.addAll(clusterSteps().completion(Site.of(site.cluster())));
    return Proposal.ready(site.plan(steps), List.of(Message.of("release.announce.completion")))
        .withoutConsent()
        .concluding(() ->
            List.of(
                Message.of("release.done", active.name(), site.state().version()),
                Message.of("release.done.next")))
        .advising(List.of(Message.of("release.advice")))
        .followedBy(() ->
            site.spec()
                .witness()
                .flatMap(WitnessSpec::host)
                .map(_ -> new SystemUpgrade(SystemUpgrade.Mode.UPGRADE)));
  }

  private Proposal witness() throws RemoteException, InterruptedException {
    Optional<WitnessRelease> pending = WitnessRelease.pending(site.cluster(), site.status());
    if (pending.isEmpty()) {
      return new Proposal.NothingToDo(Message.of("release.nothing"));
    }
    String address = site.spec().witness().orElseThrow().address();
    ReleaseSurvey survey = pending.get().survey();
    var announcement = new ArrayList<>(survey.notes());
    announcement.add(Message.of("release.announce.witness", address));
    return unlessRefused(
        survey.obstacles(),
        confirmed(pending.get().steps(), announcement)
            .concluding(() -> List.of(Message.of("release.done.witness", address))));
  }

  Proposal rollback() throws RemoteException, InterruptedException {
    if (active.is(Phase.OLD)) {
      return new Proposal.NothingToDo(
          standby.is(Phase.OLD)
              ? Message.of("release.nothing-to-undo")
              : Message.of("release.done.rollback", active.name(), standby.name()));
    }
    if (!standby.is(Phase.OLD)) {
      return Proposal.refused("release.refused.no-way-back");
    }
    Optional<Proposal.Refused> refusal = site.withoutRedundancy();
    if (refusal.isPresent()) {
      Finding why = refusal.get().why();
      return new Proposal.Refused(
          Finding.of("release.refused.rollback", standby.name(), why.what(), why.remedy()),
          refusal.get().retryable());
    }
    return Proposal.ready(
            site.plan(List.of(clusterSteps().switchover())),
            CollatedIndexes.read(site).announcement(standby.name()))
        .assuming(active.name())
        .concluding(
            clusterSteps()
                .afterSwitchover(
                    Message.of("release.done.rollback", standby.name(), active.name())));
  }

  private Proposal.Ready confirmed(List<Step> steps, List<Message> announcement) {
    return Proposal.ready(site.plan(steps), announcement)
        .confirmedByTyping(TypedConfirmation.ofCluster(site.spec()))
        .assuming(active.name(), active.phase(), standby.phase())
        .advising(List.of(Message.of("release.advice")));
  }

  private static Proposal unlessRefused(List<Finding> obstacles, Proposal.Ready ready) {
    return Obstacles.joined(obstacles.stream().distinct().toList())
        .<Proposal>map(all -> new Proposal.Refused(all, false))
        .orElse(ready);
  }

  private ReleaseSurvey survey(List<NodeSpec> nodes) throws RemoteException, InterruptedException {
    return ReleaseSurvey.take(site.cluster(), site.status(), nodes);
  }

  private ReleaseSteps nodeSteps() {
    return new ReleaseSteps(site.cluster(), site.status());
  }

  private SystemUpgradeSteps clusterSteps() {
    return new SystemUpgradeSteps(site);
  }
}
