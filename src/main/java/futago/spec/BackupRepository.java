package futago.spec;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The location of a backup repository.
///
/// @param user the SSH user or the S3 access key ID; empty for a share
/// @param host a host name or an address without brackets; empty for a share
/// @param path an absolute path; for S3, its first segment is the bucket
public record BackupRepository(Kind kind, String user, String host, int port, String path) {
  /// The type of a repository.
  public enum Kind {
    SHARE,
    SFTP,
    S3,
    /// A dedicated repository host that runs pgBackRest itself.
    HOST;

    /// Whether the repository is reached over SSH, and so needs a private key and has a host key.
    public boolean usesSsh() {
      return this == SFTP || this == HOST;
    }

    /// Returns the name used in scripts.
    public String id() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final String WORD = "[\\p{L}\\p{M}\\p{N}._+@=-]+";
  private static final String PATH =
      "(?<path>(?:/(?!\\.\\.?(?:/|$))" + WORD + "(?: " + WORD + ")*)+)/?";
  private static final Pattern SHARE = Pattern.compile("(?:file://|local:)?" + PATH);

  /// Also accepts the syntax of `scp` (`backup@nas:/srv/pg`) and of restic
  /// (`sftp:backup@nas:/srv/pg` or `sftp://backup@nas:22//srv/pg`).
  private static final Pattern REMOTE =
      Pattern.compile(
          "(?:(?<kind>(?i:sftp|ssh|s3|pgbackrest)):(?://)?)?(?<user>\\w[\\w.@+-]*)@(?<host>\\w[\\w.-]*|\\[[0-9A-Fa-f:]+])(?::(?<port>[0-9]{1,5})?)?/?"
              + PATH);

  /// Matches the domains of AWS, Wasabi, Backblaze and Scaleway, whose host names have a known
  /// structure.
  private static final String S3_DOMAINS =
      "(?:amazonaws\\.com(?:\\.cn)?|wasabisys\\.com|backblazeb2\\.com|scw\\.cloud)";

  /// An S3 address with the bucket in its host name. For other services, a bucket cannot be
  /// distinguished from the rest of the name.
  private static final Pattern BUCKET_IN_HOST =
      Pattern.compile(
          "(?i)(?<start>s3:[^@]+@)(?<bucket>[a-z0-9][a-z0-9.-]*)\\."
              + "(?<endpoint>s3(?:-fips)?(?:\\.dualstack)?(?:[.-][a-z]{2}(?:-[a-z]+)+(?:-\\d+)?)?\\."
              + S3_DOMAINS
              + "(?::[0-9]+)?)(?<directory>/.*)?");

  /// Host names that contain the region.
  private static final Pattern REGION_IN_HOST =
      Pattern.compile(
          "s3(?:-fips)?[.-](?:dualstack\\.)?([a-z]{2}(?:-[a-z]+)+(?:-\\d+)?)\\."
              + S3_DOMAINS
              + "$");

  /// Parses a repository location; empty if the text is not valid.
  public static Optional<BackupRepository> parse(String text) {
    Matcher share = SHARE.matcher(text);
    if (share.matches()) {
      return Optional.of(new BackupRepository(Kind.SHARE, "", "", 0, share.group("path")));
    }
    Matcher remote = REMOTE.matcher(withBucketInPath(text));
    if (!remote.matches()) {
      return Optional.empty();
    }
    boolean s3 = "s3".equalsIgnoreCase(remote.group("kind"));
    Kind bySsh = "pgbackrest".equalsIgnoreCase(remote.group("kind")) ? Kind.HOST : Kind.SFTP;
    int port =
        Optional.ofNullable(remote.group("port")).map(Integer::valueOf).orElse(s3 ? 443 : 22);
    String host = remote.group("host").replaceAll("[\\[\\]]", "");
    return Optional.of(
            new BackupRepository(
                s3 ? Kind.S3 : bySsh, remote.group("user"), host, port, remote.group("path")))
        .filter(repository ->
            IntRange.PORT.contains(port) && (!s3 || repository.path.matches("[\\w./-]+")));
  }

  private static String withBucketInPath(String text) {
    Matcher address = BUCKET_IN_HOST.matcher(text);
    return address.matches()
        ? address.group("start")
            + address.group("endpoint")
            + "/"
            + address.group("bucket").toLowerCase(Locale.ROOT)
            + Objects.requireNonNullElse(address.group("directory"), "")
        : text;
  }

  /// Returns the S3 region if none is set. AWS rejects any other than the one in the host name.
  public String defaultRegion() {
    Matcher named = REGION_IN_HOST.matcher(host.toLowerCase(Locale.ROOT));
    return named.find() ? named.group(1) : "us-east-1";
  }

  /// Returns the host, in brackets if it is an IPv6 address, so that a port can follow.
  public String bracketedHost() {
    return host.contains(":") ? "[" + host + "]" : host;
  }
}
