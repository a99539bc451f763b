package futago.simulator.machine;

import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A machine's mount table, without the root file system. `/proc/mounts` is generated from it.
public final class Mounts {
  /// One mount.
  ///
  /// @param device the block device's path
  /// @param directory where it is mounted
  /// @param type such as `ext4`
  public record Mount(String device, String directory, String type) {}

  private final Machine machine;
  private final List<Mount> all = new ArrayList<>();

  public Mounts(Machine machine) {
    this.machine = machine;
  }

  /// Mounts the file system on a device.
  ///
  /// @throws FileSystemException if the device has no file system or is busy, or the directory does
  ///   not exist
  public synchronized void mount(BlockDevice device, String directory) throws FileSystemException {
    if (!device.holder().isEmpty()) {
      throw new FileSystemException(
          device.path(),
          directory,
          device.path() + " is already mounted or " + directory + " busy");
    }
    FileTree tree =
        device
            .fileSystem()
            .orElseThrow(() ->
                new FileSystemException(
                    device.path(),
                    directory,
                    "wrong fs type, bad option, bad superblock on " + device.path()));
    machine.files().mount(directory, tree);
    device.heldBy(directory);
    all.add(new Mount(device.path(), machine.files().real(directory), device.signature()));
  }

  /// Unmounts by mount point or device path.
  ///
  /// @return the removed mount; empty if nothing matched
  public synchronized Optional<Mount> unmount(String directoryOrDevice) {
    Optional<Mount> mount =
        all.stream()
            .filter(each ->
                each.directory().equals(directoryOrDevice)
                    || each.device().equals(directoryOrDevice))
            .findFirst();
    mount.ifPresent(each -> {
      try {
        machine.files().unmount(each.directory());
      } catch (FileSystemException e) {
        throw new IllegalStateException(e);
      }
      machine.part(BlockDevices.class).find(each.device()).ifPresent(d -> d.heldBy(""));
      all.remove(each);
    });
    return mount;
  }

  /// What is mounted at a directory.
  public synchronized Optional<Mount> at(String directory) {
    return all.stream().filter(each -> each.directory().equals(directory)).findFirst();
  }

  /// All mounts, the oldest first.
  public synchronized List<Mount> all() {
    return List.copyOf(all);
  }
}
