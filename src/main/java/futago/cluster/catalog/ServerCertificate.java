package futago.cluster.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import futago.cluster.sql.QueryException;
import futago.cluster.sql.Rows;
import futago.remote.RemoteException;
import futago.text.Message;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The certificate that PostgreSQL presents to clients, without its key.
///
/// @param pem the certificate and any chain after it
public record ServerCertificate(String pem, X509Certificate certificate) {
  /// The tags of alternative names in RFC 5280.
  private static final int DNS_NAME = 2;

  private static final int IP_ADDRESS = 7;

  /// Returns empty if TLS is off.
  public static Optional<ServerCertificate> read(ActiveServer server)
      throws QueryException, RemoteException, InterruptedException {
    List<String> chain =
        Rows.query(server, ActiveServer.MAINTENANCE, "databases/certificate", Map.of())
            .texts("certificate", "text");
    if (chain.isEmpty()) {
      return Optional.empty();
    }
    String pem = String.join("\n", chain) + "\n";
    try {
      var first =
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(new ByteArrayInputStream(pem.getBytes(UTF_8)));
      return Optional.of(new ServerCertificate(pem, first));
    } catch (CertificateException e) {
      throw new QueryException("the server's certificate is not valid: " + e.getMessage());
    }
  }

  /// Returns the name under which clients can verify the server. That is the virtual IP, unless the
  /// user's own certificate has only host names.
  public String host(String virtualIp) {
    return names(IP_ADDRESS).findAny().isPresent()
        ? virtualIp
        : names(DNS_NAME).filter(name -> !name.startsWith("*")).findFirst().orElse(virtualIp);
  }

  /// Says which root certificate clients need, if this one is not its own root.
  public Optional<Message> authorityNotice() {
    return Optional.of(certificate.getIssuerX500Principal())
        .filter(issuer -> !issuer.equals(certificate.getSubjectX500Principal()))
        .map(issuer -> Message.of("databases.certificate.authority", issuer.getName()));
  }

  private Stream<String> names(int tag) {
    try {
      return Stream.ofNullable(certificate.getSubjectAlternativeNames())
          .flatMap(Collection::stream)
          .filter(entry -> entry.getFirst().equals(tag))
          .map(entry -> entry.get(1).toString());
    } catch (CertificateParsingException _) {
      return Stream.empty();
    }
  }
}
