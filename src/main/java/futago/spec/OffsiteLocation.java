package futago.spec;

import futago.text.AsciiNormalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A place that rclone reaches: the destination of the off-site copy, or any place from which a
/// lost cluster is recovered.
///
/// @param text the location as the user wrote it
/// @param server the server or the directory; empty for a disk
/// @param region the S3 region, if the location names one
/// @param label the label of the disk's file system; empty for the other kinds
public record OffsiteLocation(
    String text,
    Kind kind,
    Optional<BackupRepository> server,
    Optional<String> region,
    String label) {
  /// The type of a location.
  public enum Kind {
    S3,
    SFTP,
    /// Removable disks, which all have the same label.
    DISK,
    /// A directory of the machine that reads it. It is no destination, because nothing shows that
    /// it is outside the building.
    DIRECTORY;

    /// Returns the name used in scripts.
    public String id() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final Pattern DISK =
      Pattern.compile("(?i:disk):(?://)?(?<label>[A-Za-z0-9][\\w -]{0,31})(?<! )");
  private static final Pattern WITH_REGION =
      Pattern.compile("(?<address>(?i:s3):[^?]*)\\?region=(?<region>[A-Za-z0-9-]{1,40})");

  /// Parses a location; empty if the text is not valid.
  public static Optional<OffsiteLocation> parse(String typed) {
    String text = typed.strip();
    Matcher disk = DISK.matcher(AsciiNormalizer.text(text));
    if (disk.matches()) {
      return Optional.of(
          new OffsiteLocation(
              text, Kind.DISK, Optional.empty(), Optional.empty(), disk.group("label")));
    }
    Optional<Matcher> regional = Optional.of(WITH_REGION.matcher(text)).filter(Matcher::matches);
    Optional<String> region = regional.map(parts -> parts.group("region"));
    return BackupRepository.parse(regional.map(parts -> parts.group("address")).orElse(text))
        .map(server -> new OffsiteLocation(text, kindOf(server), Optional.of(server), region, ""));
  }

  private static Kind kindOf(BackupRepository server) {
    return switch (server.kind()) {
      case S3 -> Kind.S3;
      case SFTP, HOST -> Kind.SFTP;
      case SHARE -> Kind.DIRECTORY;
    };
  }

  /// Returns the text without its `?region=`.
  public String withoutRegion() {
    return region.isPresent() ? text.substring(0, text.lastIndexOf('?')) : text;
  }

  /// Whether it needs a secret access key or a password.
  public boolean needsPassword() {
    return kind == Kind.S3 || kind == Kind.SFTP;
  }

  /// Returns the S3 access key ID or the SSH user; empty for the other kinds.
  public String user() {
    return server.map(BackupRepository::user).orElse("");
  }
}
