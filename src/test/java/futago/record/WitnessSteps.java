package futago.record;

import futago.record.Node.Handler;
import futago.record.Node.Report;

/// `keeper.sh`: a register that changes only if the request has its epoch.
final class WitnessSteps {
  private WitnessSteps() {}

  static void addTo(Turn turn) {
    if (turn.me().index == 0 && !turn.now().lateRequest.isBlank()) {
      turn.chance(
          "sees a late request change the record",
          (world, _, _) -> change(turn, world, world.lateRequest));
    }
  }

  /// Returns the change that the node is sending, or `BLANK`.
  static Entry requestOf(World world, Node node) {
    if (node.handler == Handler.SWAP) {
      return claimOf(world, node);
    }
    return reportOf(node);
  }

  static Entry claimOf(World world, Node node) {
    return new Entry(node.bit(), world.record.stamp());
  }

  static Entry reportOf(Node node) {
    return switch (node.report) {
      case SWAP_ALONE -> new Entry(node.bit(), node.reportedStamp);
      case SWAP_BOTH -> new Entry(Entry.BOTH, node.reportedStamp);
      default -> Entry.BLANK;
    };
  }

  /// Stores the entry with a new epoch, which voids every request that is under way.
  static void change(Turn turn, World world, Entry entry) {
    boolean keepsEpoch =
        turn.has(Mutation.REPEATED_CLAIM_KEEPS_EPOCH) && entry.equals(world.record);
    world.record = entry;
    if (keepsEpoch) {
      return;
    }
    world.lateRequest = Entry.BLANK;
    for (Node node : world.nodes) {
      if (node.handler == Handler.SWAP) {
        node.handler = Handler.READ;
      }
      if (!turn.has(Mutation.REPORT_IGNORES_EPOCH) || node.report != Report.SWAP_BOTH) {
        node.endReport();
      }
    }
  }
}
