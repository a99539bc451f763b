package futago.platform;

import futago.text.Message;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Why something about backups fails, told from the words of the program that failed. The first
/// sign that fits counts.
///
/// @param name of its texts
/// @param words what the sign has picked out of them; else all of them
public record BackupCause(String name, String words) {
  /// The text of a cause that no sign tells.
  public static final String OTHER = "backups.cause.other";

  private static final int LONGEST = 300;
  private static final List<Map.Entry<String, Pattern>> SIGNS =
      """
      no-table: ^no such (?:table|database) at that moment: (.*)
      several: ^several tables have that name: (.*)
      no-database: ^the database is gone, too: (.*)
      in-use: ^that name is in use: (.*)
      not-taken: ^not taken over: (.*)
      no-room: ^no room for the copy in (.*)|cannot be read back: .*No space left
      not-here: ^the database (?:is not on this node|does not answer)|terminated on signal|server closed the connection|terminating connection|NULL result required
      pacemaker: ^Pacemaker does not
      tablespaces: ^the database has tablespaces
      program: ^a program is missing: (.*)
      identity: ^the identity is no private key
      host-version: expected value '[^']*' for greeting key 'version' but got '([^']*)'
      host-program: pgbackrest: (?:command )?not found
      host-forward: remote port forwarding failed
      not-shared: ^nothing is mounted at |^not the same directory
      parted: different checksum
      clock: RequestTimeTooSkewed|^the clock (?:is behind|of the host)|not later than latest backup|certificate (?:is not yet valid|has expired)
      full: No space left|[Qq]uota ?[Ee]xceeded|StorageFull|write remote .*Failure|(?:write|create path|for write).*sftp error \\[(?:4|14|15)]
      host-key: Host key verification failed|known hosts failure
      certificate: SSL certificate problem|unable to verify certificate|certificate subject name|in certificate common name
      login: SignatureDoesNotMatch|InvalidAccessKeyId|Permission denied \\(|public key authentication failed
      away: [Uu]nable to (?:connect|get address)|(?:Failed to|timeout) connect|Connection (?:refused|closed|reset|timed out)|No route to host|Could not resolve|Host is down|not connected
      slow: no answer in time|timeout|timed out
      unreached: recovery ended before configured recovery target
      gap: ^that moment is in a gap
      damaged: cannot be read back: (.*)
      key: CryptoError|FormatError
      foreign: do(?:es)? not match|^another database
      denied: Permission denied|AccessDenied|Read-only file system
      bucket: NoSuchBucket
      path: No such file|missing stanza|FileMissingError|Stale file handle
      """
          .lines()
          .map(line -> line.split(": ", 2))
          .map(sign -> Map.entry(sign[0], Pattern.compile(sign[1])))
          .toList();

  /// The cause of a complaint.
  public static BackupCause of(String said) {
    String brief = said.length() > LONGEST ? said.substring(0, LONGEST) + "…" : said;
    for (var sign : SIGNS) {
      Matcher found = sign.getValue().matcher(said);
      if (found.find()) {
        return new BackupCause(
            sign.getKey(),
            found.groupCount() > 0 && found.group(1) != null ? found.group(1) : brief);
      }
    }
    return new BackupCause("other", brief);
  }

  /// For the nodes' alerts: what may fail while nobody restores, each as its text's key and its
  /// sign.
  public static Stream<String> ofRepository() {
    return SIGNS.stream()
        .dropWhile(sign -> !sign.getKey().equals("no-room"))
        .filter(sign -> !sign.getKey().matches("pacemaker|tablespaces|program|identity|not-shared"))
        .map(sign -> "backups.cause." + sign.getKey() + " " + sign.getValue());
  }

  /// The names of all causes, for the test of the texts.
  static Stream<String> names() {
    return SIGNS.stream().map(Map.Entry::getKey);
  }

  /// What is the matter, as a clause.
  public Message what() {
    return Message.of("backups.cause." + name, words);
  }

  /// What to do.
  public Message cure() {
    return Message.of("backups.cause." + name + ".cure", words);
  }

  /// Both, as met by a node.
  public Message on(String node) {
    return Message.of("backups.failed", node, what(), cure());
  }
}
