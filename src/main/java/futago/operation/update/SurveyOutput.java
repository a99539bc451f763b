package futago.operation.update;

import java.util.List;
import java.util.stream.Stream;

/// The output of the survey script. Each line begins with a code.
record SurveyOutput(List<String> lines) {
  boolean has(String code) {
    return lines.contains(code);
  }

  /// Returns the rest of each line that has this code.
  Stream<String> values(String code) {
    return lines.stream()
        .filter(line -> line.startsWith(code + " "))
        .map(line -> line.substring(code.length() + 1).strip());
  }

  /// Returns the words of each line that has this code and enough words.
  Stream<List<String>> records(String code, int words) {
    return values(code)
        .map(value -> List.of(value.split(" +", -1)))
        .filter(each -> each.size() >= words);
  }
}
