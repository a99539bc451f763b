package futago.operation.build;

import futago.platform.Platform;
import futago.spec.BackupRepository;
import futago.spec.ClusterSpec;
import futago.spec.WitnessRepository;
import futago.text.Message;
import java.util.Optional;

/// Says how to edit the recommended setup for a release whose own pgBackRest has no SFTP, such as
/// Debian 12.
public final class OlderRelease {
  private OlderRelease() {}

  /// Returns the edits; empty if the spec suits the platform's own packages, or is already built.
  public static Optional<Message> edits(Site site) {
    return site.survey().hasDataDirectory()
        ? Optional.empty()
        : edits(site.survey().spec(), site.platform());
  }

  static Optional<Message> edits(ClusterSpec spec, Platform platform) {
    String own = platform.distributionPostgresql();
    if (platform.supportsSftpBackups(own) || !WitnessRepository.isUsedBy(spec)) {
      return Optional.empty();
    }
    BackupRepository repository = spec.backup().orElseThrow().repository();
    if (repository.kind() != BackupRepository.Kind.SFTP) {
      return Optional.empty();
    }
    String location =
        WitnessRepository.location(
            BackupRepository.Kind.HOST, repository.host(), Optional.of(repository.port()));
    String wanted = spec.postgresql().version();
    return Optional.of(
        wanted.equals(own)
            ? Message.of("template.no-sftp", location)
            : Message.of("template.older-release", wanted, own, location));
  }
}
