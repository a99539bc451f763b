package futago.operation.action;

import futago.cluster.model.ClusterResource.Primitive;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerView;
import futago.command.Run;
import futago.operation.Proposal;
import futago.platform.program.StorageProgram;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Plans the recovery from a full data disk. Contacts no node.
record FreeSpacePlanner(
    ClusterStatus status, Preconditions preconditions, ActionCommands commands, ActionSteps steps) {
  /// Two starts of PostgreSQL, each of which might take an hour of crash recovery.
  private static final Duration DEADLINE = Duration.ofHours(3);

  Proposal makeRoom() {
    Optional<Proposal.Refused> refusal = preconditions.checkQuorate();
    if (refusal.isPresent()) {
      return refusal.get();
    }
    PacemakerView view = preconditions.view();
    if (!status.isManagedWithCorosync()) {
      return Proposal.refused("storage.refused.unsupported");
    }
    if (view.primitives(view.service().database()).anyMatch(Primitive::wantedStopped)) {
      return Proposal.refused("cluster.finding.group-disabled", view.service().group());
    }
    return nodeFor(view).map(this::makeRoomOn).orElse(Proposal.refused("storage.refused.no-node"));
  }

  private Proposal makeRoomOn(String node) {
    Optional<Proposal.Refused> refusal = preconditions.checkKnown(node);
    if (refusal.isPresent()) {
      return refusal.get();
    }

    String peer = preconditions.peerOf(node);
    Run run =
        new StorageProgram(commands.spec(), commands.platform())
            .callAnywhere("make-room", peer)
            .within(DEADLINE)
            .withBrief(Message.of("storage.room.brief", peer), "futago-storage make-room " + peer);
    var output = new FreeSpaceOutput();
    steps.add("make-room", node, List.of(run)).readBy(output);
    Proposal.Ready ready =
        steps.propose(Message.of("storage.room.expect", node), Optional.of(node));
    return ready.concluding(() ->
        Stream.concat(ready.conclusion().describe().stream(), output.report().stream()).toList());
  }

  /// The node that has mounted the data disk, or else one that could.
  private Optional<String> nodeFor(PacemakerView view) {
    return view.whereRuns(view.service().fileSystem())
        .or(() -> view.whereRuns(view.service().drbd()))
        .or(() ->
            status.nodes().stream()
                .filter(report -> couldMount(report, view))
                .map(NodeReport::node)
                .findFirst());
  }

  private static boolean couldMount(NodeReport report, PacemakerView view) {
    return view.wouldMoveTo(report.node())
        && report.drbd().filter(device -> device.disk() == DrbdDisk.UP_TO_DATE).isPresent();
  }
}
