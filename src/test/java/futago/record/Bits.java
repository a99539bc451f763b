package futago.record;

/// Packs small values into one number, so that millions of states fit in memory.
final class Bits {
  private long value;
  private int used;

  Bits add(int field, int width) {
    used += width;
    if (field >>> width != 0 || used > Long.SIZE) {
      throw new IllegalArgumentException(field + " does not fit in bits up to " + used);
    }
    value = value << width | field;
    return this;
  }

  @SuppressWarnings("EnumOrdinal") // The number never leaves one search.
  Bits add(Enum<?> field, int width) {
    return add(field.ordinal(), width);
  }

  Bits add(boolean field) {
    return add(field ? 1 : 0, 1);
  }

  Bits addStamp(int stamp) {
    return add(stamp - Stamps.NONE, 6);
  }

  long value() {
    return value;
  }
}
