package futago.remote.ssh;

import futago.log.DebugLog;
import futago.remote.ssh.KnownHosts.Marker;
import futago.text.Message;
import java.security.PublicKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;

/// Verifies a host key against `known_hosts` during the key exchange.
///
/// It never prompts, because the key exchange would time out while the user decides. It stores the
/// verdict instead; the caller prompts afterward and reconnects.
final class HostKeyCheck implements HostKeyVerifier {
  private final String host;
  private final List<KnownHosts.Entry> recorded;
  private volatile Optional<HostKeyVerdict> verdict = Optional.empty();
  private volatile Optional<Message> certificateProblem = Optional.empty();

  /// @param host the host's name as used in `known_hosts`
  HostKeyCheck(String host, List<KnownHosts.Entry> recorded) {
    this.host = host;
    this.recorded = List.copyOf(recorded);
  }

  @Override
  public boolean verify(String hostname, int port, PublicKey key) {
    Optional<HostCertificate> certificate = HostCertificate.of(key);
    certificateProblem = certificate.flatMap(shown -> shown.validate(host, Instant.now()));
    HostKeyVerdict judged =
        certificate
            .map(shown -> HostKeyVerdict.of(recorded, shown, certificateProblem.isEmpty()))
            .orElseGet(() -> HostKeyVerdict.of(recorded, SshPublicKey.of(key)));
    verdict = Optional.of(judged);
    SshPublicKey offered =
        certificate.map(HostCertificate::key).orElseGet(() -> SshPublicKey.of(key));
    DebugLog.note(
        "Host key of %s: %s (%s)"
            .formatted(
                KnownHosts.nameOf(host, port),
                offered.describe(),
                judged.getClass().getSimpleName()));
    return judged instanceof HostKeyVerdict.Known;
  }

  /// Prefers the algorithms of the recorded keys. Otherwise a host that also has a key of another
  /// type would appear to have changed its key.
  @Override
  public List<String> findExistingAlgorithms(String hostname, int port) {
    return recorded.stream()
        .filter(record -> record.marker() != Marker.REVOKED)
        .flatMap(record ->
            record.marker() == Marker.AUTHORITY
                ? HostKeyAlgorithms.CERTIFIED.stream()
                : record.key().algorithms().stream())
        .distinct()
        .toList();
  }

  /// The verdict, or empty if the key exchange failed before the host key was checked.
  Optional<HostKeyVerdict> verdict() {
    return verdict;
  }

  /// Why the host certificate was rejected. Empty unless `known_hosts` lists a CA for this host.
  Optional<Message> certificateProblem() {
    boolean expected = recorded.stream().anyMatch(record -> record.marker() == Marker.AUTHORITY);
    return certificateProblem.filter(_ -> expected);
  }
}
