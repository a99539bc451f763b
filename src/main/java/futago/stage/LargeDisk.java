package futago.stage;

import futago.text.Message;
import java.util.Optional;

/// A disk that a build does not copy to the standby, because that would take too long. DRBD takes
/// the two disks for equal, and the file system covers only what has been zeroed on both. It starts
/// small, and `storage/extend.sh` extends it while clients use the database.
public record LargeDisk(long bytes) {
  /// The first size of the file system.
  public static final int FIRST_GIB = 2;

  /// A copy of this size takes about three minutes over a gigabit link.
  private static final long LARGEST_COPIED_BYTES = 16L << 30;

  /// The 2014 stack always follows the slides, and a replaced node needs its peer's data.
  public static Optional<LargeDisk> of(PlanInput input) {
    return input
        .hosts()
        .diskBytes()
        .filter(_ -> input.platform().name().hasCorosync() && !input.replacesNode())
        .flatMap(LargeDisk::ofSize);
  }

  /// Empty for a disk that is copied.
  public static Optional<LargeDisk> ofSize(long bytes) {
    return Optional.of(new LargeDisk(bytes)).filter(_ -> bytes > LARGEST_COPIED_BYTES);
  }

  /// Says that the space becomes available gradually.
  public Message notice() {
    return Message.of("stage.large-disk", FIRST_GIB, bytes >> 30);
  }
}
