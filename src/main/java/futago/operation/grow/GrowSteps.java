package futago.operation.grow;

import futago.cluster.health.StorageFindings;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.command.Action;
import futago.command.Content;
import futago.command.Run;
import futago.command.Template;
import futago.command.WaitFor;
import futago.engine.Step;
import futago.engine.Target;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.platform.DrbdSeries;
import futago.platform.ResourceNames;
import futago.platform.program.StorageProgram;
import futago.spec.DiskSpec;
import futago.spec.NodeSpec;
import futago.spec.SpecFields;
import futago.stage.AppliedSpec;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The steps that grow the data disk, from the bottom layer to the top.
///
/// @param node the node that has mounted the data disk, or will
record GrowSteps(ClusterContext cluster, StorageProgram program, NodeSpec node) {
  private static final Duration SETTLE = Duration.ofMinutes(1);

  /// Includes an hour of crash recovery.
  private static final Duration TIMEOUT = Duration.ofHours(2);

  /// The file system grows before the copy has finished, so that a full disk does not have to wait
  /// for it.
  List<Step> inOrder(DiskSpace space) {
    boolean growsDrbd = space.addedBytes() > 0;
    String resource = cluster.spec().drbd().resource();
    Message keepsMounted = Message.of("growth.brief.mounted");
    return Stream.concat(
            space.nodes().stream().filter(_ -> growsDrbd).flatMap(disk -> extend(disk).stream()),
            StepBuilder.inOrder(
                resizing("grow.drbd", true)
                    .plannedIf(growsDrbd)
                    .runs(
                        call("resize-drbd").withBrief(keepsMounted, "drbdadm resize " + resource)),
                StepBuilder.of("grow.metadata")
                    .on(Target.BOTH)
                    .always()
                    .runs(
                        program
                            .callAnywhere("record-metadata-location", resource)
                            .withBrief(
                                Message.of("growth.brief.metadata"),
                                "drbdsetup check-resize " + cluster.spec().drbd().minor())),
                resizing("grow.file-system", false)
                    .runs(
                        call("resize-file-system")
                            .withBrief(
                                keepsMounted, "resize2fs " + cluster.spec().drbd().device())),
                resizing("grow.postgresql", false)
                    .runs(
                        call("start-postgresql")
                            .withBrief(
                                Message.of("growth.brief.start"),
                                "crm_resource --cleanup --resource " + ResourceNames.GROUP)),
                StepBuilder.of("grow.resync").on(node).always().runs(resynchronized()))
                .stream())
        .toList();
  }

  /// Returns why the node cannot resize now.
  ///
  /// @param drbd whether DRBD itself is resized, which also needs the peer
  static Optional<Proposal.Refused> againstResizing(
      ClusterStatus status, NodeSpec node, boolean drbd) {
    if (status.splitBrain()) {
      return Optional.of(Proposal.refused("cluster.refused.split-brain"));
    }
    if (status.groupOn().filter(active -> !active.equals(node.name())).isPresent()) {
      return Optional.of(Proposal.refused("growth.refused.moved", status.groupOn().get()));
    }
    if (!drbd) {
      return Optional.empty();
    }
    if (status
        .report(node.name())
        .flatMap(NodeReport::drbd)
        .filter(DrbdDevice::isSameOnBoth)
        .isEmpty()) {
      return Optional.of(new Proposal.Refused(Finding.of("growth.refused.not-in-sync"), true));
    }
    // The copy also overwrites the blocks that differ. A repair comes first, unless the full disk
    // is more urgent.
    return StorageFindings.unrepairedDifferences(status)
        .filter(_ -> status.groupOn().isPresent() && !StorageFindings.isFull(status))
        .map(why -> new Proposal.Refused(why, false));
  }

  private StepBuilder resizing(String id, boolean drbd) {
    return StepBuilder.of(id)
        .on(node)
        .always()
        .guardedBy(cluster.refusingGuard(SETTLE, status -> againstResizing(status, node, drbd)));
  }

  /// Extends a disk image or a logical volume to the size in `cluster.json`.
  private Optional<Step> extend(NodeDisk disk) {
    NodeSpec owner = cluster.node(disk.node());
    String bytes = Long.toString(disk.target());
    return switch (cluster.spec().diskOf(owner)) {
      case DiskSpec.Device _ -> Optional.empty();
      case DiskSpec.Image image ->
          Optional.of(
              extending(
                  "grow.image",
                  owner,
                  "disk",
                  Run.asRoot("fallocate", "--length", bytes, image.image()).within(TIMEOUT),
                  Run.asRoot("sync", "-d", image.image()),
                  Run.asRoot("losetup", "--set-capacity", DiskSpec.LOOP)));
      case DiskSpec.Volume volume ->
          Optional.of(volume)
              .filter(_ -> disk.target() > disk.backing())
              .map(_ ->
                  extending(
                      "grow.volume",
                      owner,
                      "disk.volumeGiB",
                      Run.asRoot("lvextend", "--size", volume.sizeGiB() + "g", volume.device())));
    };
  }

  /// Both nodes record the new size, or `apply` would take it for a change.
  ///
  /// @param sizeField the owner's field that has the size
  private Step extending(String id, NodeSpec owner, String sizeField, Action... extend) {
    String field = "nodes[%d].%s".formatted(cluster.spec().nodes().indexOf(owner), sizeField);
    Run record =
        Run.script(
                Template.render("grow/record.sh", Map.of()),
                AppliedSpec.RECORD,
                field,
                SpecFields.of(cluster.spec()).get(field))
            .withBrief(Message.of("growth.brief.record"), "editor " + AppliedSpec.RECORD);
    List<Action> onOwner = Stream.concat(Stream.of(extend), Stream.of(record)).toList();
    return StepBuilder.of(id, owner)
        .on(Target.BOTH)
        .always()
        .runs(each -> each.equals(owner) ? onOwner : List.of(record));
  }

  private WaitFor resynchronized() {
    String resource = cluster.spec().drbd().resource();
    return WaitFor.untilSynchronized(
        Message.of("stage.wait.up-to-date"),
        Run.script(
                DrbdSeries.progressOnEither(cluster.spec().drbd())
                    + "; [ \"$(drbdadm dstate \"$1\")\" ="
                    + " UpToDate/UpToDate ]",
                resource)
            .withBrief(Message.of("cluster.brief.replication"), "drbdadm dstate " + resource));
  }

  private Run call(String verb) {
    Run storage = program.callAnywhere(verb, cluster.spec().peerOf(node).name());
    return storage
        .withInput(
            new Content.Text(Template.render("grow/grow.sh", Map.of()) + storage.input().shown()))
        .within(TIMEOUT);
  }
}
