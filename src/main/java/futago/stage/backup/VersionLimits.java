package futago.stage.backup;

import futago.spec.BackupRepository;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Detects repositories that work with OpenSSH or curl, but not with some pgBackRest versions.
final class VersionLimits {
  private VersionLimits() {}

  /// Returns why pgBackRest 2.`minor` cannot use the repository, as the last part of a message key.
  static Optional<String> problem(BackupRepository place, int minor) {
    Optional<String> ofKind =
        switch (place.kind()) {
          case SHARE -> Optional.empty();
          case SFTP -> ofSftp(place, minor);
          case S3 -> ofS3(place, minor);
          case HOST -> when(minor >= 59 && place.user().equals("root"), "root");
        };
    // 2.45 is the oldest tested version.
    return ofKind.or(() -> when(minor < 45, "old"));
  }

  /// pgBackRest added SFTP in 2.46, and support for a known hosts file in 2.48.
  private static Optional<String> ofSftp(BackupRepository place, int minor) {
    boolean storageBox = place.host().toLowerCase(Locale.ROOT).endsWith(".your-storagebox.de");
    return when(minor < 48, "sftp").or(() -> when(minor < 53 && storageBox, "storage-box"));
  }

  private static Optional<String> ofS3(BackupRepository place, int minor) {
    String bucket = place.path().split("/", -1)[1];
    boolean byAddress = place.host().matches("[0-9.]+|.*:.*");
    return when(minor < 58 && bucket.contains("."), "bucket")
        .or(() -> when(minor < 53 && byAddress, "address"));
  }

  private static Optional<String> when(boolean applies, String key) {
    return Optional.of(key).filter(_ -> applies);
  }

  /// pgBackRest added them in 2.46, and fixed their known faults until 2.52.1.
  ///
  /// @param version the output of `pgbackrest version`
  static boolean hasBlockIncrements(String version) {
    Matcher minor = Pattern.compile("pgBackRest 2\\.(\\d+)").matcher(version);
    return minor.lookingAt() && Integer.parseInt(minor.group(1)) >= 53;
  }
}
