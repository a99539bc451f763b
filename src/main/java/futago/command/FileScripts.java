package futago.command;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the commands that write, edit and restore files on a node. Each is a single command and
/// does not use SFTP, so it also works if root is reachable only through `sudo`.
///
/// Before Futago first changes a file, it saves the original under `/var/lib/futago/original`, or
/// records under `absent` that there was none. Each later version that is replaced goes to `backup`
/// with a timestamp in its name, unless it is a secret. Only root can read these copies.
public final class FileScripts {
  /// The directory on the node for saved copies. It is the first argument of all these scripts.
  public static final String SAVE_DIRECTORY = "/var/lib/futago";

  /// Shell globs for the files that contain secrets. Only their original from before Futago is
  /// saved, not later versions.
  static final List<String> SECRETS =
      List.of(
          "/etc/corosync/authkey",
          "/etc/ha.d/authkeys",
          "/etc/drbd.d/*.key",
          "/etc/drbd.d/*.res",
          "/var/lib/pacemaker/lrm/secrets/*/*");

  private FileScripts() {}

  /// Returns shell globs for the backups of secrets that earlier Futago versions left on the node.
  public static String oldSecrets() {
    return SECRETS.stream()
        .map(file -> SAVE_DIRECTORY + "/backup" + file + ".*")
        .collect(Collectors.joining(" "));
  }

  /// Returns the command that writes a file. It prints `changed` or `unchanged`, and changes
  /// nothing if its input is truncated.
  public static Run write(WriteFile file) {
    if (file.content() instanceof Content.LocalFile local && !local.isReadable()) {
      return Run.script(
          "echo \"$1: no such file on the computer that Futago runs on\" >&2; exit 1",
          local.file().toString());
    }
    String size = Integer.toString(file.content().bytes().length);
    FileMode mode = file.mode();
    Stream<String> arguments =
        Stream.concat(
            Stream.of(file.path(), mode.owner(), mode.octal(), size), file.validator().stream());
    return call(ScriptParts.WRITE + "futago_write \"$@\"\n", arguments).withInput(file.content());
  }

  /// Returns the command that edits a file. It prints `changed` or `unchanged`.
  public static Run edit(EditFile file) {
    return call(ScriptParts.EDIT + editFunction(file) + " \"$@\"\n", editArguments(file).stream());
  }

  /// Returns the command that restores a path to its state before Futago first changed it: the
  /// original file, or no file. The current file is backed up, and a path that Futago never changed
  /// is left as is. The command prints `changed` or `unchanged`.
  public static Run restore(String path) {
    return callByInput("futago_restore", path);
  }

  /// Returns the command that moves a file aside, so that {@link #restore} can bring it back. It
  /// prints `changed` or `unchanged`.
  public static Run moveAside(String path) {
    return callByInput("futago_aside", path);
  }

  /// Returns the command that removes a marked block from a file and keeps all other lines. It
  /// prints `changed` or `unchanged`.
  public static Run removeBlock(String path, String name) {
    return callByInput("futago_unblock", path, name);
  }

  /// Returns a probe that compares a file with its desired state. The answer is `same`, `absent`,
  /// `differs`, or `mode` if only the owner or mode differs. A confidential file is compared only
  /// by size, owner and mode, so that not even a digest of a secret appears on a command line.
  public static Probe stateOf(WriteFile file) {
    String path = Shell.quote(file.path());
    String content =
        switch (file.content()) {
          case Content.Text text -> isDigest(text.bytes());
          case Content.Confidential secret ->
              "case $(wc -c <$file) in %d) ;; [0-9]*) echo differs; exit ;; *) exit 2 ;; esac"
                  .formatted(secret.bytes().length);
          case Content.LocalFile local ->
              local.isReadable() ? isDigest(local.bytes()) : "echo differs; exit";
          case Content.HostFile _ -> throw new IllegalArgumentException("only to be read");
        };

    return probe(
        file.path(),
        """
        file=%s
        [ -e "$file" ] || { echo absent; exit; }
        [ -f "$file" ] || { echo differs; exit; }
        %s
        case $(stat -L -c '%%U:%%G %%a' "$file") in '%s') echo same ;; *:*' '[0-7]*) echo mode ;; *) exit 2 ;; esac
        """
            .formatted(path, content.replace("$file", "\"$file\""), ownerAndMode(file)));
  }

