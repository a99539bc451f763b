package futago.operation.action;

import futago.cluster.model.Finding;
import futago.command.Action;
import futago.engine.StepFailure;
import futago.platform.ClusterShell;
import java.util.Optional;

/// Explains a switchover whose target could not start the database.
public final class MoveOutput extends ClusterOutput {
  private final String target;

  /// @param target the node that the database should move to
  public MoveOutput(String target) {
    this.target = target;
  }

  @Override
  public StepFailure explain(StepFailure failure, Action action) {
    String cause = lastLine(failure.error(), "").replaceFirst("^\\* ", "");
    Optional<Finding> why =
        switch (failure.status().orElse(0)) {
          case ClusterShell.MOVE_RETURNED ->
              Optional.of(Finding.of("cluster.failed.move-returned", target, cause));
          case ClusterShell.MOVE_NOT_RETURNED ->
              Optional.of(Finding.of("cluster.failed.move-not-returned", target, cause));
          default -> Optional.empty();
        };
    return why.map(found -> failure.explainedAs(found.what(), found.remedy()))
        .orElseGet(() -> super.explain(failure, action));
  }
}
