package futago.cluster.reading;

import futago.cluster.model.DrbdRole;
import futago.platform.DrbdGenerations;
import java.util.List;

/// Detects a DRBD split brain: each node has writes that its peer lacks, so one side's writes will
/// be lost.
///
/// The connection states are not sufficient. A split brain ends in `StandAlone` on one side and
/// `WFConnection` or `StandAlone` on the other, but so does a harmless `drbdadm disconnect`. A
/// split brain is reported only if both nodes answered, neither is connected, and one of these
/// conditions holds:
///
/// - Both nodes are Primary, so neither receives its peer's writes.
/// - Their generation identifiers have diverged: neither node's data is an earlier state of its
///   peer's. DRBD makes the same comparison on connecting (DRBD 8.4 user's guide, "How DRBD uses
///   generation identifiers", last two rows). It detects the split brain before the nodes
///   reconnect, and also after one of them has been demoted.
///
/// If a node is unreachable, no split brain is reported.
///
/// A rollback conflict needs the same repair, so it counts too. One node's report is enough, and
/// DRBD can be down.
final class SplitBrain {
  private SplitBrain() {}

  /// Whether the answers of the two nodes prove a split brain.
  static boolean provenBy(List<NodeAnswer> answers) {
    if (answers.stream().anyMatch(answer -> answer.report().hasRollbackConflict())) {
      // The report lags a few seconds behind a repair.
      return answers.stream()
          .flatMap(answer -> answer.report().drbd().stream())
          .noneMatch(device -> device.connection().established());
    }
    if (answers.size() != 2 || answers.stream().anyMatch(SplitBrain::isConnectedOrUnknown)) {
      return false;
    }
    return answers.stream().allMatch(SplitBrain::isPrimary)
        || DrbdGenerations.isSplitBrain(
            answers.getFirst().generations(), answers.getLast().generations());
  }

  private static boolean isConnectedOrUnknown(NodeAnswer answer) {
    return answer.report().drbd().map(device -> device.connection().established()).orElse(true);
  }

  private static boolean isPrimary(NodeAnswer answer) {
    return answer.report().drbd().orElseThrow().role() == DrbdRole.PRIMARY;
  }
}
