package futago.simulator.tool;

import futago.simulator.machine.Call;
import futago.simulator.machine.NotModelledException;
import futago.simulator.machine.Options;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// The three awk(1) programs with which Futago reads and rewrites a `known_hosts` file, and the one
/// that leaves PostgreSQL's statements out of a log.
final class Awk {
  private static final String VARIABLE = "name=";

  private Awk() {}

  static int run(Call call) throws IOException {
    Options options = Options.of(call, "v:");
    if (options.words(1).getFirst().contains("(FATAL|PANIC)")) {
      // A simulated PostgreSQL logs nothing.
      call.in().transferTo(call.out());
      return 0;
    }
    String name =
        options
            .value('v')
            .filter(assignment -> assignment.startsWith(VARIABLE))
            .orElseThrow(NotModelledException::new)
            .substring(VARIABLE.length());
    List<String> words = options.words(1);
    Optional<String> text =
        words.size() == 1
            ? Optional.of(new String(call.in().readAllBytes(), StandardCharsets.UTF_8))
            : call.machine().files().text(call.path(words.get(1)));
    if (text.isEmpty()) {
      return call.fail(2, "cannot open " + words.get(1));
    }
    for (String line : text.get().lines().toList()) {
      output(words.getFirst(), name, line).ifPresent(call.out()::println);
    }
    return 0;
  }

  private static Optional<String> output(String program, String name, String line) {
    List<String> fields = List.of(line.strip().split("\\s+", -1));
    boolean matches = fields.getFirst().equals(name);
    return switch (program) {
      case "$1 != name" -> Optional.of(line).filter(_ -> !matches);
      case "$1 == name { print $2, $3 }" ->
          Optional.of(String.join(" ", fields.stream().skip(1).limit(2).toList()))
              .filter(_ -> matches);
      case "{ print name, $0 }" -> Optional.of(name + " " + line);
      default -> throw new NotModelledException();
    };
  }
}
