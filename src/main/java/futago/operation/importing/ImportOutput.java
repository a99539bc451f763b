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
                  + " abandoned committed still-running replaced-kept logged-in extension-rows")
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
    String subject = value(result, 2).strip();
    String details = value(result, 3).strip();
    if (code.equals("file")
        && details.matches(
            ".*(end of file|could not open (input|TOC) file|incomplete tar header).*")) {
      return Finding.of("import.file-ends-early", subject, details);
    }
    return Finding.of("import.failed." + code, subject, details, value(result, 4).strip());
  }

  private static String value(List<String> result, int index) {
    return index < result.size() ? result.get(index) : "";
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
    return switch (result.getFirst()) {
      case "moved" -> Message.of("import.result.moved", duration(result.get(1)));
      case "rehearsed" -> Message.of("import.result.rehearsed", duration(result.get(1)));
      case "equal" ->
          Message.of(
              "import.result.equal",
              value(result, 1),
              value(result, 2),
              value(result, 3),
              value(result, 4),
              value(result, 5),
              value(result, 6),
              value(result, 7));
      default ->
          Message.of(
              "import.result." + result.getFirst(),
              value(result, 1),
              value(result, 2),
              value(result, 3),
              value(result, 4));
    };
  }

  private static Message duration(String text) {
    long seconds = Long.parseLong(text);
    return seconds < 120
        ? Message.of("growth.seconds", seconds)
        : Message.of("growth.minutes", Math.ceilDiv(seconds, 60));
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
