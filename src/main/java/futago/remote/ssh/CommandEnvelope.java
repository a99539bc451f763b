package futago.remote.ssh;

import futago.command.Shell;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Wraps a command so that any login shell, including `tcsh`, `fish` and `csh`, passes it on
/// unchanged.
///
/// The wrapper is a single line of printable ASCII in single quotes. A POSIX shell prints a start
/// marker on standard output and standard error, decodes the command, and replaces itself with it.
/// Any output before the marker comes from the login shell or from `sudo`.
///
/// @param runVariable the environment variable, as `NAME=value`, by which {@link RemoteKill} finds
///   the command's processes
record CommandEnvelope(String runVariable) {
  /// BSD `csh` rejects words longer than about 4,000 characters.
  private static final int MAX_WORD_LENGTH = 1000;

  /// Characters to escape. Even in single quotes, `csh` interprets `!` and newlines, and `fish`
  /// interprets backslashes.
  private static final String ESCAPED = "'!\\";

  /// Precedes the search path of the login or of `sudo`. On Enterprise Linux, sudo omits
  /// `/usr/local/sbin`, and `drbdadm` would then bypass the wrapper for `drbdmeta`.
  private static final String PATH = "/usr/local/sbin";

  /// Returns the argv that decodes and runs the given command.
  List<String> argv(List<String> command) {
    List<String> argv = new ArrayList<>(List.of("sh", "-c"));
    argv.add(
        "echo %1$s; echo %1$s >&2; export PATH=\"%2$s:$PATH\"; eval \"exec env LC_ALL=C LANGUAGE=C %1$s $(printf %%b \"$@\")\""
            .formatted(runVariable, PATH));
    argv.add("futago");
    argv.addAll(encode(Shell.quote(command)));
    return argv;
  }

  /// The start marker line.
  byte[] startMarker() {
    return (runVariable + "\n").getBytes(StandardCharsets.US_ASCII);
  }

  /// Encodes text as arguments that `printf %b` decodes and concatenates.
  private static List<String> encode(String text) {
    List<String> words = new ArrayList<>();
    var word = new StringBuilder();
    for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
      boolean stays = each >= ' ' && each <= '~' && ESCAPED.indexOf(each) < 0;
      word.append(stays ? String.valueOf((char) each) : "\\0%03o".formatted(each & 0xff));
      if (word.length() >= MAX_WORD_LENGTH) {
        words.add(word.toString());
        word.setLength(0);
      }
    }
    words.add(word.toString());
    return words;
  }
}
