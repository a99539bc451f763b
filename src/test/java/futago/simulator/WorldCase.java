package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.simulator.machine.Launcher;
import futago.simulator.machine.Machine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs one case of a test table, line by line.
///
/// A command has the form `alice$ COMMAND`, or uses `bob` or `both`, optionally prefixed with
/// `USER@`. Any other line is an event that the {@link Scene} defines. Continuation lines start
/// with `> `. The prefix `until ` repeats the line until its output matches; `until 5-10 s ` also
/// asserts how long that takes.
///
/// The expected output follows, indented: standard output, then standard error prefixed with `! `,
/// then a nonzero exit status such as `[1]`. `...` matches any text or, on a line of its own, any
/// number of lines. `= FILE` expects the content of a captured file, and `< FILE` a part of it;
/// both ignore times, ids and which node is the DC. A command without expected output only has to
/// succeed.
///
/// The case fails if it calls a command that the simulator does not model, unless it declares that
/// with `unknown NODE: COMMAND`.
final class WorldCase {
  private static final Pattern LINE =
      Pattern.compile(
          "(?<until>until (?:(?<from>\\d+)-(?<to>\\d+) s )?)?"
              + "(?:(?:(?<user>\\w+)@)?(?<node>\\w+)\\$ )?(?<what>.*)",
          Pattern.DOTALL);

  private static final Pattern FAILED = Pattern.compile("(?m)^\\[\\d+]\\n\\z");

  private static final Path CAPTURED = Path.of("src/test/resources/cluster");

  /// Patterns for text that varies between clusters, with their replacements.
  private static final List<String[]> MASKS =
      Stream.of(
              "(Last updated: ).* -> $1TIME",
              "\\([0-9a-f]{8}-[-0-9a-f]{27}\\) -> (UUID)",
              "call=\\d+ -> call=N",
              "last-failure='[^']*' -> last-failure='TIME'",
              "DC: (alice|bob) -> DC: NODE",
              "\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\dZ -> TIME",
              "\\w{3} \\w{3} .\\d \\d\\d:\\d\\d:\\d\\d \\d{4} -> TIME",
              "by root via \\w+ on \\w+ -> by SOMEBODY",
              "after [\\d.]+s -> after N s",
              " is_dc=\"\\w+\" -> ",
              // Some captures include the fail counts (`crm_mon -f`).
              "(?s)\nMigration summary:.*?\n\n -> \n",
              "(?s)^.*?(<nodes>.*</resources>).* -> $1")
          .map(each -> each.split(" -> ", 2))
          .toList();

  private final Scene scene;
  private final List<String> unknown = new ArrayList<>();

  WorldCase(Scene scene) {
    this.scene = scene;
  }

  void follow(String lines) throws Exception {
    Deque<String> left =
        lines
            .lines()
            .filter(line -> !line.startsWith("#") && !line.startsWith("for "))
            .collect(Collectors.toCollection(ArrayDeque::new));
    while (!left.isEmpty()) {
      var line = new StringBuilder(left.poll());
      while (!left.isEmpty() && left.peek().startsWith(">")) {
        line.append('\n').append(left.poll().replaceFirst("> ?", ""));
      }
      if (line.toString().startsWith("unknown ")) {
        unknown.add(line.substring(8));
      } else if (!line.toString().isBlank()) {
        follow(line.toString(), printed(left));
      }
    }
    assertThat(scene.unknownCommands()).isEqualTo(unknown);
  }

  private void follow(String line, String expected) throws Exception {
    Matcher parts = LINE.matcher(line);
    assertThat(parts.matches()).isTrue();
    String what = parts.group("what");
    if (parts.group("node") == null) {
      check(parts, () -> scene.happen(what), expected);
      return;
    }
    String user = parts.group("user") == null ? "root" : parts.group("user");
    for (Machine machine : scene.machines(parts.group("node"))) {
      check(parts, () -> said(World.run(machine, user, what)), expected);
    }
  }

  /// Consumes the expected output: the next indented lines, including blank lines between them.
  private static String printed(Deque<String> left) {
    var printed = new StringBuilder();
    while (left.stream().dropWhile(String::isEmpty).limit(1).anyMatch(l -> l.startsWith("    "))) {
      printed.append(left.poll().replaceFirst(" {4}", "")).append('\n');
    }
    return printed.toString();
  }

  private void check(Matcher parts, Callable<String> done, String expected) throws Exception {
    if (parts.group("until") == null) {
      check(parts.group(), done.call(), expected);
      return;
    }
    Pattern wanted = pattern(expected);
    var last = new String[1];
    Duration took;
    try {
      took =
          scene.until(() -> {
            last[0] = done.call();
            return expected.isEmpty()
                ? !FAILED.matcher(last[0]).find()
                : wanted.matcher(last[0]).matches();
          });
    } catch (AssertionError e) {
      throw new AssertionError(parts.group() + ": " + e.getMessage() + ":\n" + last[0], e);
    }
    if (parts.group("from") != null) {
      assertThat(took)
          .as(parts.group())
          .isBetween(
              Duration.ofSeconds(Long.parseLong(parts.group("from"))),
              Duration.ofSeconds(Long.parseLong(parts.group("to"))));
    }
  }

  private static void check(String line, String said, String expected) {
    if (expected.isEmpty()) {
      assertThat(said).as(line).doesNotContainPattern(FAILED);
    } else if (expected.startsWith("= ")) {
      assertThat(masked(said)).as(line).isEqualTo(captured(expected));
    } else if (expected.startsWith("< ")) {
      assertThat(captured(expected)).as(line).contains(masked(said));
    } else if (expected.contains("...")) {
      assertThat(said).as(line).matches(pattern(expected));
    } else {
      assertThat(said).as(line).isEqualTo(expected);
    }
  }

  private static String captured(String expected) {
    return masked(World.read(CAPTURED.resolve(expected.substring(2).strip())));
  }

  private static String masked(String text) {
    String masked = text.stripTrailing();
    for (String[] mask : MASKS) {
      masked = masked.replaceAll(mask[0], mask[1]);
    }
    return masked;
  }

  private static Pattern pattern(String expected) {
    return Pattern.compile(
        Stream.of(expected.replaceAll("(?m)^\\.\\.\\.\n", "...").split("\\.\\.\\.", -1))
            .map(Pattern::quote)
            .collect(Collectors.joining(".*")),
        Pattern.DOTALL);
  }

  private static String said(Launcher.Outcome outcome) {
    String out = outcome.output().replace("\r", "\\r");
    return out
        + (out.isEmpty() || out.endsWith("\n") ? "" : "\n")
        + outcome.error().lines().map(line -> "! " + line + "\n").collect(Collectors.joining())
        + (outcome.status() == 0 ? "" : "[" + outcome.status() + "]\n");
  }
}
