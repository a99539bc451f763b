package futago.operation;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.engine.Refusal;
import futago.engine.RunOutcome;
import futago.engine.StepState;
import futago.remote.NodeLock;
import futago.text.Message;
import java.time.Duration;
import java.util.List;

/// How an operation ended.
public sealed interface OperationResult {
  /// The time until the operation finished or failed.
  Duration took();

  /// The cluster status afterward.
  ClusterStatus after();

  /// The operation succeeded.
  ///
  /// @param message a summary of what was done
  /// @param report additional lines for the user; often empty
  record Done(Duration took, Message message, List<Message> report, ClusterStatus after)
      implements OperationResult {
    public Done {
      report = List.copyOf(report);
    }
  }

  /// The operation stopped at another run's lock or at a conflict.
  ///
  /// @param why the reason and its remedy
  /// @param stale whether the reason is a lock whose holder might be dead, so that it can be broken
  /// @param conflicts what the user can overwrite by typing each token; empty if that would not be
  ///   enough
  record Refused(
      Duration took,
      Finding why,
      ClusterStatus after,
      boolean stale,
      List<StepState.Conflict> conflicts)
      implements OperationResult {}

  /// A step failed.
  ///
  /// @param why the cause and its remedy
  record Failed(Duration took, Finding why, ClusterStatus after) implements OperationResult {}

  /// Describes the outcome of a run, and reads the status that it has left.
  ///
  /// @throws InterruptedException if the run was canceled
  static OperationResult of(RunOutcome outcome, Proposal.Ready proposal, ClusterContext cluster)
      throws InterruptedException {
    Duration took = outcome.summary().duration();
    return switch (outcome) {
      case RunOutcome.Done _ -> {
        List<Message> lines = proposal.conclusion().describe();
        yield lines.isEmpty()
            ? new Done(took, Message.of("operation.done"), lines, cluster.status())
            : new Done(took, lines.getFirst(), lines.subList(1, lines.size()), cluster.status());
      }
      case RunOutcome.Refused refused -> {
        boolean stale = refused.refusals().getFirst().isStaleLock();
        yield new Refused(took, reasonFor(refused), cluster.status(), stale, overwritable(refused));
      }
      case RunOutcome.Failed failed -> new Failed(took, reasonFor(failed), cluster.status());
      case RunOutcome.Cancelled _ -> {
        // The exception replaces the thread's interrupt status.
        Thread.interrupted();
        throw new InterruptedException("the run was canceled");
      }
    };
  }

  private static List<StepState.Conflict> overwritable(RunOutcome.Refused refused) {
    List<StepState.Conflict> conflicts =
        refused.refusals().stream().map(Refusal::conflict).toList();
    boolean blocked =
        refused.refusals().stream().anyMatch(Refusal::isStaleLock)
            || conflicts.stream().anyMatch(each -> each.subject().isEmpty() || each.isSide());
    return blocked ? List.of() : conflicts;
  }

  /// Returns all reasons for a refusal.
  static Finding reasonFor(RunOutcome.Refused refused) {
    Message found = refused.refusals().getFirst().conflict().found();
    if (NodeLock.isReportedBy(found)) {
      return Finding.of("cluster.locked", found);
    }
    return Finding.of(
        "operation.conflict",
        refused.refusals().stream()
            .map(refusal -> refusal.conflict().found())
            .reduce((one, other) -> Message.of("operation.conflicts", one, other))
            .orElseThrow());
  }

  /// Returns the first reason for a failure.
  static Finding reasonFor(RunOutcome.Failed failed) {
    return new Finding(failed.failures().getFirst().what(), failed.failures().getFirst().remedy());
  }
}
