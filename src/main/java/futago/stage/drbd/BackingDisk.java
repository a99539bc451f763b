package futago.stage.drbd;

import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.engine.StepState;
import futago.platform.DiskProgram;
import futago.spec.DiskSpec;
import futago.spec.NodeSpec;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Prepares DRBD's backing disk (slide "DRBD用のパーティションを準備"). A device is only inspected: it is a
/// conflict if it is mounted, in use or has any signature. An image is allocated at full size and
/// attached to a loop device, now and at every boot. A missing logical volume is created.
record BackingDisk(PlanInput input) {
  /// The minimum disk size. DRBD's metadata and an empty database need about half of it.
  private static final long SMALLEST_MIB = 128;

  private static final long MIB = 1024 * 1024;

  StepBuilder step() {
    return StepBuilder.of("drbd.disk")
        .probing(node ->
            Stream.of(
                    Stream.of(inspection(node), identity(node)),
                    spaceCheck(node).map(ImageSpaceCheck::probe).stream(),
                    LogicalVolume.of(input.spec(), node).map(LogicalVolume::probe).stream())
                .flatMap(probes -> probes)
                .toList())
        .rule(this::missingVolume)
        .rule(this::evaluate)
        .cleansUpWith(
            node -> List.of(input.platform().disks().wipe(input.spec().diskOf(node).backing())))
        .runs(node ->
            switch (input.spec().diskOf(node)) {
              case DiskSpec.Device disk -> List.of(input.platform().disks().show(disk.device()));
              case DiskSpec.Volume volume ->
                  List.of(
                      LogicalVolume.of(input.spec(), node).orElseThrow().create(),
                      input.platform().disks().show(volume.device()));
              case DiskSpec.Image image -> onLoopDevice(image);
            });
  }

  private List<Action> onLoopDevice(DiskSpec.Image disk) {
    String directory = disk.image().substring(0, Math.max(1, disk.image().lastIndexOf('/')));
    String part = disk.image() + ".part";
    Run zeros =
        Run.asRoot(
            "dd", "if=/dev/zero", "of=" + part, "bs=1M", "count=" + disk.sizeMiB(), "conv=fsync");
    List<Action> actions = new ArrayList<>();
    actions.add(Run.asRoot("mkdir", "-p", directory));
    actions.add(
        new OnlyIf(
            Message.of("stage.condition.no-image", disk.image()),
            Run.script("[ ! -e \"$1\" ]", disk.image()),
            List.of(zeros.within(Duration.ofHours(6)), Run.asRoot("mv", part, disk.image()))));
    actions.addAll(input.platform().disks().attach(disk.image(), DiskSpec.LOOP));
    return actions;
  }

  /// A volume that was renamed while DRBD uses it is not missing.
  private Optional<StepState> missingVolume(CheckContext context) {
    Probe inspection = inspection(context.node());
    return LogicalVolume.of(input.spec(), context.node())
        .filter(_ ->
            !(context.facts().isAnswered(inspection)
                && DiskContents.isOurs(context.text(inspection))))
        .flatMap(volume -> volume.unlessExists(context));
  }

