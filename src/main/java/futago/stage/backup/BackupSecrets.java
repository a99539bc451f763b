package futago.stage.backup;

import futago.command.Content;
import futago.command.Run;
import futago.command.Secret;
import futago.platform.program.BackupProgram;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.BackupRepository;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The secrets needed to access the backups. A secret is empty while it is unknown.
///
/// @param key the encryption key; see {@link BackupKey}
/// @param login the SSH private key or the S3 secret access key
public record BackupSecrets(Secret key, Secret login) {
  public static final BackupSecrets NONE = new BackupSecrets(Secret.of(""), Secret.of(""));

  /// Prints a node's secrets in the format of {@link #input}.
  private static final String READ =
      """
      [ -d "$1" ] || { printf '\\n\\n.\\n'; exit; }
      cd "$1" || exit
      if [ -e conf.d/key.conf ]; then sed -n 's/^repo1-cipher-pass=//p' conf.d/key.conf; else echo; fi || exit
      if [ "$2" = s3 ] && [ -e conf.d/login.conf ]; then sed -n 's/^repo1-s3-key-secret=//p' conf.d/login.conf
      elif [ "$2" = ssh ] && [ -e identity ]; then cat identity
      else echo
      fi && echo .
      """;

  private static final Pattern BOTH = Pattern.compile("(?s)([0-9A-Z]*)\n(.*)\n\\.\n?");

  /// Reads a node's secrets so that they can be copied to a new peer; empty if they cannot be read.
  public static Optional<BackupSecrets> on(RemoteNode node, BackupRepository place)
      throws RemoteException, InterruptedException {
    CommandResult result =
        node.run(
            Run.script(
                READ, BackupProgram.SETTINGS, place.kind().usesSsh() ? "ssh" : place.kind().id()));
    Matcher both = BOTH.matcher(result.output());
    return result.succeeded() && both.matches()
        ? Optional.of(new BackupSecrets(Secret.of(both.group(1)), Secret.of(both.group(2))))
        : Optional.empty();
  }

  /// Formats the secrets as standard input for a command.
  Content input() {
    String form = "%s\n%s\n.\n";
    return new Content.Confidential(
        Secret.of(
            form.formatted(
                new String(key.reveal(), StandardCharsets.UTF_8),
                new String(login.reveal(), StandardCharsets.UTF_8))),
        form.formatted(Secret.MASK, Secret.MASK));
  }
}
