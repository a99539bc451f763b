package futago.platform.program;

import futago.text.Message;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The classified cause of a backup failure. `futago-backup` reports its own causes as a code in
/// brackets. Errors from pgBackRest, OpenSSH and curl are recognized by their text.
///
/// @param name the last part of the cause's message key
/// @param details the details, or the full error text
public record BackupCause(String name, String details) {
  private static final String CORRUPT_COPY = "corrupt-copy";

  private static final int MAX_LENGTH = 600;
  private static final Pattern CODE = Pattern.compile("(?s)\\[([a-z-]+)] ?(.*)");

  /// Codes that are only returned to an interactive command and never stored.
  private static final Set<String> COMMAND_CODES =
      Set.of(
          "no-table",
          "not-a-table",
          "several",
          "no-database",
          "in-use",
          "unlogged",
          "missing",
          "live-room",
          "locked",
          "not-taken",
          "rows-differ",
          "no-copy",
          "closed",
          CORRUPT_COPY,
          "pacemaker",
          "tablespaces",
          "other-version",
          "before-upgrade",
          "program",
          "identity",
          "rsa-key",
          "not-shared",
          "future-user",
          "account",
          "greeting",
          "sftp-path",
          "sftp-root",
          "busy",
          "restore-running",
          "gap",
          "skipped",
          "ambiguous",
          "undated",
          "original-alive");

  /// Causes that can occur unattended, each with the pattern that identifies it. The first match
  /// wins. After a short write, pgBackRest reports the errno of an earlier call, or none. Futago's
  /// own sentences are matched because Futago 0.1.0 stored them in the state files.
  private static final List<Map.Entry<String, Pattern>> PATTERNS =
      """
      read-only: ^\\[read-only]
      sandbox: ^\\[sandbox] (.*)
      corrupt: ^\\[corrupt] (.*)
      no-start: ^\\[no-start] (.*)
      no-recovery: ^\\[no-recovery] (.*)
      no-login: ^\\[no-login] (.*)
      data-file: ^\\[data-file] (.*)
      database-name: ^\\[database-name] (.*)
      no-backup: ^\\[no-backup] (.*)
      no-room: ^(?:\\[no-room]|no room for the copy in) (.*)|cannot be read back: .*No space left
      not-here: ^\\[not-here]|^the database (?:is not on this node|does not answer)|terminated on signal|server closed the connection|terminating connection|NULL result required
      host-version: expected value '[^']*' for greeting key 'version' but got '([^']*)'
      host-program: pgbackrest: (?:command )?not found
      host-forward: remote port forwarding failed
      parted: different checksum
      clock: ^\\[clock] (.*)|RequestTimeTooSkewed|^the clock (?:is behind|of the host)|not later than latest backup|certificate (?:is not yet valid|has expired)
      full: No space left|unable to write '[^']*'(?:: \\[2]|(?!:))|[Qq]uota ?[Ee]xceeded|StorageFull|write remote .*Failure|(?:write|create path|for write).*sftp error \\[(?:4|14|15)]
      host-key: Host key verification failed|known hosts failure
      certificate: SSL certificate problem|unable to verify certificate|certificate subject name|in certificate common name
      login: SignatureDoesNotMatch|InvalidAccessKeyId|Permission denied \\(|public key authentication failed
      region: AuthorizationHeaderMalformed|PermanentRedirect
      idle: libssh2 error \\[-(?:7|39|43)]
      sftp-off: subsystem request failed|unable to init libssh2_sftp session
      away: [Uu]nable to (?:connect|get address)|(?:Failed to|timeout) connect|Connection (?:refused|closed|reset|timed out)|No route to host|Could not resolve|Host is down|not connected
      slow: ^\\[slow]|no answer in time|timeout|timed out
      unreached: ^\\[unreached]|recovery ended before configured recovery target
      damaged: (?:^\\[damaged]|cannot be read back:) (.*)
      key: CryptoError|FormatError
      foreign: ^\\[foreign]|do(?:es)? not match|^another database
      denied: Permission denied|AccessDenied|Read-only file system
      bucket: NoSuchBucket
      path: No such file|missing stanza|FileMissingError|Stale file handle
      """
          .lines()
          .map(line -> line.split(": ", 2))
          .map(entry -> Map.entry(entry[0], Pattern.compile(entry[1])))
          .toList();

  /// Classifies an error message.
  public static BackupCause of(String error) {
    Matcher code = CODE.matcher(error);
    if (code.matches() && COMMAND_CODES.contains(code.group(1))) {
      return new BackupCause(code.group(1), shortened(code.group(2)));
    }
    for (var entry : PATTERNS) {
      Matcher found = entry.getValue().matcher(error);
      if (found.find()) {
        boolean hasDetail = found.groupCount() > 0 && found.group(1) != null;
        return new BackupCause(entry.getKey(), shortened(hasDetail ? found.group(1) : error));
      }
    }
    return new BackupCause("other", shortened(error));
  }

  private static String shortened(String text) {
    return text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "…" : text;
  }

  /// Returns the message key and pattern of each cause that can occur unattended, for
  /// `futago-alert`.
  public static Stream<String> unattendedPatterns() {
    return PATTERNS.stream()
        .map(entry -> "backups.cause." + entry.getKey() + " " + entry.getValue());
  }

  static Stream<String> names() {
    return Stream.concat(COMMAND_CODES.stream(), PATTERNS.stream().map(Map.Entry::getKey));
  }

  /// Describes the problem as a clause.
  public Message problem() {
    return name.equals(CORRUPT_COPY)
        ? Message.of("backups.cause.corrupt-copy", details.substring(token().length()).strip())
        : Message.of("backups.cause." + name, details);
  }

  /// Describes the remedy.
  public Message remedy() {
    return Message.of(
        "backups.cause." + name + ".cure", name.equals(CORRUPT_COPY) ? token() : details);
  }

  /// The details of a corrupt copy begin with its confirmation token.
  private String token() {
    return details.split(" ", 2)[0];
  }

  /// Describes both the problem and the remedy for a node.
  public Message on(String node) {
    return Message.of("backups.failed", node, problem(), remedy());
  }
}
