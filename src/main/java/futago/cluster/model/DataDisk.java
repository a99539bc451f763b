package futago.cluster.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import futago.platform.program.StorageProgram;
import java.time.Instant;
import java.util.Optional;

/// The replicated file system, as seen by the node that has mounted it.
///
/// @param sizeBytes its size
/// @param availableBytes how much postgres can still write
/// @param reserve the state of the reserve space; empty on a node without `futago-storage`
/// @param verification the last complete comparison of the two disks
/// @param walSinceCheckpointBytes WAL since the last checkpoint's redo point; empty if PostgreSQL
///   did not answer in time
/// @param keptVersion the version of the data that an upgrade or its rollback has kept
public record DataDisk(
    long sizeBytes,
    long availableBytes,
    Optional<Reserve> reserve,
    Optional<Verification> verification,
    Optional<Long> walSinceCheckpointBytes,
    Optional<String> keptVersion) {
  /// The disk space that is reserved for recovering from a full disk.
  public enum Reserve {
    HELD,
    /// Given to PostgreSQL, and not yet restored.
    RELEASED,
    /// Not created yet.
    ABSENT
  }

  /// The result of a comparison of the two disks.
  ///
  /// @param finished when the comparison finished
  /// @param differingKib how much differed
  public record Verification(Instant finished, long differingKib) {}

  /// Whether PostgreSQL is out of space, or about to be.
  @JsonProperty
  public boolean isFull() {
    return availableBytes < StorageProgram.FULL_BYTES;
  }
}
