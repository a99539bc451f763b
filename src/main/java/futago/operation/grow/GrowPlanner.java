package futago.operation.grow;

import futago.cluster.health.StorageFindings;
import futago.cluster.health.StorageMessages;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DataDisk;
import futago.cluster.model.DrbdConnection;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.operation.action.ActionGuards;
import futago.operation.action.ActionRequest;
import futago.platform.Platforms;
import futago.platform.program.StorageProgram;
import futago.spec.DiskSpec;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides which layers of the data disk are left to grow. Contacts no node.
record GrowPlanner(ClusterContext cluster, ClusterStatus status, DiskSpace space) {

  Proposal propose() {
    if (space.drbdBytes() == 0) {
      return new Proposal.Refused(Finding.of("storage.refused.no-node"), true);
    }
    Optional<Long> growingTo = status.dataDisk().flatMap(DataDisk::growingToBytes);
    if (growingTo.isPresent()) {
      return Proposal.refused("growth.refused.growing", StorageMessages.size(growingTo.get()));
    }
    boolean growsDrbd = space.addedBytes() > 0;
    // Without a Primary, the size of the file system is unknown.
    boolean isKnown = space.nodes().stream().anyMatch(disk -> disk.fileSystem().isPresent());
    if (!growsDrbd && !space.fileSystemCanGrow() && isKnown && !mightBeUnfinished()) {
      return withoutGrowth();
    }
    for (NodeDisk disk : space.nodes()) {
      if (growsDrbd && disk.shortfall() > 0) {
        Message lacking = StorageMessages.size(disk.shortfall());
        return cluster.spec().diskOf(cluster.node(disk.node())) instanceof DiskSpec.Volume
            ? Proposal.refused("growth.refused.volume-space", disk.node(), lacking)
            : Proposal.refused("growth.refused.image-space", disk.node(), lacking);
      }
    }
    NodeSpec node = resizingNode();
    // Making room shares the preconditions: Pacemaker must be able to mount the disk and start
    // PostgreSQL.
    Optional<Proposal.Refused> refusal =
        ActionGuards.refusal(cluster, new ActionRequest.MakeRoom(), status)
            .or(() -> GrowSteps.againstResizing(status, node, growsDrbd));
    return refusal.isPresent() ? refusal.get() : ready(node, growsDrbd);
  }

  /// Whether the cluster is as an interrupted run leaves it once the file system has grown: DRBD is
  /// still copying, or the database is down although there is room.
  private boolean mightBeUnfinished() {
    boolean isCopying =
        status.nodes().stream()
            .flatMap(report -> report.drbd().stream())
            .anyMatch(device -> device.connection() == DrbdConnection.SYNC_SOURCE);
    return isCopying || (status.groupOn().isEmpty() && !StorageFindings.isFull(status));
  }

  private Proposal withoutGrowth() {
    NodeDisk smaller = Collections.min(space.nodes(), Comparator.comparingLong(NodeDisk::target));
    NodeDisk larger = Collections.max(space.nodes(), Comparator.comparingLong(NodeDisk::target));
    return space.addedBytes(larger) > 0
        ? Proposal.refused(
            "growth.refused.one-node",
            larger.node(),
            StorageMessages.size(larger.target()),
            smaller.node(),
            smaller.describe())
        : new Proposal.NothingToDo(
            Message.of(
                "growth.nothing",
                space.summary(),
                space.nodes().getFirst().describe(),
                space.nodes().getLast().describe()));
  }

  /// Returns the Primary, or else a node that can become it.
  private NodeSpec resizingNode() {
    Predicate<NodeReport> canMount =
        report ->
            report.drbd().filter(device -> device.disk() == DrbdDisk.UP_TO_DATE).isPresent()
                && status.currentView().filter(view -> view.wouldMoveTo(report.node())).isPresent();
    return Stream.concat(
            status.nodes().stream().filter(NodeReport::isPrimary),
            status.nodes().stream().filter(canMount))
        .map(report -> cluster.node(report.node()))
        .findFirst()
        .orElse(cluster.spec().firstNode());
  }

  private Proposal ready(NodeSpec node, boolean growsDrbd) {
    var announcement =
        new ArrayList<>(
            List.of(
                space.summary(),
                Message.of(
                    status.groupOn().isPresent() ? "growth.expect.online" : "growth.expect.start",
                    node.name())));
    if (growsDrbd) {
      long seconds = Math.ceilDiv(space.addedBytes(), cluster.spec().drbd().resyncBytesPerSecond());
      Message time =
          seconds < 120
              ? Message.of("growth.seconds", seconds)
              : Message.of("growth.minutes", Math.ceilDiv(seconds, 60));
      announcement.add(
          Message.of("growth.expect.resync", cluster.spec().peerOf(node).name(), time));
      StorageFindings.unrepairedDifferences(status)
          .ifPresent(_ ->
              announcement.add(
                  Message.of("growth.expect.differences", cluster.spec().peerOf(node).name())));
    } else if (withoutGrowth() instanceof Proposal.Refused onlyOneDisk) {
      announcement.add(onlyOneDisk.why().what());
    }
    var program =
        new StorageProgram(
            cluster.spec(), Platforms.planned(status.platform().orElseThrow(), cluster.spec()));
    List<Step> steps = new GrowSteps(cluster, program, node).inOrder(space);
    return Proposal.ready(
            new Plan(cluster.spec(), node, List.of(new Stage("grow", steps))), announcement)
        .concluding(() ->
            cluster.status().dataDisk().stream()
                .map(disk ->
                    Message.of(
                        "storage.space",
                        StorageMessages.size(disk.availableBytes()),
                        StorageMessages.size(disk.sizeBytes())))
                .toList());
  }
}
