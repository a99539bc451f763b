package futago.stage;

import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.Optional;

/// How a build treats the first copy of the disk. It waits for a small disk, as on the slides. A
/// large one is copied in the background, while clients use the database.
public record InitialSync(ClusterSpec spec, long diskBytes) {
  /// This takes about three minutes over a gigabit link.
  private static final long LARGEST_AWAITED_BYTES = 16L << 30;

  /// The 2014 stack always follows the slides, and a node replacement ends only with redundancy.
  public static Optional<InitialSync> inBackground(PlanInput input) {
    return input
        .hosts()
        .diskBytes()
        .filter(_ -> input.platform().name().hasCorosync() && !input.replacesNode())
        .map(bytes -> new InitialSync(input.spec(), bytes))
        .filter(InitialSync::isLong);
  }

  public boolean isLong() {
    return diskBytes > LARGEST_AWAITED_BYTES;
  }

  /// Says how long the cluster will lack redundancy.
  public Message notice() {
    long rate = spec.drbd().resyncBytesPerSecond();
    long minutes = Math.ceilDiv(diskBytes / rate, 60);
    Message time =
        minutes < 120
            ? Message.of("slide.minutes", minutes)
            : Message.of("slide.hours", Math.ceilDiv(minutes, 60));
    return Message.of(
        "stage.initial-sync", diskBytes >> 30, time, spec.drbd().resyncRate().orElse("40M"));
  }
}
