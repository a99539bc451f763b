package futago.platform.program;

import java.util.List;

/// One line that a node program has printed with `library/result.sh`.
public record NodeResult(String code, List<String> values) {
  private static final String PREFIX = "result: ";

  /// Returns the results in a program's output, and ignores all other lines.
  public static List<NodeResult> parse(String output) {
    return output
        .lines()
        .filter(NodeResult::isResult)
        .map(line -> of(List.of(line.substring(PREFIX.length()).split("\t", -1))))
        .toList();
  }

  public static boolean isResult(String line) {
    return line.startsWith(PREFIX);
  }

  private static NodeResult of(List<String> fields) {
    return new NodeResult(fields.getFirst(), fields.subList(1, fields.size()));
  }

  /// Returns the result whose code is the first value, as in `failed CODE DETAILS`.
  public NodeResult inner() {
    return of(values);
  }

  /// Returns a value without surrounding blanks; empty if there is none.
  public String value(int index) {
    return index < values.size() ? values.get(index).strip() : "";
  }

  public long number(int index) {
    return Long.parseLong(value(index));
  }
}
