package futago.cli.build;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Replaces the lines that a printed plan takes unchanged from a shell script in
/// `installer-resources` with that script's name. Lines with rendered values stay.
final class ScriptReferences {
  private static final Path RESOURCES = Path.of("installer-resources");
  private static final int SHORTEST_PASSAGE = 3;

  /// The margin of a command, its continuation or a file's content, and then the line itself.
  private static final Pattern LINE = Pattern.compile("( +(?:[>|#]|\\w+\\$))(?: (.*))?");

  private static final Pattern INPUT =
      Pattern.compile("(?m)^( +)with this on standard input:\\n(?: +\\|.*\\n){3,}+");

  private final Map<String, List<Passage>> passagesByFirstLine = new HashMap<>();

  /// The lines of a script from some position to its end.
  private record Passage(String script, List<String> lines) {
    int matchLength(List<String> text) {
      int length = 0;
      while (length < Math.min(lines.size(), text.size())
          && lines.get(length).equals(text.get(length))) {
        length++;
      }
      return length;
    }
  }

  ScriptReferences() throws IOException {
    try (Stream<Path> files = Files.walk(RESOURCES)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".sh")).sorted().toList()) {
        index(file);
      }
    }
  }

  private void index(Path file) throws IOException {
    String name = RESOURCES.relativize(file).toString().replace(File.separatorChar, '/');
    List<String> lines =
        Files.readAllLines(file).stream()
            .map(String::strip)
            .filter(line -> !line.matches("\\{\\{[!#^/][^}]*}}"))
            .toList();
    for (int start = 0; start < lines.size(); start++) {
      passagesByFirstLine
          .computeIfAbsent(lines.get(start), _ -> new ArrayList<>())
          .add(new Passage(name, lines.subList(start, lines.size())));
    }
  }

  String abbreviate(String plan) {
    List<String> lines = plan.lines().toList();
    List<String> contents = lines.stream().map(ScriptReferences::contentOf).toList();
    var result = new ArrayList<String>();
    int at = 0;
    while (at < lines.size()) {
      List<String> rest = contents.subList(at, contents.size());
      Optional<Passage> longest =
          passagesByFirstLine.getOrDefault(rest.getFirst(), List.of()).stream()
              .max(Comparator.comparingInt(passage -> passage.matchLength(rest)))
              .filter(passage -> passage.matchLength(rest) >= SHORTEST_PASSAGE);
      String line = lines.get(at);
      result.add(
          longest
              .map(passage -> LINE.matcher(line).replaceFirst("$1") + " [" + passage.script() + "]")
              .orElse(line));
      at += longest.map(passage -> passage.matchLength(rest)).orElse(1);
    }
    return withoutRepeatedInput(String.join("\n", result) + "\n");
  }

  /// Many commands receive the same scripts on standard input. Only the first one lists them.
  private static String withoutRepeatedInput(String plan) {
    var seen = new HashSet<String>();
    return INPUT
        .matcher(plan)
        .replaceAll(input -> seen.add(input.group()) ? "$0" : "$1(the same input as above)\n");
  }

  /// Returns a line as its script has it, also if the script is quoted as an argument. Any other
  /// line gets a text that no script contains.
  private static String contentOf(String line) {
    Matcher parts = LINE.matcher(line);
    return parts.matches()
        ? Objects.toString(parts.group(2), "").replace("'\\''", "'").strip()
        : "\n";
  }
}
