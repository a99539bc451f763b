package futago.cluster.action;

import futago.cluster.model.Finding;
import java.util.List;
import java.util.Optional;

/// What `futago-storage` printed: one result per line, a code and then its values, separated by
/// tabs.
record StorageOutput(List<String> lines) {
  StorageOutput {
    lines = List.copyOf(lines);
  }

  /// The values of every line with that code whose values match the regular expression.
  List<List<String>> all(String code, String values) {
    return lines.stream()
        .filter(line -> line.matches(code + "\t" + values))
        .map(line -> List.of(line.substring(code.length() + 1).split("\t", -1)))
        .toList();
  }

  /// The same for the first such line.
  Optional<List<String>> first(String code, String values) {
    return all(code, values).stream().findFirst();
  }

  /// The failure that the program reported, if it reported one.
  Optional<Finding> failure(String node) {
    return first("failed", "[a-z-]+\t.*")
        .flatMap(values -> key(values.get(0)).map(key -> Finding.of(key, node, values.get(1))));
  }

  private static Optional<String> key(String cause) {
    return Optional.ofNullable(
        switch (cause) {
          case "no-pacemaker" -> "storage.failed.no-pacemaker";
          case "not-mounted" -> "storage.failed.not-mounted";
          case "not-started" -> "storage.failed.not-started";
          case "exhausted" -> "storage.failed.exhausted";
          case "no-commit" -> "storage.failed.no-commit";
          case "not-installed" -> "storage.failed.not-installed";
          case "not-active" -> "storage.failed.not-active";
          case "not-at-rest" -> "storage.failed.not-at-rest";
          case "not-begun" -> "storage.failed.not-begun";
          case "interrupted" -> "storage.failed.interrupted";
          case "not-recorded" -> "storage.failed.not-recorded";
          case "not-checked" -> "storage.failed.not-checked";
          case "not-saved" -> "storage.failed.not-saved";
          case "not-resynced" -> "storage.failed.not-resynced";
          default -> null;
        });
  }
}
