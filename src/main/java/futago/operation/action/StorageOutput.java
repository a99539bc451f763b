package futago.operation.action;

import futago.cluster.model.Finding;
import java.util.List;
import java.util.Optional;

/// What `futago-storage` printed: one result per line, a code and then its values, separated by
/// tabs.
public record StorageOutput(List<String> lines) {
  public StorageOutput {
    lines = List.copyOf(lines);
  }

  /// The values of every line with that code whose values match the regular expression.
  public List<List<String>> all(String code, String values) {
    return lines.stream()
        .filter(line -> line.matches(code + "\t" + values))
        .map(line -> List.of(line.substring(code.length() + 1).split("\t", -1)))
        .toList();
  }

  /// The values of the first line with that code whose values match the regular expression.
  public Optional<List<String>> first(String code, String values) {
    return all(code, values).stream().findFirst();
  }

  /// The failure that the program reported, if it reported one.
  Optional<Finding> failure(String node) {
    return first("failed", "[a-z-]+\t.*")
        .flatMap(values -> finding(values.get(0), node, values.get(1)));
  }

  private static Optional<Finding> finding(String cause, String node, String detail) {
    return Optional.ofNullable(
        switch (cause) {
          case "no-pacemaker" -> Finding.of("storage.failed.no-pacemaker", node, detail);
          case "not-mounted" -> Finding.of("storage.failed.not-mounted", node, detail);
          case "not-started" -> Finding.of("storage.failed.not-started", node, detail);
          case "exhausted" -> Finding.of("storage.failed.exhausted", node, detail);
          case "still-full" -> Finding.of("storage.failed.still-full", node, detail);
          case "both-damaged" -> Finding.of("storage.failed.both-damaged", node, detail);
          case "no-commit" -> Finding.of("storage.failed.no-commit", node, detail);
          case "not-installed" -> Finding.of("storage.failed.not-installed", node, detail);
          case "not-active" -> Finding.of("storage.failed.not-active", node, detail);
          case "not-at-rest" -> Finding.of("storage.failed.not-at-rest", node, detail);
          case "not-begun" -> Finding.of("storage.failed.not-begun", node, detail);
          case "interrupted" -> Finding.of("storage.failed.interrupted", node, detail);
          case "not-recorded" -> Finding.of("storage.failed.not-recorded", node, detail);
          case "not-checked" -> Finding.of("storage.failed.not-checked", node, detail);
          case "not-saved" -> Finding.of("storage.failed.not-saved", node, detail);
          case "more-differences" -> Finding.of("storage.failed.more-differences", node, detail);
          case "not-resynced" -> Finding.of("storage.failed.not-resynced", node, detail);
          default -> null;
        });
  }
}
