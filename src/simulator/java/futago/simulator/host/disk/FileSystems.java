package futago.simulator.host.disk;

import futago.simulator.host.FilePack;
import futago.simulator.host.Release;
import futago.simulator.host.Request;
import futago.simulator.machine.BlockDevice;
import futago.simulator.machine.Errno;
import futago.simulator.machine.FileTree;
import futago.simulator.machine.Mounts;
import futago.simulator.machine.Signal;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Simulates the file system programs `mkfs.ext4`, `mount`, `umount`, `mountpoint` and `fuser`.
final class FileSystems {
  private static final int FAILED = 32;
  private static final long BLOCK = 4096;
  private static final long GROUP = 32768;

  private FileSystems() {}

  static int make(Request request, Release release)
      throws FileSystemException, InterruptedException {
    String path = request.word();
    request.complain(
        0, release.isCentos() ? "mke2fs 1.41.12 (17-May-2010)" : "mke2fs 1.47.0 (5-Feb-2023)");
    Optional<BlockDevice> found = DeviceProbes.find(request, path);
    String trouble = DeviceProbes.trouble(found);
    if (!trouble.isEmpty()) {
      return request.fail(1, "%s while trying to determine filesystem size", trouble);
    }
    BlockDevice device = found.get();
    if (!device.holder().isEmpty()) {
      return request.complain(
          1, "%s is apparently in use by the system; will not make a filesystem here!", path);
    }
    request.pause(2000);
    var tree = new FileTree(request.machine().clock());
    tree.makeDirectory("/lost+found", "root");
    tree.set("/lost+found", tree.find("/lost+found").orElseThrow().withMode(0700));
    device.format("ext4", tree);
    long blocks = device.bytes() / BLOCK;
    long groups = (blocks + GROUP - 1) / GROUP;
    long inodesOfGroup = blocks / 4 / groups / 8 * 8;
    String backups =
        LongStream.iterate(1, step -> step * GROUP < blocks, step -> step + 2)
            .mapToObj(step -> Long.toString(step * GROUP))
            .collect(Collectors.joining(", "));
    String words =
        FilePack.read("/simulator/mkfs.ext4/" + (release.isCentos() ? "1.41.txt" : "1.47.txt"));
    return request.say(
        words.stripTrailing(),
        groups * inodesOfGroup,
        blocks,
        blocks / 20,
        groups * GROUP,
        groups,
        backups,
        UUID.nameUUIDFromBytes(path.getBytes(StandardCharsets.UTF_8)),
        inodesOfGroup);
  }

  static int mount(Request request) {
    String directory = request.word(1);
    Optional<BlockDevice> device = DeviceProbes.find(request, request.word(0));
    String why = DeviceProbes.trouble(device);
    if (why.isEmpty()) {
      try {
        request.part(Mounts.class).mount(device.get(), request.call().path(directory));
        return 0;
      } catch (FileSystemException e) {
        why = Errno.text(e);
      }
    }
    return request.complain(FAILED, "mount: %s: %s.", directory, why);
  }

  static int unmount(Request request) {
    Optional<Mounts.Mount> mount = mountOf(request);
    if (mount.isEmpty()) {
      return request.complain(FAILED, "umount: %s: not mounted.", request.word());
    }
    String directory = mount.get().directory();
    if (!request.part(FileUsers.class).below(directory).isEmpty()) {
      return request.complain(FAILED, "umount: %s: target is busy.", directory);
    }
    request.part(Mounts.class).unmount(directory);
    return 0;
  }

  private static Optional<Mounts.Mount> mountOf(Request request) {
    String path = request.files().real(request.call().path(request.word()));
    return request.part(Mounts.class).all().stream()
        .filter(each -> each.directory().equals(path) || each.device().equals(path))
        .findFirst();
  }

  /// `mountpoint -q DIRECTORY`.
  static int mountpoint(Request request) {
    return request.has('q') ? mountOf(request).isPresent() ? 0 : 1 : request.refuse();
  }

  /// `fuser -k -m DIRECTORY`.
  static int users(Request request) {
    List<Integer> users =
        request
            .part(FileUsers.class)
            .below(request.files().real(request.call().path(request.word())));
    if (!request.has('m') || !request.has('k')) {
      return request.refuse();
    }
    users.forEach(pid ->
        request.machine().processes().find(pid).ifPresent(process -> process.send(Signal.KILL)));
    return users.isEmpty()
        ? 1
        : request.say(users.stream().map("%6d"::formatted).collect(Collectors.joining()));
  }
}
