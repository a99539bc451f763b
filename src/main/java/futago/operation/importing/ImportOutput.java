package futago.operation.importing;

import futago.cluster.model.Finding;
import futago.command.Action;
import futago.engine.OutputReader;
import futago.engine.StepFailure;
import futago.engine.Target;
import futago.platform.program.NodeResult;
import futago.remote.CommandResult;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.List;
import java.util.Set;

/// Translates the results of the node's program.
final class ImportOutput implements OutputReader {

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

  /// Explains a result `failed CODE SUBJECT DETAILS`.
  static Finding failure(NodeResult result) {
    String code = FAILURES.contains(result.value(0)) ? result.value(0) : "interrupted";
    String subject = result.value(1);
    String details = result.value(2);
    if (code.equals("file")
        && details.matches(
            ".*(end of file|could not open (input|TOC) file|incomplete tar header).*")) {
      return Finding.of("import.file-ends-early", subject, details);
    }
    return Finding.of("import.failed." + code, subject, details, result.value(3));
  }

  @Override
  public boolean hides(String line) {
    return NodeResult.isResult(line);
  }

  @Override
  public List<Message> notices(CommandResult result) {
    return NodeResult.parse(result.output()).stream()
        .filter(line -> NOTICES.contains(line.code()))
        .map(ImportOutput::notice)
        .toList();
  }

  private static Message notice(NodeResult result) {
    return switch (result.code()) {
      case "moved" -> Message.of("import.result.moved", duration(result.value(0)));
      case "rehearsed" -> Message.of("import.result.rehearsed", duration(result.value(0)));
      case "equal" ->
          Message.of(
              "import.result.equal",
              result.value(0),
              result.value(1),
              result.value(2),
              result.value(3),
              result.value(4),
              result.value(5),
              result.value(6));
      default ->
          Message.of(
              "import.result." + result.code(),
              result.value(0),
              result.value(1),
              result.value(2),
              result.value(3));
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
    return NodeResult.parse(failure.output()).stream()
        .filter(line -> line.code().equals("failed"))
        .findFirst()
        .map(ImportOutput::failure)
        .map(why -> failure.explainedAs(why.what(), why.remedy()))
        .orElse(failure);
  }
}
