package futago.record;

/// Renumbers the stamps of a state so that only their order is left, and which forced claim they
/// follow. The new numbers are even, so a stamp that is raised by one stays below the next.
final class Stamps {
  static final int NONE = -1;
  private static final int FORCED_STEP = 20;

  private long used;

  static int afterForcedClaim(int stamp) {
    return (stamp / FORCED_STEP + 1) * FORCED_STEP;
  }

  int note(int stamp) {
    if (stamp != NONE) {
      used |= 1L << stamp;
    }
    return stamp;
  }

  int renumber(int stamp) {
    if (stamp == NONE) {
      return NONE;
    }
    int first = stamp - stamp % FORCED_STEP;
    return first + 2 * Long.bitCount((used & ((1L << stamp) - 1)) >>> first);
  }
}
