package futago.operation.upgrade;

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
import java.util.Optional;
import java.util.Set;

/// Translates the results of the node's program.
final class UpgradeOutput implements OutputReader {

  /// The codes of `fail_with`. Each has the message key `upgrade.failed.CODE`.
  static final Set<String> FAILURES =
      Set.of(
          ("busy canceled changed compare configuration copy differs disk-full flush indexes initdb"
               + " partitions interrupted no-database not-installed not-resumed pg-upgrade reindex"
               + " search-path start stop switch undone")
              .split(" "));

  /// The results to show. Each has the message key `upgrade.result.CODE`.
  static final Set<String> NOTICES =
      Set.of(
          "equal",
          "empty-tables",
          "role-creators",
          "search-reindexed",
          "stored-vectors",
          "not-analyzed",
          "not-checked",
          "outdated",
          "rehearsed",
          "reindexed",
          "resumed",
          "rows-equal");

  /// Starts a step that runs the program on the active node.
  static StepBuilder step(String id) {
    return StepBuilder.of(id).readBy(new UpgradeOutput()).on(Target.ACT).always();
  }

  /// Explains the first failure in the output, which is the cause of any others.
  static Optional<Finding> failure(String output) {
    return NodeResult.parse(output).stream()
        .filter(result -> result.code().equals("failed"))
        .map(NodeResult::inner)
        .filter(result -> FAILURES.contains(result.code()))
        .findFirst()
        .map(result ->
            Finding.of("upgrade.failed." + result.code(), result.value(0), result.value(1)));
  }

  @Override
  public boolean hides(String line) {
    return NodeResult.isResult(line);
  }

  @Override
  public List<Message> notices(CommandResult result) {
    return NodeResult.parse(result.output()).stream()
        .filter(each -> NOTICES.contains(each.code()))
        .map(each ->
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
