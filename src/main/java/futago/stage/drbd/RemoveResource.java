package futago.stage.drbd;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.platform.DiskProgram;
import futago.platform.DrbdSeries;
import futago.platform.DrbdTools;
import futago.spec.DiskSpec;
import futago.spec.NodeSpec;
import futago.stage.CommonProbes;
import futago.stage.NodePaths;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Undoes the DRBD stage. Unless erasing was requested, the data stays on the disk, and a marker
/// file identifies the disk as Futago's so that a later `apply` reuses it.
public final class RemoveResource {
  private RemoveResource() {}

  /// Returns the removal step.
  ///
  /// @param eraseData whether to wipe the metadata and the file system, and delete an image or a
  ///   logical volume that Futago created
  public static StepBuilder step(PlanInput input, boolean eraseData) {
    return StepBuilder.of(id(eraseData))
        .readBy(new KeptVolume())
        .probing(node -> List.of(exists(input, node, eraseData)))
        .missingIf(
            context -> context.yes(exists(input, context.node(), eraseData)),
            "stage.missing.still-there")
        .orDone()
        .runs(node -> undo(input, node, eraseData));
  }

  private static String id(boolean eraseData) {
    return eraseData ? "remove.drbd-and-data" : "remove.drbd";
  }

  private static Probe exists(PlanInput input, NodeSpec node, boolean eraseData) {
    String script =
        "[ -e %s ] || [ -d %s ] || [ -d %s ]"
            .formatted(
                ResourceFile.of(input.spec()),
                Shell.quote(input.spec().drbd().mount()),
                DrbdTools.FUTAGO_HANDLERS);
    if (eraseData) {
      script +=
          " || [ -e %s/disk ] || [ -e %s ]".formatted(NodePaths.STATE, DiskProgram.PATH)
              + LogicalVolume.of(input.spec(), node)
                  .map(volume -> " || {\n" + volume.existsScript() + "\n}")
                  .orElse("");
    }
    return Probe.yesOrNo("there:" + id(eraseData), script);
  }

  /// Wipes the disk that has the recorded identity. Without that record, the marker file must name
  /// the device, because `cluster.json` might now specify a different disk. It must then also have
  /// DRBD metadata or be blank, because device names can change at a reboot.
  private static Run erase(String device) {
    return Run.script(
            CommonProbes.shell(
                "disk-erase",
                Map.of("marker", NodePaths.STATE + "/disk", "search", DiskProgram.search(device))),
            device)
        .withBrief(Message.of("stage.brief.erase"), "wipefs -a " + Shell.quote(device));
  }

  /// Deletes the image only if it has DRBD metadata or is still blank.
  private static Run delete(String image) {
    return Run.script(
            """
            [ -e "$1" ] || exit 0
            seen=$(blkid -p "$1" 2>&1)
            case $?:$seen in 2: | *'TYPE="drbd"'*) exec rm -f "$1" ;; esac
            echo "$1 does not hold what Futago put there, and was not deleted: $seen" >&2
            exit 1
            """,
            image)
        .withBrief(Message.of("stage.brief.erase"), "rm -f " + Shell.quote(image));
  }

  private static List<Action> undo(PlanInput input, NodeSpec node, boolean eraseData) {
    String resource = input.spec().drbd().resource();
    String mount = input.spec().drbd().mount();
    List<Action> actions = new ArrayList<>();
    actions.addAll(new StorageSteps(input).undo());
    actions.addAll(new Reconnection(input).undo());
    actions.add(CommonProbes.unmount(mount));
    actions.add(Replication.down(resource));
    if (eraseData && !(input.spec().diskOf(node) instanceof DiskSpec.Image)) {
      actions.add(erase(input.spec().diskOf(node).backing()));
    }
    if (input.spec().diskOf(node) instanceof DiskSpec.Image image) {
      actions.addAll(input.platform().disks().detach(image.image(), DiskSpec.LOOP));
      if (eraseData) {
        actions.add(delete(image.image()));
      }
    }
    actions.add(FileScripts.restore(ResourceFile.of(input.spec())));
    actions.add(FileScripts.restore(ResourceFile.keyOf(input.spec())));
    if (input.platform().drbd().series() == DrbdSeries.NINE) {
      actions.add(FileScripts.restore(GlobalCommonConf.PATH));
    }
    List<String> scripts = input.platform().drbdScripts();
    if (!scripts.isEmpty()) {
      scripts.forEach(file -> actions.add(FileScripts.restore(file)));
      // An interrupted run might have left a temporary file.
      actions.add(
          Run.script(
              "[ ! -d \"$1\" ] || { rm -f \"$1\"/.futago.?????? && rmdir \"$1\"; }",
              DrbdTools.FUTAGO_HANDLERS));
    }
    if (eraseData) {
      actions.add(
          Run.asRoot("rm", "-f", NodePaths.STATE + "/disk", DiskProgram.RECORD, DiskProgram.PATH));
      LogicalVolume.of(input.spec(), node).ifPresent(volume -> actions.add(volume.delete()));
    }
    // rmdir is safe here, because it only removes an empty directory.
    actions.add(Run.script("[ ! -d \"$1\" ] || rmdir \"$1\"", mount));
    return actions;
  }
}
