package futago.record;

import futago.record.Disk.Mark;
import futago.record.Entry.Standing;
import futago.record.Node.Handler;

/// `fence_peer` of `gates.sh`, and what DRBD does with its exit status.
final class HandlerSteps {
  private HandlerSteps() {}

  static void addTo(Turn turn) {
    switch (turn.me().handler) {
      case NONE -> {}
      case READ -> read(turn);
      case SWAP -> swap(turn);
      case ALLOW -> allow(turn);
    }
    if (turn.me().hasStalledHandler) {
      continueStalledHandler(turn);
    }
  }

  /// The start of `decide_takeover`. Reading the promise is a step of its own.
  static void beginTakeover(Turn turn) {
    if (turn.me().agreement.promised && !turn.has(Mutation.TAKEOVER_DESPITE_PROMISE)) {
      turn.local("has promised, and refuses to take over", (_, node, _) -> outdate(node));
    } else {
      turn.local("begins to take over", (_, node, _) -> node.handler = Handler.READ);
    }
  }

  private static boolean mayClaim(Turn turn) {
    return switch (turn.now().standingOf(turn.me())) {
      case HOLDER -> true;
      case BEHIND -> turn.has(Mutation.CLAIM_IGNORES_HOLDERS);
      case OLDER -> turn.has(Mutation.CLAIM_IGNORES_STAMP) && turn.now().record.names(turn.me());
      case BLANK -> turn.has(Mutation.CLAIM_FROM_BLANK_RECORD);
    };
  }

  private static void read(Turn turn) {
    Node me = turn.me();
    Standing standing = turn.now().standingOf(me);
    boolean hasLeave = me.primary && me.agreement.leave;
    if (mayClaim(turn)) {
      turn.answer("reads that it may claim", (_, node, _) -> node.handler = Handler.SWAP);
    } else if (hasLeave && standing != Standing.OLDER) {
      turn.answer("cannot claim, but has leave", (_, node, _) -> node.handler = Handler.ALLOW);
    } else if (standing == Standing.BLANK) {
      if (!me.primary) {
        turn.answer("finds the record blank", (_, node, _) -> node.handler = Handler.NONE);
      }
    } else if (me.primary) {
      turn.answer("may not claim, and reboots", (world, node, _) -> world.reboot(node));
    } else {
      turn.answer("may not claim, and marks its disk", (_, node, _) -> outdate(node));
    }

    if (hasLeave) {
      turn.silence("gets no answer, but has leave", (_, node, _) -> node.handler = Handler.ALLOW);
    } else if (me.primary) {
      turn.silence("lacks quorum, and reboots", (world, node, _) -> world.reboot(node));
    } else {
      turn.silence("gives up its takeover", (_, node, _) -> node.handler = Handler.NONE);
    }
  }

  private static void swap(Turn turn) {
    turn.answer(
        "is granted its claim",
        (world, node, _) -> {
          WitnessSteps.change(turn, world, WitnessSteps.claimOf(world, node));
          node.handler = Handler.ALLOW;
        });
    turn.silence(
        "gets no answer to its claim",
        (world, node, _) -> {
          world.lateRequest = WitnessSteps.claimOf(world, node);
          node.handler = Handler.READ;
        });
  }

  private static void allow(Turn turn) {
    if (!turn.me().connected) {
      turn.local(
          "lets DRBD write alone",
          (_, node, _) -> {
            node.handler = Handler.NONE;
            node.granted |= !node.primary;
            node.promoteAlone();
          });
    }
  }

  /// DRBD ignores its exit status, but its claim still reaches the witness.
  private static void continueStalledHandler(Turn turn) {
    if (mayClaim(turn)
        || (turn.has(Mutation.STALLED_HANDLER_CLAIMS_FROM_BEHIND)
            && turn.now().standingOf(turn.me()) == Standing.BEHIND)) {
      turn.chance(
          "sends the claim of its stalled handler",
          (world, node, _) -> {
            node.hasStalledHandler = false;
            world.lateRequest = WitnessSteps.claimOf(world, node);
          });
    }
  }

  private static void outdate(Node node) {
    node.handler = Handler.NONE;
    node.disk.mark = Mark.OUTDATED;
  }
}
