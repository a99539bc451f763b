package futago.operation.action;

import futago.cluster.model.ClusterResource.Primitive;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerView;
import futago.command.Run;
import futago.operation.action.PlannedAction.Work;
import futago.platform.program.StorageProgram;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Plans the recovery from a full data disk. Contacts no node.
record FreeSpacePlanner(
    ClusterStatus status, Preconditions preconditions, ActionCommands commands) {
  /// Two starts of PostgreSQL, each of which might take an hour of crash recovery.
  private static final Duration DEADLINE = Duration.ofHours(3);

  PlannedAction makeRoom(ActionRequest.MakeRoom request) throws ActionRefusedException {
    PacemakerView view = preconditions.requireQuorate();
    if (!status.isManagedWithCorosync()) {
      throw new ActionRefusedException("storage.refused.unsupported");
    }
    if (view.primitives(view.service().database()).anyMatch(Primitive::wantedStopped)) {
      throw new ActionRefusedException("cluster.finding.group-disabled", view.service().group());
    }
    String node = nodeFor(view);
    String peer = preconditions.peerOf(node);
    Run run =
        new StorageProgram(commands.spec(), commands.platform())
            .callAnywhere("make-room", peer)
            .within(DEADLINE)
            .withBrief(Message.of("storage.room.brief", peer), "futago-storage make-room " + peer);
    return new PlannedAction(
        request,
        Message.of("storage.room.expect", node),
        List.of(new Work("make-room", node, List.of(run))),
        Optional.of(node));
  }

  /// The node that has mounted the data disk, or else one that could.
  private String nodeFor(PacemakerView view) throws ActionRefusedException {
    return view.whereRuns(view.service().fileSystem())
        .or(() -> view.whereRuns(view.service().drbd()))
        .or(
            () ->
                status.nodes().stream()
                    .filter(report -> couldMount(report, view))
                    .map(NodeReport::node)
                    .findFirst())
        .orElseThrow(() -> new ActionRefusedException("storage.refused.no-node"));
  }

  private static boolean couldMount(NodeReport report, PacemakerView view) {
    return view.wouldMoveTo(report.node())
        && report.drbd().filter(device -> device.disk() == DrbdDisk.UP_TO_DATE).isPresent();
  }
}