  /// Evaluates the disk. If there is no conflict, an image still needs its files. A blank device
  /// needs nothing, because a later step runs create-md.
  private Optional<StepState> evaluate(CheckContext context) {
    String found = context.text(inspection(context.node()));
    String device = input.spec().diskOf(context.node()).backing();
    if (DiskContents.isOurs(found)) {
      return Optional.empty();
    }
    String otherDisks = found.substring(found.indexOf(' ') + 1);
    if (found.startsWith("ambiguous ")) {
      return context.refused("stage.conflict.disk-copies", otherDisks);
    }
    if (found.startsWith("maybe-elsewhere ")) {
      // The confirmation must not admit a disk that is too small, or is the peer's.
      return validateDevice(context)
          .filter(
              state -> state instanceof StepState.Conflict conflict && conflict.subject().isEmpty())
          .or(() ->
              context.refusedUnlessConfirmed(
                  device, "stage.conflict.disk-elsewhere", device, otherDisks));
    }
    if (found.startsWith("blank")) {
      return input.spec().diskOf(context.node()) instanceof DiskSpec.Image
          ? Optional.empty()
          : validateDevice(context);
    }
    if (found.startsWith("no-image")) {
      return spaceCheck(context.node())
          .flatMap(check -> check.conflict(context))
          .or(() -> Optional.of(StepState.missing("stage.missing.image", device)));
    }
    return isInUse(found)
        ? context.refused("stage.conflict.disk-used", device, found)
        : context.refusedUnlessConfirmed(device, "stage.conflict.disk", device, found);
  }

  private Optional<ImageSpaceCheck> spaceCheck(NodeSpec node) {
    return input.spec().diskOf(node) instanceof DiskSpec.Image image
        ? Optional.of(new ImageSpaceCheck(image))
        : Optional.empty();
  }

  /// A disk that is in use is never erased, even with a confirmation token.
  private static boolean isInUse(String found) {
    return found.startsWith("mounted at ")
        || found.startsWith("swap in use")
        || found.contains("in use")
        || found.startsWith("there is no such device");
  }

  private Probe inspection(NodeSpec node) {
    return DiskContents.probe(input.spec(), input.platform().disks(), node);
  }

  /// Prints the size of the disk in bytes, then its globally unique identifiers, one per line.
  private Probe identity(NodeSpec node) {
    return Probe.text(
        "disk-identity",
        "(\\d+(\\n\\S+)*)?",
        DiskProgram.locate(input.spec().diskOf(node).backing())
            + CommonProbes.shell("disk-identity", Map.of("device", DiskProgram.LOCATED)));
  }

  /// Validates a blank disk against the peer's. It must be large enough, have the same size, and
  /// not be the same physical disk.
  private Optional<StepState> validateDevice(CheckContext context) {
    NodeSpec peer = input.spec().peerOf(context.node());
    List<String> mine = identityLines(context, context.node());
    // A volume might not exist yet, and its size was chosen on purpose.
    boolean hasVolume =
        input.spec().nodes().stream()
            .anyMatch(node -> input.spec().diskOf(node) instanceof DiskSpec.Volume);
    List<String> others = hasVolume ? List.of() : identityLines(context, peer);
    String device = input.spec().diskOf(context.node()).backing();
    long size = size(mine);
    // An image might not exist yet.
    long otherSize =
        input.spec().diskOf(peer) instanceof DiskSpec.Image image
            ? image.sizeMiB() * MIB
            : size(others);
    if (size >= 0 && size < SMALLEST_MIB * MIB) {
      return context.refused(
          "stage.conflict.disk-small",
          device,
          Long.toString(size / MIB),
          Long.toString(SMALLEST_MIB));
    }
    if (mine.size() > 1 && mine.stream().skip(1).anyMatch(others::contains)) {
      return context.refused("stage.conflict.disk-same", peer.name(), device, mine.get(1));
    }
    // New hardware often has a larger disk. The replacement itself rejects a smaller one.
    return size >= 0 && otherSize >= 0 && size != otherSize && !hasVolume && !input.replacesNode()
        ? context.refusedUnlessConfirmed(
            device,
            "stage.conflict.disk-sizes",
            device,
            Long.toString(size / MIB),
            peer.name(),
            Long.toString(otherSize / MIB))
        : Optional.empty();
  }

  private List<String> identityLines(CheckContext context, NodeSpec node) {
    return context.all().get(node.name()).text(identity(node)).lines().toList();
  }

  private static long size(List<String> lines) {
    return lines.isEmpty() || !lines.getFirst().matches("\\d{1,18}")
        ? -1
        : Long.parseLong(lines.getFirst());
  }
}
