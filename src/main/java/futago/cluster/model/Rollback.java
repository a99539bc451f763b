package futago.cluster.model;

import java.time.Instant;
import java.util.Optional;

/// A node's data disk went back in time, and its copy was discarded automatically.
///
/// @param detected when the nodes noticed it
/// @param dataTime the time that the disk went back to, if known
/// @param resynchronized whether the node has seen both disks UpToDate since then
public record Rollback(
    String node, Instant detected, Optional<Instant> dataTime, boolean resynchronized) {}
