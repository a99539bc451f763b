package futago.spec;

import java.util.Optional;

/// Where backups go, when, and for how long.
///
/// @param to the repository, as it was written
/// @param keepDays how far back one can go at least
/// @param at the time of the daily backup by the nodes' clocks, `HH:MM`
/// @param identity for SFTP and a host: the private key with which the nodes log in, a file of this
///   computer
/// @param region for S3, where the service wants to hear one
public record BackupSpec(
    String to, int keepDays, String at, Optional<String> identity, Optional<String> region) {
  /// The repository in its parts.
  public BackupPlace place() {
    return BackupPlace.parse(to).orElseThrow();
  }
}
