package futago.command;

import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Renders actions as an equivalent shell script that a user runs as root. The script consists of
/// the {@link #header} and the {@link #lines} of each action. It never contains a secret; if it
/// needs one, it exits and tells the user where to put it.
///
/// @param localizer localizes messages for the script's comments and output
public record ShellScript(Function<Message, String> localizer) {
  private static final String QUIETLY = " >/dev/null 2>&1";

  /// Returns the first lines of a script, which enable exit on error and define the file editing
  /// functions.
  public static List<String> header() {
    String text =
        """
        #!/bin/sh
        set -e
        LC_ALL=C
        export LC_ALL

        """;
    return (text + ScriptParts.EDIT).lines().toList();
  }

  /// Returns the script lines for an action. Do not indent them, because some belong to
  /// here-documents or quoted strings.
  public List<String> lines(Action action) {
    return parts(action).stream().flatMap(part -> split(part).stream()).toList();
  }

  /// Returns the script fragments for an action. A fragment can span several lines.
  private List<String> parts(Action action) {
    return switch (action) {
      case Run run -> run(run);
      case WriteFile file -> write(file);
      case EditFile file ->
          List.of(
              "%s %s %s"
                  .formatted(
                      FileScripts.editFunction(file),
                      FileScripts.SAVE_DIRECTORY,
                      Shell.quote(FileScripts.editArguments(file))));
      case Reboot reboot -> run(reboot.command());
      case WaitFor wait -> waiting(wait);
      case OnlyIf onlyIf -> {
        var lines = new ArrayList<>(List.of(comment(onlyIf.condition()), "futago_status=0"));
        lines.addAll(command(onlyIf.test(), "", " >/dev/null || futago_status=$?"));
        lines.add(
            "case $futago_status in %s) ;; *) exit \"$futago_status\" ;; esac"
                .formatted(statuses(onlyIf)));
        lines.add("if [ \"$futago_status\" = 0 ]; then");
        onlyIf.then().forEach(each -> lines.addAll(parts(each)));
        // The shell does not allow an empty `then` branch.
        lines.addAll(onlyIf.then().isEmpty() ? List.of(":", "fi") : List.of("fi"));
        yield lines;
      }
    };
  }

  private static String statuses(OnlyIf onlyIf) {
    return Stream.concat(Stream.of(0, 1), onlyIf.test().succeedsWith().stream())
        .distinct()
        .sorted()
        .map(String::valueOf)
        .collect(Collectors.joining("|"));
  }

  private List<String> run(Run run) {
    if (run.succeedsWith().equals(Set.of(0))) {
      return command(run, "", "");
    }
    var lines = new ArrayList<>(List.of("futago_status=0"));
    lines.addAll(command(run, "", " || futago_status=$?"));
    lines.add(
        "case $futago_status in %s) ;; *) exit \"$futago_status\" ;; esac"
            .formatted(
                new TreeSet<>(run.succeedsWith())
                    .stream().map(String::valueOf).collect(Collectors.joining("|"))));
    return lines;
  }

  private static List<String> write(WriteFile file) {
    String path = Shell.quote(file.path());
    String fresh = file.validator().isEmpty() ? path : Shell.quote(file.path() + ".new");
    var lines = new ArrayList<String>();
    int slash = file.path().lastIndexOf('/');
    // Top-level directories always exist.
    if (file.path().indexOf('/', 1) < slash) {
      lines.add("mkdir -p -- " + Shell.quote(file.path().substring(0, slash)));
    }
    switch (file.content()) {
      case Content.Text text -> lines.addAll(printed(text.text(), fresh));
      case Content.Confidential _ ->
          lines.addAll(requireFile(file.path(), "is a secret", "the secret"));
      case Content.LocalFile _, Content.HostFile _ -> {
        String from = named(file.content());
        lines.addAll(requireFile(file.path(), "is a copy of " + from, from));
      }
    }
    if (!file.validator().isEmpty()) {
      lines.add(Shell.quote(file.validator()) + " " + fresh + " >/dev/null");
      lines.add("mv -- " + fresh + " " + path);
    }
    lines.add("chown -- " + Shell.quote(file.mode().owner()) + " " + path);
    lines.add("chmod -- " + file.mode().octal() + " " + path);
    return lines;
  }

