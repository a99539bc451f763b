package futago.operation.grow;

import futago.cluster.health.StorageMessages;
import futago.spec.DiskSpec;
import futago.text.Message;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The sizes of the layers of the data disk on one node, in bytes.
///
/// @param backing the block device under DRBD
/// @param target the size that the block device can have: for a disk image or a logical volume, the
///   size in `cluster.json` if that is larger
/// @param shortfall how much free space is missing to extend the disk image or logical volume; 0 if
///   none
/// @param drbd the DRBD device; 0 while it is down
/// @param fileSystem the file system; known only on the Primary
/// @param command a command that enlarges this kind of block device
public record NodeDisk(
    String node,
    long backing,
    long target,
    long shortfall,
    long drbd,
    Optional<Long> fileSystem,
    Optional<String> command) {

  /// Parses the output of the survey script.
  static NodeDisk parse(String node, DiskSpec disk, String output) {
    Map<String, String> values =
        output
            .lines()
            .map(line -> line.split(" ", 2))
            .filter(words -> words.length == 2)
            .collect(Collectors.toMap(words -> words[0], words -> words[1], (first, _) -> first));
    Function<String, Optional<Long>> size =
        code -> Optional.ofNullable(values.get(code)).map(Long::valueOf);
    long backing = size.apply("backing").orElseThrow();
    long image = size.apply("image").orElse(backing);
    long target =
        switch (disk) {
          case DiskSpec.Image wanted -> Math.max(image, (long) wanted.sizeMiB() << 20);
          case DiskSpec.Volume wanted -> Math.max(backing, wanted.bytes());
          case DiskSpec.Device _ -> backing;
        };
    long free = size.apply("image-free").or(() -> size.apply("group-free")).orElse(0L);
    return new NodeDisk(
        node,
        backing,
        target,
        Math.max(0, target - image - free),
        size.apply("drbd").orElse(0L),
        size.apply("file-system"),
        Optional.ofNullable(values.get("command")));
  }

  /// Returns one sentence on the size of the disk, and on how to enlarge it.
  public Message describe() {
    Message size = StorageMessages.size(target);
    return command
        .map(typed -> Message.of("growth.disk.command", node, size, typed))
        .orElseGet(() -> Message.of("growth.disk", node, size));
  }
}
