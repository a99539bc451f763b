package futago.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The programs that a host can lack, from `src/test/resources/programs/optional.txt`.
record OptionalPrograms(List<Entry> entries) {
  /// @param callers a pattern for the steps, operations and files that call it
  record Entry(String program, String callers) {
    boolean covers(Missing missing) {
      return missing.program().equals(program) && missing.caller().matches(callers);
    }
  }

  /// A program that a host did not have when it could have been called.
  record Missing(String program, String caller) {}

  static OptionalPrograms read() throws IOException {
    return new OptionalPrograms(
        Files.readAllLines(Path.of("src/test/resources/programs/optional.txt")).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .flatMap(OptionalPrograms::entriesOf)
            .toList());
  }

  private static Stream<Entry> entriesOf(String line) {
    String[] columns = line.split(" +\\| ", -1);
    if (columns.length != 3 || columns[2].isBlank()) {
      throw new IllegalArgumentException("needs programs, callers and a reason: " + line);
    }
    return Stream.of(columns[0].split(" ")).map(program -> new Entry(program, columns[1]));
  }

  boolean covers(Missing missing) {
    return entries.stream().anyMatch(entry -> entry.covers(missing));
  }
}
