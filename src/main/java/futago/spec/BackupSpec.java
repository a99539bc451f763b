package futago.spec;

import java.util.Optional;

/// The backup repository, schedule and retention.
///
/// @param to the repository location, as the user wrote it
/// @param keepDays the minimum number of days for which point-in-time recovery is possible
/// @param at the time of the daily backup in the nodes' local time, `HH:MM`
/// @param identity for SFTP or a repository host: the private key that the nodes log in with, as a
///   file on the control machine
/// @param region the S3 region, if the service requires one
/// @param offsite where the witness keeps a second copy
public record BackupSpec(
    String to,
    int keepDays,
    String at,
    Optional<String> identity,
    Optional<String> region,
    Optional<OffsiteLocation> offsite) {
  static final int DEFAULT_DAYS = 30;
  static final String DEFAULT_TIME = "02:00";

  /// Returns the parsed repository location.
  public BackupRepository repository() {
    return BackupRepository.parse(to).orElseThrow();
  }
}
