package futago.remote.ssh;

import futago.log.DebugLog;
import futago.remote.ssh.KnownHosts.Mark;
import futago.text.Message;
import java.security.PublicKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;

/// Holds a host's key against what is recorded for it during the key exchange. It never asks
/// anybody: a person thinks longer than a key exchange may last. It keeps the verdict instead, and
/// whoever connects asks afterwards and connects again.
final class HostKeyCheck implements HostKeyVerifier {
  private final String host;
  private final List<KnownHosts.Recorded> recorded;
  private volatile Optional<HostKeyVerdict> verdict = Optional.empty();
  private volatile Optional<Message> objection = Optional.empty();

  /// @param host as it is called in the records
  HostKeyCheck(String host, List<KnownHosts.Recorded> recorded) {
    this.host = host;
    this.recorded = List.copyOf(recorded);
  }

  @Override
  public boolean verify(String hostname, int port, PublicKey key) {
    Optional<HostCertificate> certificate = HostCertificate.of(key);
    objection = certificate.flatMap(shown -> shown.objection(host, Instant.now()));
    HostKeyVerdict judged =
        certificate
            .map(shown -> HostKeyVerdict.of(recorded, shown, objection.isEmpty()))
            .orElseGet(() -> HostKeyVerdict.of(recorded, PublishedKey.of(key)));
    verdict = Optional.of(judged);
    PublishedKey offered =
        certificate.map(HostCertificate::key).orElseGet(() -> PublishedKey.of(key));
    DebugLog.note(
        "Host key of %s: %s (%s)"
            .formatted(
                KnownHosts.nameOf(host, port), offered.shown(), judged.getClass().getSimpleName()));
    return judged instanceof HostKeyVerdict.Known;
  }

  /// The recorded types are asked for first: a host that also has a key of another type would seem
  /// changed otherwise.
  @Override
  public List<String> findExistingAlgorithms(String hostname, int port) {
    return recorded.stream()
        .filter(record -> record.mark() != Mark.REVOKED)
        .flatMap(
            record ->
                record.mark() == Mark.AUTHORITY
                    ? HostKeyAlgorithms.CERTIFIED.stream()
                    : record.key().algorithms().stream())
        .distinct()
        .toList();
  }

  /// What was found, if the key exchange came as far as the host's key.
  Optional<HostKeyVerdict> verdict() {
    return verdict;
  }

  /// Why the host's certificate did not count, if an authority is recorded that might have made it.
  Optional<Message> objection() {
    boolean expected = recorded.stream().anyMatch(record -> record.mark() == Mark.AUTHORITY);
    return objection.filter(_ -> expected);
  }
}
