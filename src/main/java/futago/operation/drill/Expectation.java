package futago.operation.drill;

import futago.text.Message;
import java.time.Duration;

/// The expected outcome of a drill. In addition, no drill may lose an acknowledged row.
///
/// @param place where the database should run afterward
/// @param service the expected impact on clients
/// @param outages the maximum number of outages that a client should see
/// @param restores a description of what restores redundancy
public record Expectation(Place place, Service service, int outages, Message restores) {
  /// Where the database runs after the fault.
  public enum Place {
    /// On the same node as before.
    STAYS("drill.place.stays"),
    /// On the other node.
    MOVES("drill.place.moves"),
    /// On either node.
    EITHER("drill.place.either");

    private final String key;

    Place(String key) {
      this.key = key;
    }

    /// The description for the user.
    public Message description() {
      return Message.of(key);
    }
  }

  /// The impact on clients.
  public enum Service {
    /// No impact except an occasional slow write.
    GOES_ON("drill.service.goes-on", Duration.ofSeconds(5)),
    /// Writes stall until DRBD declares the peer dead (it pings every 10 s) and Pacemaker has
    /// banned the peer from promotion. This takes a few seconds, and much longer on an emulated
    /// node.
    HESITATES("drill.service.hesitates", Duration.ofSeconds(60)),
    /// Writes stall until the peer is confirmed to be off.
    HELD_UP("drill.service.held-up", Duration.ofMinutes(2)),
    /// Connections break, and the database is unavailable for a while.
    BREAKS("drill.service.breaks", Duration.ofMinutes(10)),
    /// The database is unavailable until the node with the latest data is back. Someone might have
    /// to power that node on by hand.
    WAITS("drill.service.waits", Duration.ofHours(1));

    private final String key;
    private final Duration longest;

    Service(String key, Duration longest) {
      this.key = key;
      this.longest = longest;
    }

    /// The description for the user.
    public Message description() {
      return Message.of(key, longest.toSeconds());
    }

    /// The longest outage that still meets the expectation.
    public Duration longest() {
      return longest;
    }
  }
}
