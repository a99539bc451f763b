package futago.record;

/// One node's variables of `promise.sh`, and the peer's last message. Tokens are small numbers.
final class Agreement {
  static final int NO_TOKEN = 0;
  private static final int UNUSED_TOKEN = 7;

  /// `WITHDRAW` also stands for `none`, which the peer treats alike.
  enum Intent {
    WITHDRAW,
    /// The standby has seen that DRBD is connected, and is about to store its promise.
    STORING,
    /// The promise is stored, and the standby is about to read DRBD's state again.
    STORED,
    KEEP
  }

  /// These two are on the system disk.
  boolean promised;

  int promise;

  int token;
  Intent intent = Intent.WITHDRAW;
  boolean leave;
  int peerToken;
  boolean peerKeeps;
  int peerPromise;

  Agreement copy() {
    Agreement copy = afterBoot();
    copy.token = token;
    copy.intent = intent;
    copy.leave = leave;
    copy.peerToken = peerToken;
    copy.peerKeeps = peerKeeps;
    copy.peerPromise = peerPromise;
    return copy;
  }

  Agreement afterBoot() {
    var copy = new Agreement();
    copy.promised = promised;
    copy.promise = promise;
    return copy;
  }

  void changeToken() {
    token = UNUSED_TOKEN;
  }

  boolean hasPeersPromise() {
    return peerKeeps && peerPromise == token;
  }

  boolean hasReceived(Agreement peer) {
    return peerToken == peer.token
        && peerKeeps == (peer.intent == Intent.KEEP)
        && peerPromise == peer.promise;
  }

  void receiveFrom(Agreement peer) {
    peerToken = peer.token;
    peerKeeps = peer.intent == Intent.KEEP;
    peerPromise = peer.promise;
  }

  /// Numbers this node's tokens by their first use, because they are only compared for equality.
  void renumberTokens(Agreement peer) {
    if (!leave && peerPromise == NO_TOKEN && !peer.promised && peer.intent == Intent.WITHDRAW) {
      // Nothing refers to an earlier token, so the steps that publish a new one can be skipped.
      token = peer.peerToken = UNUSED_TOKEN;
    }
    int[] numbers = new int[UNUSED_TOKEN + 1];
    token = renumber(token, numbers, 1);
    peer.peerToken = renumber(peer.peerToken, numbers, 2);
    peer.promise = renumber(peer.promise, numbers, 3);
    // The peer's old promise matters only if it repeats the present token.
    peerPromise = numbers[peerPromise] == 1 ? 1 : NO_TOKEN;
    peerKeeps &= peerPromise != NO_TOKEN;
  }

  private static int renumber(int token, int[] numbers, int next) {
    if (token != NO_TOKEN && numbers[token] == 0) {
      numbers[token] = next;
    }
    return numbers[token];
  }

  Bits addTo(Bits bits) {
    bits.add(promised).add(promise, 2).add(token, 1).add(intent, 2).add(leave);
    return bits.add(peerToken, 2).add(peerKeeps).add(peerPromise, 1);
  }
}
