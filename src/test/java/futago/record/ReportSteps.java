package futago.record;

import futago.record.Disk.Mark;
import futago.record.Entry.Standing;
import futago.record.Node.Handler;
import futago.record.Node.Report;

/// `report.sh`, and `report` of `rule.sh`.
final class ReportSteps {
  private ReportSteps() {}

  static void addTo(Turn turn) {
    switch (turn.me().report) {
      case READ -> {
        if (turn.me().admitted) {
          readAsActiveNode(turn);
        } else if (!turn.me().primary) {
          checkAsStandby(turn);
        }
      }
      case WRITE_STAMP -> writeStamp(turn);
      case OBSERVE -> turn.local("reads DRBD's state", (_, node, _) -> observe(turn, node));
      case SWAP_ALONE, SWAP_BOTH -> swap(turn);
    }
  }

  private static void readAsActiveNode(Turn turn) {
    if (turn.now().standingOf(turn.me()) == Standing.OLDER && !turn.me().connected) {
      turn.answer("reads that it is older, and reboots", (world, node, _) -> world.reboot(node));
      return;
    }
    turn.fault(
        Fault.SLOW_REPORT, "reads the record", (_, node, _) -> node.report = Report.WRITE_STAMP);
    if (turn.now().canWrite(turn.me())) {
      turn.answer(
          "reports",
          (world, node, _) -> {
            raiseStamp(world, node, 1);
            observe(turn, node);
            send(turn, world, node);
          });
    }
  }

  private static void checkAsStandby(Turn turn) {
    Node me = turn.me();
    Standing standing = turn.now().standingOf(me);
    boolean isStale =
        standing == Standing.OLDER || (standing == Standing.BEHIND && !me.disk.peerIsOutdated);
    if (isStale && me.isUpToDate() && !me.connected && me.handler == Handler.NONE) {
      turn.answer("marks its stale disk", (_, node, _) -> node.disk.mark = Mark.OUTDATED);
    }
  }

  private static void writeStamp(Turn turn) {
    if (turn.has(Mutation.REPORT_WITHOUT_WRITE)) {
      turn.local("skips its stamp", (_, node, _) -> noteStamp(node));
    } else if (turn.now().canWrite(turn.me())) {
      turn.local("raises its stamp", (world, node, _) -> raiseStamp(world, node, 1));
      // The order does not tell how far ahead the other copy is, so one step might catch up.
      if (turn.other().disk.stamp == turn.me().disk.stamp + 2) {
        turn.chance("catches up with a stamp", (world, node, _) -> raiseStamp(world, node, 2));
      }
    }
  }

  private static void raiseStamp(World world, Node node, int step) {
    node.disk.stamp += step;
    if (world.write(node)) {
      world.peerOf(node).disk.stamp = node.disk.stamp;
    }
    noteStamp(node);
  }

  private static void noteStamp(Node node) {
    node.reportedStamp = node.disk.stamp;
    node.report = Report.OBSERVE;
  }

  private static void observe(Turn turn, Node node) {
    boolean both = node.isMirroring() || turn.has(Mutation.REPORT_ALWAYS_NAMES_BOTH);
    if (node.primary) {
      node.report = both ? Report.SWAP_BOTH : Report.SWAP_ALONE;
    } else {
      node.endReport();
    }
  }

  private static void send(Turn turn, World world, Node node) {
    Entry report = WitnessSteps.reportOf(node);
    node.endReport();
    WitnessSteps.change(turn, world, report);
  }

  private static void swap(Turn turn) {
    Entry report = WitnessSteps.reportOf(turn.me());
    turn.answer(
        report.holders() == Entry.BOTH ? "records both disks" : "records its own disk",
        (world, node, _) -> send(turn, world, node));
    turn.silence(
        "gets no answer to its report",
        (world, node, _) -> {
          node.endReport();
          world.lateRequest = report;
        });
  }
}
