package futago.spec;

/// DRBD's backing storage.
public sealed interface DiskSpec {
  /// The loop device of an image, as on the slides.
  String LOOP = "/dev/loop0";

  /// A disk, partition or logical volume of the node.
  ///
  /// @param device such as `/dev/sdb1` or `/dev/disk/by-id/…`
  record Device(String device) implements DiskSpec {}

  /// A logical volume that Futago creates if it does not exist.
  ///
  /// @param device `/dev/GROUP/NAME`
  /// @param sizeGiB the size with which it is created, or to which `futago grow` extends it
  record Volume(String device, int sizeGiB) implements DiskSpec {
    /// Whether a path has the form `/dev/GROUP/NAME`, with names that LVM accepts.
    public static boolean isPath(String path) {
      return path.matches(
              "/dev/(?!(mapper|disk|md|block)/)\\w[\\w+.-]*/(?!snapshot|pvmove)\\w[\\w+.-]*")
          && !path.matches(
              ".*_(cdata|cmeta|corig|cpool|cvol|imeta|iorig|mimage|mlog|pmspare|rimage|rmeta"
                  + "|tdata|tmeta|vdata|vorigin|wcorig)[^/]*");
    }

    public String group() {
      return device.substring("/dev/".length(), device.lastIndexOf('/'));
    }

    public String name() {
      return device.substring(device.lastIndexOf('/') + 1);
    }

    public long bytes() {
      return (long) sizeGiB << 30;
    }
  }

  /// A file on a loop device, which the slides suggest for trying things out.
  ///
  /// @param image absolute path of the file
  /// @param sizeMiB its size in MiB
  record Image(String image, int sizeMiB) implements DiskSpec {}

  /// Returns the block device that DRBD uses.
  default String backing() {
    return this instanceof Image ? LOOP : path();
  }

  /// Returns the path that holds the data: the device or the image file.
  default String path() {
    return switch (this) {
      case Device(String device) -> device;
      case Volume(String device, int _) -> device;
      case Image(String image, int _) -> image;
    };
  }
}
