package futago.cluster.model;

import java.time.Instant;
import java.util.List;

/// `futago-guard` thawed file systems that had been frozen for too long.
///
/// @param fileSystems their mount points
public record Thaw(String node, Instant time, List<String> fileSystems) {
  public Thaw {
    fileSystems = List.copyOf(fileSystems);
  }
}
