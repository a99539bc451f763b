package futago.record;

import java.util.function.IntUnaryOperator;

/// The contents of the record, without the epoch. `holders` has one bit for each node.
record Entry(int holders, int stamp) {
  static final int BOTH = 0b11;
  static final Entry BLANK = new Entry(0, Stamps.NONE);

  /// The results of `judge_copy` when the witness has answered.
  enum Standing {
    BLANK,
    OLDER,
    BEHIND,
    HOLDER
  }

  boolean isBlank() {
    return holders == 0;
  }

  boolean names(Node node) {
    return (holders & node.bit()) != 0;
  }

  Standing judge(Node node) {
    if (isBlank()) {
      return Standing.BLANK;
    }
    if (node.disk.stamp < stamp) {
      return Standing.OLDER;
    }
    return names(node) ? Standing.HOLDER : Standing.BEHIND;
  }

  Entry withStamp(IntUnaryOperator change) {
    int changed = change.applyAsInt(stamp);
    return changed == stamp ? this : new Entry(holders, changed);
  }

  Bits addTo(Bits bits, Node first, Node second) {
    return bits.add(names(first)).add(names(second)).addStamp(stamp);
  }
}
