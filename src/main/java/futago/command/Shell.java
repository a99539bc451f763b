package futago.command;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The single place for shell quoting. Converts an argv into a line that any POSIX shell parses
/// back into exactly that argv.
public final class Shell {
  private static final Pattern PLAIN =
      Pattern.compile("[A-Za-z0-9_@%+:,./-]+(=[A-Za-z0-9_@%+:,./=-]*)?");

  /// A shell would parse a first word of this form as a variable assignment.
  private static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*=.*");

  /// Reserved words, which must be quoted if they are the first word.
  private static final Set<String> RESERVED =
      Set.of(
          ("case coproc do done elif else esac fi for function if in select then time "
                  + "until while")
              .split(" "));

  /// Matches a script line whose command continues on the next line, so that no `;` may follow it.
  private static final Pattern CONTINUES =
      Pattern.compile("(^|.*[\\s(])(do|then|else|in|\\{|'|&&|\\|\\|?|;;|;)|.*\\(|[^(]+\\)");

  private Shell() {}

  /// Negates a yes-or-no script: swaps exit statuses 0 and 1, and exits with 2 for any other
  /// status.
  public static String not(String script) {
    return "(\n%s\n)\ncase $? in 0) exit 1 ;; 1) exit 0 ;; *) exit 2 ;; esac"
        .formatted(script.stripTrailing());
  }

  /// Returns the argv as one command line. Words without special characters stay unquoted, so that
  /// the line looks as a user would type it. An empty list gives an empty line.
  ///
  /// @throws IllegalArgumentException if a word contains a NUL, which cannot be passed to a program
  public static String quote(List<String> argv) {
    if (argv.isEmpty()) {
      return "";
    }
    String first = argv.getFirst();
    boolean special = ASSIGNMENT.matcher(first).matches() || RESERVED.contains(first);
    String head = special ? inQuotes(first) : quote(first);
    if (argv.size() == 1) {
      return head;
    }
    return argv.stream().skip(1).map(Shell::quote).collect(Collectors.joining(" ", head + " ", ""));
  }

  /// Quotes one argument if a shell would otherwise alter it.
  public static String quote(String word) {
    if (word.indexOf('\0') >= 0) {
      throw new IllegalArgumentException("a NUL cannot be part of a command");
    }
    return PLAIN.matcher(word).matches() ? word : inQuotes(word);
  }

  /// Joins a multiline script into one equivalent line that can be read in a log and copied from
  /// it. Drops comment lines. The script must not contain trailing comments or here-documents.
  public static String onOneLine(String script) {
    var line = new StringBuilder();
    boolean continues = true;
    for (String next : script.lines().map(String::strip).toList()) {
      if (next.isEmpty() || next.startsWith("#")) {
        continue;
      }
      line.append(line.isEmpty() ? "" : continues || next.startsWith(";;") ? " " : "; ");
      boolean continued = next.endsWith("\\");
      line.append(continued ? next.substring(0, next.length() - 1).strip() : next);
      continues = continued || CONTINUES.matcher(next).matches();
    }
    return line.toString();
  }

  /// Returns the argv with which root runs a command as the command's user. For users other than
  /// root, this is `su - USER -c …`, as in the 2014 talk. `su -` resets the environment, so the
  /// locale is set again inside.
  public static List<String> argvForRoot(Run run) {
    if (run.user().equals("root")) {
      return run.argv();
    }
    return List.of("su", "-", run.user(), "-s", "/bin/sh", "-c", "LC_ALL=C " + quote(run.argv()));
  }

  private static String inQuotes(String word) {
    return "'" + word.replace("'", "'\\''") + "'";
  }
}
