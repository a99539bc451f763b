package futago.simulator.host.disk;

import futago.simulator.host.Request;
import futago.simulator.machine.BlockDevice;
import futago.simulator.machine.BlockDevices;
import futago.simulator.machine.Mounts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Simulates `df`. Each file system has a fixed share of its space in use.
final class DiskFree {
  private static final String ROW = "%-14s %10s %8s %9s %4s %s";

  private DiskFree() {}

  static int df(Request request) {
    Mounts mounts = request.part(Mounts.class);
    List<String> paths =
        request.words().isEmpty()
            ? Stream.concat(Stream.of("/"), mounts.all().stream().map(Mounts.Mount::directory))
                .distinct()
                .toList()
            : request.words();
    int unit = request.has('m') ? 1 << 20 : 1 << 10;
    String blocks = request.has('m') ? "1M-blocks" : "1K-blocks";
    request.say(ROW, "Filesystem", blocks, "Used", "Available", "Use%", "Mounted on");
    for (String path : paths) {
      Optional<BlockDevice> device =
          mounts
              .at(path)
              .filter(_ -> !path.equals("/"))
              .flatMap(mount -> request.part(BlockDevices.class).find(mount.device()));
      if (device.isPresent()) {
        long size = device.get().bytes() / unit;
        request.say(ROW, device.get().path(), size, size / 50, size * 93 / 100, "2%", path);
      } else {
        long mib = (1L << 20) / unit;
        request.say(ROW, "/dev/sda1", 29000 * mib, 2100 * mib, 25400 * mib, "8%", "/");
      }
    }
    return 0;
  }
}
