package futago.command;

import java.time.Duration;

/// Reboots a node and waits until it accepts commands with a new boot ID. A reboot clears the
/// node's lock, so the run takes the lock again before it continues.
///
/// @param timeout how long the node may take to shut down and start again
public record Reboot(Duration timeout) implements Action {
  /// Prints an ID that changes with every boot.
  public static final Run BOOT_ID =
      Run.asRoot("cat", "/proc/sys/kernel/random/boot_id").within(Duration.ofSeconds(15));

  /// Returns the command that starts the reboot.
  public Run command() {
    return Run.asRoot("systemctl", "reboot").within(Duration.ofSeconds(30));
  }
}
