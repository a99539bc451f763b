package futago.spec;

import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/// Validation rules for devices, files and directories on the nodes.
final class DiskRules {
  /// An empty PostgreSQL database takes 40 MiB and its first WAL segments another 64 MiB, plus file
  /// system overhead. The upper bound is the maximum file size of ext4.
  static final IntRange IMAGE_MIB = new IntRange(256, 16 * 1024 * 1024, "spec.image.size");

  /// The upper bound is the largest device of DRBD, 1 PiB.
  static final IntRange VOLUME_GIB = new IntRange(1, 1024 * 1024, "volume.spec.size");

  /// DRBD's length limit for the path of a disk (drbd_genl.h).
  private static final int MAX_PATH_LENGTH = 128;

  private static final Pattern MINOR = Pattern.compile("/dev/drbd(0|[1-9][0-9]{0,2})");
  private static final int LARGEST_MINOR = 255;
  private static final Pattern RATE = Pattern.compile("([0-9]{1,8})([kKmMgG]?)");
  private static final long LARGEST_RATE_KIB = 4 << 20;

  /// System directories that cannot be used themselves, although their subdirectories can.
  private static final Set<String> SYSTEM_DIRECTORIES =
      Set.of(
          ("/ /home /root /var /var/lib /var/log /var/cache /var/spool /mnt /media /srv " + "/opt")
              .split(" "));

  /// System directories that cannot be used, including everything below them.
  private static final List<String> SYSTEM_TREES =
      List.of(
          ("/bin /boot /dev /etc /lib /lib32 /lib64 /libx32 /proc /run /sbin /sys /tmp "
                  + "/usr /var/run /var/lock /var/tmp /var/lib/apt /var/lib/corosync /var/lib/dpkg "
                  + "/var/lib/drbd /var/lib/pacemaker /var/lib/systemd /var/log/pacemaker "
                  + "/lost+found")
              .split(" "));

  /// Allows only characters that have no special meaning to a shell, systemd, crmsh, pcs or
  /// PostgreSQL.
  private static final Rule PATH = path("(/[A-Za-z0-9._+@,:=~-]+)+");

  /// A disk, partition or logical volume. udev uses additional characters under `/dev/disk`, such
  /// as `\x20` for a space; DRBD's configuration accepts them in quotes.
  static final Rule DEVICE =
      Rule.of(value -> !value.startsWith("/dev/drbd"), "spec.device.drbd")
          .and(Rule.of(value -> value.startsWith("/dev/"), "spec.device.form"))
          .and(path("(/([A-Za-z0-9._:+@,=#%~-]|\\\\x[0-9a-f]{2})+)+"));

  /// A logical volume that can be created.
  static final Rule VOLUME = DEVICE.and(Rule.of(DiskSpec.Volume::isPath, "volume.spec.path"));

  /// The replicated device.
  static final Rule DRBD_DEVICE = Rule.of(DiskRules::isMinor, "spec.drbd.device");

  /// The mount point of the replicated file system.
  static final Rule MOUNT =
      Rule.of(
              value -> !SYSTEM_DIRECTORIES.contains(value) && !isInSystemTree(value),
              "spec.mount.system")
          .and(PATH);

  /// The backing file of a loop device.
  static final Rule IMAGE =
      PATH.and(
          Rule.of(
              value -> !isInSystemTree(value), value -> Message.of("spec.image.system", value)));

  private DiskRules() {}

  private static boolean isMinor(String value) {
    var minor = MINOR.matcher(value);
    return minor.matches() && Integer.parseInt(minor.group(1)) <= LARGEST_MINOR;
  }

  /// Validates DRBD's `resync-rate`: KiB per second, or a number with a unit.
  static Optional<Message> resyncRate(String value) {
    OptionalLong kib = rateInKib(value);
    if (kib.isEmpty()) {
      return Optional.of(Message.of("spec.rate.form", DisplayText.of(value)));
    }
    return 1 <= kib.getAsLong() && kib.getAsLong() <= LARGEST_RATE_KIB
        ? Optional.empty()
        : Optional.of(Message.of("spec.rate.range", value));
  }

  /// Converts a `resync-rate` to KiB per second; empty if it is malformed.
  static OptionalLong rateInKib(String value) {
    var rate = RATE.matcher(value);
    if (!rate.matches()) {
      return OptionalLong.empty();
    }
    long factor =
        switch (rate.group(2)) {
          case "m", "M" -> 1024;
          case "g", "G" -> 1024 * 1024;
          default -> 1;
        };
    return OptionalLong.of(Long.parseLong(rate.group(1)) * factor);
  }

  private static boolean isInSystemTree(String path) {
    return SYSTEM_TREES.stream().anyMatch(tree -> path.equals(tree) || path.startsWith(tree + "/"));
  }

  private static Rule path(String pattern) {
    return Rule.of(value -> value.startsWith("/"), "spec.path.relative")
        .and(
            Rule.of(
                value -> value.length() <= MAX_PATH_LENGTH,
                value -> Message.of("spec.path.long", value.length(), MAX_PATH_LENGTH)))
        .and(
            Rule.of(
                value ->
                    !value.endsWith("/")
                        && !value.contains("//")
                        && !(value + "/").matches(".*/\\.\\.?/.*"),
                "spec.path.detour"))
        .and(Rule.matching(pattern, "spec.path.characters"));
  }
}
