package futago.cluster.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import futago.platform.program.StorageProgram;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The replicated file system, as seen by the node that has mounted it.
///
/// @param sizeBytes its size
/// @param availableBytes how much postgres can still write
/// @param growingToBytes the size of the device, while a new file system is still being extended
/// @param reserve the state of the reserve space; empty on a node without `futago-storage`
/// @param verification the last complete comparison of the two disks
/// @param walSinceCheckpointBytes WAL since the last checkpoint's redo point; empty if PostgreSQL
///   did not answer in time
/// @param keptVersion the version of the data that an upgrade or its rollback has kept
/// @param interruptions the upgrades and imports that have not reached their end
public record DataDisk(
    long sizeBytes,
    long availableBytes,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> growingToBytes,
    Optional<Reserve> reserve,
    Optional<Verification> verification,
    Optional<Long> walSinceCheckpointBytes,
    Optional<String> keptVersion,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Interruption> interruptions) {
  public DataDisk {
    interruptions = List.copyOf(interruptions);
  }

  /// An operation whose job has died.
  ///
  /// @param subject the version of PostgreSQL that it leads to, or the source of an import
  public record Interruption(Kind kind, String subject) {
    /// The operation, and how far it has come.
    public enum Kind {
      UPGRADE,
      ROLLBACK,
      /// An upgrade or a rollback whose version is in service.
      SWITCHED,
      IMPORT,
      /// An import whose source refuses its clients.
      SOURCE_CLOSED
    }
  }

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
