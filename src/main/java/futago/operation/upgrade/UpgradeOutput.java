package futago.operation.upgrade;

import futago.cluster.model.Finding;
import futago.command.Action;
import futago.engine.OutputReader;
import futago.engine.StepFailure;
import futago.engine.Target;
import futago.remote.CommandResult;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Translates the results of the node's program.
final class UpgradeOutput implements OutputReader {
  private static final String PREFIX = "result: ";

  /// The codes of `fail_with`. Each has the message key `upgrade.failed.CODE`.
  static final Set<String> FAILURES =
      Set.of(
          ("busy canceled changed compare configuration copy differs disk-full flush initdb"
               + " interrupted no-database not-installed not-resumed pg-upgrade reindex search-path"
               + " start stop switch undone")
              .split(" "));

  /// The results to show. Each has the message key `upgrade.result.CODE`.
  static final Set<String> NOTICES =
      Set.of(
          "equal",
          "not-analyzed",
          "not-checked",
          "outdated",
          "rehearsed",
          "reindexed",
          "resumed",
          "rows-equal");

  /// One line of the program's output.
  record Result(String code, List<String> values) {
    /// Returns the result whose code is the first value, as in `failed CODE DETAILS`.
    Result inner() {
      return new Result(values.getFirst(), values.subList(1, values.size()));
    }

    String value(int index) {
      return index < values.size() ? values.get(index).strip() : "";
    }

    long number(int index) {
      return Long.parseLong(value(index));
    }
  }

  /// Starts a step that runs the program on the active node.
  static StepBuilder step(String id) {
    return StepBuilder.of(id).readBy(new UpgradeOutput()).on(Target.ACT).always();
  }

  static List<Result> results(String output) {
    return output
        .lines()
        .filter(line -> line.startsWith(PREFIX))
        .map(
            line ->
                new Result("", List.of(line.substring(PREFIX.length()).split("\t", -1))).inner())
        .toList();
  }

  /// Explains the first failure in the output, which is the cause of any others.
  static Optional<Finding> failure(String output) {
    return results(output).stream()
        .filter(result -> result.code().equals("failed"))
        .map(Result::inner)
        .filter(result -> FAILURES.contains(result.code()))
        .findFirst()
        .map(
            result ->
                Finding.of("upgrade.failed." + result.code(), result.value(0), result.value(1)));
  }

  @Override
  public boolean hides(String line) {
    return line.startsWith(PREFIX);
  }

  @Override
  public List<Message> notices(CommandResult result) {
    return results(result.output()).stream()
        .filter(each -> NOTICES.contains(each.code()))
        .map(
            each ->
                Message.of(
                    "upgrade.result." + each.code(),
                    each.value(0),
                    each.value(1),
                    each.value(2),
                    each.value(3),
                    each.value(4)))
        .toList();
  }

  @Override
  public StepFailure explain(StepFailure failure, Action action) {
    return failure(failure.output())
        .map(why -> failure.explainedAs(why.what(), why.remedy()))
        .orElse(failure);
  }
}
