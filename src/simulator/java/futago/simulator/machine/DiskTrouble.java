package futago.simulator.machine;

import java.nio.file.FileSystemException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/// Injected disk faults. Each applies below a directory, as if a faulty disk were mounted there.
public final class DiskTrouble {
  /// The reason why a disk rejects writes.
  public enum Kind {
    /// The disk is full. Files cannot be created or grow, but can be modified and deleted.
    FULL("No space left on device"),
    /// The disk rejects every change.
    READ_ONLY("Read-only file system");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  private final Map<String, Kind> below = new ConcurrentHashMap<>();

  private volatile BooleanSupplier isSuspended = () -> false;

  /// Makes commits wait while the condition holds.
  public void suspendWhile(BooleanSupplier condition) {
    isSuspended = condition;
  }

  public boolean isSuspended() {
    return isSuspended.getAsBoolean();
  }

  /// Injects a fault below a directory.
  public void begin(String directory, Kind kind) {
    below.put(directory, kind);
  }

  /// Clears all faults.
  public void end() {
    below.clear();
  }

  /// @param real the resolved path being changed
  /// @param needsSpace whether the change needs more disk space
  /// @throws FileSystemException if a fault blocks the change
  void refuse(String real, boolean needsSpace) throws FileSystemException {
    for (Map.Entry<String, Kind> each : below.entrySet()) {
      if (real.startsWith(each.getKey() + "/")
          && (needsSpace || each.getValue() == Kind.READ_ONLY)) {
        throw new FileSystemException(real, null, each.getValue().words);
      }
    }
  }
}