  private static List<String> printed(String text, String path) {
    if (text.isEmpty()) {
      return List.of(": >" + path);
    }
    return text.endsWith("\n")
        ? withHereDocument("cat >" + path, "", text)
        : List.of("printf '%s' " + Shell.quote(text) + " >" + path);
  }

  private List<String> waiting(WaitFor wait) {
    String what = sentence(wait.what());
    var lines = new ArrayList<>(List.of(comment(wait.what())));
    lines.add("futago_end=$(($(date +%s) + " + wait.timeout().toSeconds() + "))");
    lines.addAll(command(wait.probe(), "until ", QUIETLY + "; do"));
    lines.add("  if [ \"$(date +%s)\" -ge \"$futago_end\" ]; then");
    lines.add(
        "    echo "
            + Shell.quote("not within " + wait.timeout().toSeconds() + " s: " + what)
            + " >&2");
    lines.add("    exit 1");
    lines.add("  fi");
    lines.add("  sleep " + Math.max(1, wait.pause().toSeconds()));
    lines.add("done");
    return lines;
  }

  /// Renders a command with its standard input, between the given prefix and suffix.
  private static List<String> command(Run run, String before, String after) {
    List<String> call = call(run);
    var lines = new ArrayList<String>();
    String input = "";
    String text = "";
    switch (run.input()) {
      case Content.Text(String content) when content.isEmpty() -> {
        input = call.size() > 1 ? " </dev/null" : "";
      }
      case Content.Text(String content) -> text = content.endsWith("\n") ? content : content + "\n";
      case Content.Confidential _ -> {
        input = " <" + inputOf(run);
        lines.addAll(
            requireFile(
                inputOf(run), "is what the next command reads, and holds a secret", "the secret"));
      }
      case Content.LocalFile _, Content.HostFile _ -> {
        input = " <" + inputOf(run);
        lines.addAll(
            requireFile(inputOf(run), "is what the next command reads", named(run.input())));
      }
    }
    lines.add(before + call.getFirst());
    lines.addAll(call.subList(1, call.size()));
    String last = lines.removeLast() + input;
    lines.addAll(text.isEmpty() ? List.of(last + after) : withHereDocument(last, after, text));
    return lines;
  }

  /// Returns the name of a file whose content is not embedded. A local file keeps its local path.
  private static String named(Content file) {
    return file instanceof Content.LocalFile local ? local.file().toString() : file.shown();
  }

  private static String inputOf(Run run) {
    return "/root/futago-input-" + Integer.toHexString(run.argv().hashCode());
  }

  /// Renders a root script as a subshell instead of a quoted `sh -c` argument, to keep it readable.
  private static List<String> call(Run run) {
    if (!run.isScript() || !run.user().equals("root")) {
      return List.of(Shell.quote(Shell.argvForRoot(run)));
    }
    var lines = new ArrayList<>(List.of("(", "set +e"));
    if (run.argv().size() > 4) {
      lines.add("set -- " + Shell.quote(run.argv().subList(4, run.argv().size())));
    }
    lines.add(run.argv().get(2).replaceFirst("\n+$", ""));
    lines.add(")");
    return List.copyOf(lines);
  }

  /// Renders a command with a here-document. The text must end with a line break.
  private static List<String> withHereDocument(String command, String after, String text) {
    if (text.indexOf('\0') >= 0) {
      throw new IllegalArgumentException("a NUL cannot be part of a script");
    }
    String end = "FUTAGO";
    while (split(text).contains(end)) {
      end += "_";
    }
    return List.of(command + " <<'" + end + "'" + after, text + end);
  }

  /// Renders a check that exits the script until the user has filled in a file. It creates the
  /// empty file with mode 0600 first, so that the content is never readable by others.
  private static List<String> requireFile(String path, String isWhat, String what) {
    String quoted = Shell.quote(path);
    return List.of(
        "# " + path + " " + isWhat + "; it is not written here.",
        "if [ ! -s " + quoted + " ]; then",
        "  (umask 077 && : >>" + quoted + ")",
        "  echo "
            + Shell.quote("put " + what + " into " + path + " and run this script again")
            + " >&2",
        "  exit 1",
        "fi");
  }

  /// Splits only at line feeds, because a carriage return is part of the text.
  private static List<String> split(String text) {
    return List.of(text.split("\n", -1));
  }

  private String comment(Message message) {
    return "# " + sentence(message);
  }

  private String sentence(Message message) {
    return localizer.apply(message).strip().replaceAll("\\s+", " ");
  }
}
