package futago.remote.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import futago.text.Message;
import java.security.PublicKey;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.common.SSHRuntimeException;

/// A host key signed by a certificate authority (OpenSSH's PROTOCOL.certkeys).
///
/// @param key the host key without the certificate
/// @param authority the CA key that signed it
record HostCertificate(Certificate<?> certificate, SshPublicKey key, SshPublicKey authority) {
  private static final long HOST_CERTIFICATE_TYPE = 2;

  /// Signature algorithms that use SHA-1, which OpenSSH no longer accepts from a CA.
  private static final List<String> WEAK = List.of("ssh-rsa", "ssh-dss");

  /// Returns the certificate, or empty if the offered key is a plain key.
  static Optional<HostCertificate> of(PublicKey offered) {
    if (!(offered instanceof Certificate<?> certificate)) {
      return Optional.empty();
    }
    byte[] authority = certificate.getSignatureKey();
    return readType(authority)
        .map(type ->
            new HostCertificate(
                certificate,
                SshPublicKey.of(certificate.getKey()),
                SshPublicKey.of(type, authority)));
  }

  /// Returns why the certificate is not valid for a host, or empty if it is valid.
  ///
  /// @param host the host's name as used in `known_hosts`
  Optional<Message> validate(String host, Instant now) {
    String name = host.toLowerCase(Locale.ROOT);
    List<String> names = certificate.getValidPrincipals();
    if (!names.isEmpty()
        && names.stream().noneMatch(pattern -> HostPatterns.matchHost(List.of(pattern), name))) {
      return Optional.of(Message.of("remote.certificate.name", String.join(", ", names)));
    }
    Instant from = certificate.getValidAfter().toInstant();
    Instant to = certificate.getValidBefore().toInstant();
    if (now.isBefore(from) || !now.isBefore(to)) {
      return Optional.of(Message.of("remote.certificate.time", from.toString(), to.toString()));
    }
    boolean good =
        certificate.getType() == HOST_CERTIFICATE_TYPE
            && certificate.getCritOptions().isEmpty()
            && readType(certificate.getSignature()).filter(WEAK::contains).isEmpty()
            && isSigned();
    return good ? Optional.empty() : Optional.of(Message.of("remote.certificate.signature"));
  }

  private boolean isSigned() {
    try {
      byte[] signed = new Buffer.PlainBuffer().putPublicKey(certificate).getCompactData();
      List<String> names = certificate.getValidPrincipals();
      String any = names.isEmpty() ? "" : names.getFirst();
      return KeyType.CertUtils.verifyHostCertificate(signed, certificate, any) == null;
    } catch (Buffer.BufferException | SSHRuntimeException damaged) {
      return false;
    }
  }

  private static Optional<String> readType(byte[] blob) {
    try {
      return Optional.of(new Buffer.PlainBuffer(blob).readString());
    } catch (Buffer.BufferException damaged) {
      return Optional.empty();
    }
  }
}