  /// Returns what `stat -c '%U:%G %a'` prints for a file in its desired state.
  static String ownerAndMode(WriteFile file) {
    return file.mode().owner() + " " + file.mode().octal().replaceFirst("^0{1,3}", "");
  }

  private static String isDigest(byte[] content) {
    return "case $(sha256sum <$file) in '%s  -') ;; [0-9a-f]*'  -') echo differs; exit ;; *) exit 2 ;; esac"
        .formatted(sha256(content));
  }

  /// Returns a probe that checks whether the edits would change a file. The answer is `same`,
  /// `absent` or `differs`.
  public static Probe stateOf(EditFile file) {
    String path = Shell.quote(file.path());
    String script =
        ScriptParts.EDIT_PREVIEW
            + """
            [ -e %1$s ] || { echo absent; exit; }
            text=$(futago_edited %1$s %2$s && echo .) || exit 2
            printf %%s "${text%%.}" | cmp -s - %1$s
            case $? in 0) echo same; exit ;; 1) ;; *) exit 2 ;; esac
            # Only what cat has really read can differ.
            cat %1$s | cmp -s - %1$s && echo differs || exit 2
            """
                .formatted(path, Shell.quote(words(file.edits())));
    return probe(
        file.path(),
        runsAsRoot(file)
            ? script
            : "[ -e %s ] || { echo absent; exit; }\n%s"
                .formatted(
                    path, Shell.quote(List.of("su", file.user(), "-s", "/bin/sh", "-c", script))));
  }

  private static boolean runsAsRoot(EditFile file) {
    return file.user().equals("root");
  }

  /// Returns the name of the shell function that edits the file. Exported scripts call it too.
  static String editFunction(EditFile file) {
    return runsAsRoot(file) ? "futago_edit" : "futago_edit_as";
  }

  /// Returns the arguments of the edit function that follow `KEPT`.
  static List<String> editArguments(EditFile file) {
    return Stream.of(
            runsAsRoot(file) ? List.<String>of() : List.of(file.user()),
            List.of(file.path(), file.create() ? "yes" : "no"),
            words(file.edits()))
        .flatMap(List::stream)
        .toList();
  }

  private static List<String> words(List<EditFile.Edit> edits) {
    var words = new ArrayList<String>();
    for (EditFile.Edit edit : edits) {
      words.addAll(
          switch (edit) {
            case EditFile.Block block ->
                List.of("block", block.name(), block.beforeLine(), block.text());
            case EditFile.LastBlock block -> List.of("last_block", block.name(), "", block.text());
            case EditFile.Unset unset -> List.of("unset", unset.key(), "", "");
            case EditFile.Setting setting ->
                List.of("setting", setting.key(), setting.separator(), setting.value());
            case EditFile.Words more ->
                List.of("words", more.section(), more.key(), String.join(" ", more.words()));
          });
    }
    return words;
  }

  private static Run call(String script, Stream<String> arguments) {
    return Run.script(script, Stream.concat(Stream.of(SAVE_DIRECTORY), arguments).toList());
  }

  /// Sends the function definitions on standard input. These actions are displayed as commands, so
  /// their command line must stay short.
  private static Run callByInput(String function, String... arguments) {
    return call("eval \"$(cat)\" && " + function + " \"$@\"", Stream.of(arguments))
        .withInput(new Content.Text(ScriptParts.RESTORE));
  }

  /// Includes a hash of the script in the probe name, because two steps can expect different states
  /// of the same path.
  private static Probe probe(String path, String script) {
    String plain = path.replaceAll("[^A-Za-z0-9_./+-]", "_");
    return Probe.text(
        "file:" + plain + ":" + sha256(script.getBytes(StandardCharsets.UTF_8)).substring(0, 12),
        "same|absent|differs|mode",
        script);
  }

  /// Returns the SHA-256 digest of a file with this text, as sha256sum(1) prints it.
  public static String digest(String text) {
    return sha256(text.getBytes(StandardCharsets.UTF_8));
  }

  static String sha256(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
