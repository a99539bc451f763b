package futago.stage.postgresql;

import futago.command.EditFile;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.List;
import java.util.Map;

/// Sets up TLS for client connections with a key and a self-signed certificate. Both are in the
/// replicated data directory, so they are the same on both nodes.
///
/// PostgreSQL does not start with a bad key, so TLS is enabled only after both files exist and
/// match. A server that already uses TLS keeps its files.
///
/// @param spec the cluster
/// @param data the data directory
record Encryption(ClusterSpec spec, String data) {
  /// The certificate is valid for 100 years, because a renewal would probably be forgotten.
  private static final String DAYS = "36500";

  /// Prints `on` if `postgresql.conf` enables TLS, with any files. Prints `off` or
  /// `off-with-certificate` if the user has disabled TLS or removed the line, and `unset`
  /// otherwise.
  Probe state() {
    return Probe.text(
        "postgresql-encryption",
        "on|off|off-with-certificate|unset",
        Template.render("scripts/tls-state.sh", Map.of("data", Shell.quote(data))));
  }

  /// Returns whether nothing needs to be done. The user's `ssl = off` stays unless TLS is required.
  /// In that case, the settings step shows the change, and this step only supplies a certificate.
  boolean isSettled(String state) {
    return switch (state) {
      case "on", "off-with-certificate" -> true;
      case "off" -> !spec.postgresql().access().requiresTls();
      default -> false;
    };
  }

  /// The address is a DNS name too, because libpq before 15 ignores names of the type IP.
  private String names() {
    return "DNS:%s,IP:%2$s,DNS:%2$s".formatted(spec.name(), spec.virtualIp().address());
  }

  /// Replaces the certificate with one that has the current names.
  Run renewal() {
    return Run.script(
            """
            umask 077
            cd "$1" && cp -p server.crt server.crt.before-renewal || exit
            openssl req -new -x509 -key server.key -days %s -subj "/CN=$2" -addext "subjectAltName=$3" -out server.crt.new &&
              sync && mv server.crt.new server.crt
            """
                .formatted(DAYS),
            data,
            spec.name(),
            names())
        .as("postgres");
  }

  /// Creates the key and the certificate if they are missing. Each file is renamed into place only
  /// when it is complete.
  Run certificate() {
    String names = names();
    return Run.script(
            Template.render("scripts/tls-certificate.sh", Map.of("days", DAYS)),
            data,
            spec.name(),
            names)
        .as("postgres")
        .withBrief(
            Message.of("stage.brief.server-key"),
            "cd " + Shell.quote(data),
            "openssl ecparam -name prime256v1 -genkey -noout -out server.key",
            "openssl req -new -x509 -key server.key -days %s -subj /CN=%s -addext subjectAltName=%s -out server.crt"
                .formatted(DAYS, spec.name(), names));
  }

  /// Returns the TLS settings. The file names are PostgreSQL's defaults, and are set in case the
  /// user has changed them.
  static List<EditFile.Edit> settings() {
    return List.of(
        new EditFile.Setting("ssl", " = ", "on"),
        new EditFile.Setting("ssl_cert_file", " = ", "'server.crt'"),
        new EditFile.Setting("ssl_key_file", " = ", "'server.key'"));
  }
}
