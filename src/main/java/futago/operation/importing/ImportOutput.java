package futago.operation.importing;

import futago.cluster.model.Finding;
import futago.command.Action;
import futago.engine.OutputReader;
import futago.engine.StepFailure;
import futago.engine.Target;
import futago.remote.CommandResult;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Translates the results of the node's program.
final class ImportOutput implements OutputReader {
  private static final String RESULT = "result: ";

  /// The codes of `fail_with` and `abort`. Each has the message key `import.failed.CODE`.
  static final Set<String> FAILURES =
      Set.of(
          ("archive-stalled busy canceled close commit compare create differs disk-full dump file"
               + " holds-data interrupted load login no-database not-started other-source sandbox"
               + " source-closed source-session source-silent stop upload")
              .split(" "));

  /// The other results. Each has the message key `import.result.CODE`.
  static final Set<String> NOTICES =
      Set.of(
          ("table equal same-order other-order moved rehearsed reopened not-reopened not-dropped"
                  + " committed still-running replaced-kept logged-in extension-rows")
              .split(" "));

  /// Starts a step that runs the program.
  static StepBuilder step(String id) {
    return StepBuilder.of(id).readBy(new ImportOutput()).on(Target.ACT).always();
  }

  /// Returns the code and the values of each result.
  static List<List<String>> results(String output) {
    return output
        .lines()
        .filter(line -> line.startsWith(RESULT))
        .map(line -> List.of(line.substring(RESULT.length()).split("\t", -1)))
        .toList();
  }

  /// Explains a result `failed CODE SUBJECT DETAILS`.
  static Finding failure(List<String> result) {
    String code = FAILURES.contains(result.get(1)) ? result.get(1) : "interrupted";
    Object[] values =
        Stream.concat(result.stream().skip(2).map(String::strip), Stream.generate(() -> ""))
            .limit(3)
            .toArray();
    String details = values[1].toString();
    if (code.equals("file")
        && details.matches(
            ".*(end of file|could not open (input|TOC) file|incomplete tar header).*")) {
      return Finding.of("import.file-ends-early", values);
    }
    return Finding.of("import.failed." + code, values);
  }

  @Override
  public boolean hides(String line) {
    return line.startsWith(RESULT);
  }

  @Override
  public List<Message> notices(CommandResult result) {
    return results(result.output()).stream()
        .filter(line -> NOTICES.contains(line.getFirst()))
        .map(ImportOutput::notice)
        .toList();
  }

  private static Message notice(List<String> result) {
    String key = "import.result." + result.getFirst();
    if (result.getFirst().matches("moved|rehearsed")) {
      long seconds = Long.parseLong(result.get(1));
      return Message.of(
          key,
          seconds < 120
              ? Message.of("growth.seconds", seconds)
              : Message.of("growth.minutes", Math.ceilDiv(seconds, 60)));
    }
    return new Message(key, List.copyOf(result.subList(1, result.size())));
  }

  @Override
  public StepFailure explain(StepFailure failure, Action action) {
    return results(failure.output()).stream()
        .filter(line -> line.getFirst().equals("failed"))
        .findFirst()
        .map(ImportOutput::failure)
        .map(why -> failure.explainedAs(why.what(), why.remedy()))
        .orElse(failure);
  }
}
