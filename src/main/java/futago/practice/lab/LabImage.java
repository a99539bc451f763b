package futago.practice.lab;

import java.nio.file.Files;
import java.nio.file.Path;

/// A built base image. It provides the kernel that the nodes boot and the disk that backs their
/// root disks.
///
/// @param directory the image's directory in the cache
record LabImage(Path directory) {
  String id() {
    return directory.getFileName().toString();
  }

  boolean exists() {
    return Files.isDirectory(directory);
  }

  Path disk() {
    Path older = directory.resolve("base.qcow2");
    return Files.exists(older) ? older : directory.resolve("base.raw");
  }

  Path kernel() {
    return directory.resolve("vmlinuz");
  }

  /// The script that starts User Mode Linux. Images built by older releases do not have it.
  Path uml() {
    return directory.resolve("uml/start");
  }

  Path initrd() {
    return directory.resolve("initrd");
  }
}
