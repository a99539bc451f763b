package futago.stage.drbd;

import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.engine.StepState;
import futago.spec.ClusterSpec;
import futago.spec.DiskSpec;
import futago.spec.NodeSpec;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Creates and deletes the logical volume of a node. Once it exists, it is a device like any other.
///
/// LVM needs no filter: the volume holds a file system, which LVM never takes for a physical
/// volume.
///
/// @param minor the minor number of the DRBD device
record LogicalVolume(DiskSpec.Volume volume, int minor) {
  /// The LVM tag of the volumes that Futago has created. No other volume is ever deleted.
  private static final String TAG = "futago";

  static Optional<LogicalVolume> of(ClusterSpec spec, NodeSpec node) {
    return spec.diskOf(node) instanceof DiskSpec.Volume volume
        ? Optional.of(new LogicalVolume(volume, spec.drbd().minor()))
        : Optional.empty();
  }

  /// Prints one of:
  /// - `exists`: the volume is active
  /// - `free BYTES`: the volume does not exist, and its group has this much space
  /// - `no-group GROUPS`: the host has only these volume groups
  /// - `unusable ATTRIBUTES`: the group is read-only, exported, incomplete or shared
  /// - `inactive NAME`: the volume exists, but cannot be inspected
  /// - `foreign NAME`: another volume has the temporary name.
  Probe probe() {
    return Probe.text(
        "volume",
        "exists|free \\d{1,18}|no-group( \\S+)*|(unusable|inactive|foreign) \\S+",
        script("volume-state"));
  }

  /// Returns the state of a volume that cannot be used yet; empty if it exists.
  Optional<StepState> unlessExists(CheckContext context) {
    String[] answer = context.text(probe()).split(" ", 2);
    String detail = answer.length > 1 ? answer[1] : "";
    return switch (answer[0]) {
      case "exists" -> Optional.empty();
      case "free" -> withFreeSpace(context, Long.parseLong(detail));
      case "no-group" ->
          detail.isEmpty()
              ? context.refused("volume.conflict.no-groups", volume.group())
              : context.refused("volume.conflict.no-group", volume.group(), detail);
      case "unusable" -> context.refused("volume.conflict.unusable", volume.group(), detail);
      case "inactive" -> context.refused("volume.conflict.inactive", volume.group(), detail);
      default -> context.refused("volume.conflict.foreign", volume.group(), detail);
    };
  }

  private Optional<StepState> withFreeSpace(CheckContext context, long free) {
    return free < volume.bytes()
        ? context.refused("volume.conflict.room", volume.group(), volume.sizeGiB(), free >> 30)
        : Optional.of(StepState.missing("volume.missing", volume.device(), volume.sizeGiB()));
  }

  Action create() {
    String lvcreate =
        "lvcreate --size %dg --name %s %s"
            .formatted(volume.sizeGiB(), volume.name(), volume.group());
    return new OnlyIf(
        Message.of("volume.condition", volume.device()),
        Run.script("[ ! -b \"$1\" ]", volume.device()),
        List.of(
            Run.script(script("volume-create"))
                .within(Duration.ofMinutes(10))
                .withBrief(Message.of("volume.brief.create"), lvcreate)));
  }

  /// Returns a script that succeeds if [#delete] has something to delete.
  String existsScript() {
    return script("volume-own") + "[ -n \"$own\" ]";
  }

  Action delete() {
    return Run.script(script("volume-own") + script("volume-delete"))
        .withBrief(Message.of("volume.brief.delete"), "lvremove " + volume.device());
  }

  private String script(String name) {
    return CommonProbes.shell(
        name,
        Map.of(
            "group", Shell.quote(volume.group()),
            "name", Shell.quote(volume.name()),
            "draft", Shell.quote(volume.name() + ".part"),
            "tag", TAG,
            "gib", volume.sizeGiB(),
            "lastSizeFile", "/var/lib/drbd/drbd-minor-%d.lkbd".formatted(minor)));
  }
}
