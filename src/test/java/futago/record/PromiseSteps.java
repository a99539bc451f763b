package futago.record;

import static futago.record.Agreement.NO_TOKEN;

import futago.record.Agreement.Intent;

/// `promise.sh`. A node acts on the last message that has reached it, however old that is.
final class PromiseSteps {
  private PromiseSteps() {}

  static void addTo(Turn turn) {
    Agreement mine = turn.me().agreement;
    switch (mine.intent) {
      case STORING -> turn.local("stores its promise", (_, node, _) -> store(turn, node.agreement));
      case STORED -> turn.local("checks the connection", (_, node, _) -> confirm(turn, node));
      case WITHDRAW, KEEP -> {
        if (turn.other().up && !mine.hasReceived(turn.other().agreement)) {
          turn.local(
              "receives a message", (_, node, peer) -> node.agreement.receiveFrom(peer.agreement));
        }
        followPeersPromise(turn, mine);
        decideOwnPromise(turn, mine);
      }
    }
  }

  private static void followPeersPromise(Turn turn, Agreement mine) {
    boolean isPromised = mine.hasPeersPromise() || turn.has(Mutation.LEAVE_WITHOUT_PROMISE);
    if (isPromised != mine.leave) {
      turn.local(
          isPromised ? "takes leave" : "gives up its leave",
          (_, node, _) -> node.agreement.leave = isPromised);
    }
    if (!isPromised
        && (!mine.leave || turn.has(Mutation.TOKEN_CHANGES_WITH_LEAVE))
        && (mine.token == NO_TOKEN || mine.peerPromise == mine.token)
        && turn.me().isMirroring()) {
      turn.local("changes its token", (_, node, _) -> node.agreement.changeToken());
    }
  }

  private static void decideOwnPromise(Turn turn, Agreement mine) {
    Node me = turn.me();
    boolean hasToken = mine.peerToken != NO_TOKEN;
    boolean tokenIsNew = hasToken && mine.peerToken != mine.promise;
    boolean isDue = hasToken && (mine.intent != Intent.KEEP || tokenIsNew);
    if (!me.primary && me.connected && isDue && turn.now().promisesLeft > 0) {
      turn.silence(
          "decides to promise",
          (world, node, _) -> {
            world.promisesLeft--;
            node.agreement.intent = Intent.STORING;
          });
    }
    if (mine.intent == Intent.KEEP) {
      turn.answer("withdraws its promise", (_, node, _) -> node.agreement.intent = Intent.WITHDRAW);
    } else if (mine.promised
        && me.isMirroring()
        && (tokenIsNew || turn.has(Mutation.RELEASE_WITHOUT_NEW_TOKEN))) {
      turn.local(
          "deletes its promise",
          (_, node, _) -> {
            node.agreement.promised = false;
            node.agreement.promise = NO_TOKEN;
          });
    }
    if (me.diskless && me.mirrored && !mine.promised) {
      turn.local("promises for its failed disk", (_, node, _) -> node.agreement.promised = true);
    }
  }

  private static void store(Turn turn, Agreement agreement) {
    agreement.promised = !turn.has(Mutation.PROMISE_IS_NOT_STORED);
    agreement.promise = agreement.peerToken;
    agreement.intent = Intent.STORED;
  }

  private static void confirm(Turn turn, Node node) {
    boolean keeps = node.connected || turn.has(Mutation.PROMISE_WITHOUT_SECOND_LOOK);
    node.agreement.intent = keeps ? Intent.KEEP : Intent.WITHDRAW;
  }
}
