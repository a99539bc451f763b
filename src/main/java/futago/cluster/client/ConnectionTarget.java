package futago.cluster.client;

import futago.spec.AccessSpec;
import futago.spec.ClusterSpec;
import java.util.Optional;

/// What a connection string leads to.
///
/// @param certificate the client's file with the certificate to trust; empty connects without
///   requiring TLS
public record ConnectionTarget(
    String host, int port, String database, Optional<String> login, Optional<String> certificate) {

  /// Returns the application's database and role in `cluster.json`.
  public static ConnectionTarget of(ClusterSpec spec) {
    AccessSpec access = spec.postgresql().access();
    return new ConnectionTarget(
        spec.virtualIp().address(),
        spec.postgresql().port(),
        access.usedDatabase(),
        access.owner(),
        Optional.of(certificateName(spec)).filter(_ -> access.requiresTls()));
  }

  /// Returns the name to suggest for the saved certificate.
  public static String certificateName(ClusterSpec spec) {
    return spec.name() + ".crt";
  }

  public ConnectionTarget as(String otherLogin, String otherDatabase) {
    return new ConnectionTarget(host, port, otherDatabase, Optional.of(otherLogin), certificate);
  }

  public ConnectionTarget verifying(String otherHost, String file) {
    return new ConnectionTarget(otherHost, port, database, login, Optional.of(file));
  }
}
