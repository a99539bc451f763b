package futago.operation.importing;

import futago.command.Content;
import futago.command.Secret;
import futago.operation.importing.source.DumpFile;
import futago.operation.importing.source.ServerUri;
import futago.platform.Platform;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// How a node connects to the source.
///
/// @param label see [ImportSource#label]
/// @param environment libpq's variables, as `NAME=VALUE`
/// @param files the certificates and the key on this computer, by libpq parameter
/// @param isTunneled whether the connection goes through this computer
record SourceAccess(
    String label,
    List<String> environment,
    Optional<Secret> password,
    Map<String, Path> files,
    boolean isTunneled) {
  /// Returns the access to the scratch server that holds a dump file.
  static SourceAccess toScratchServer(DumpFile file) {
    return new SourceAccess(
        file.label(),
        List.of("PGHOST=" + ImportProgram.SCRATCH, "PGPORT=5432", "PGUSER=futago_loader"),
        Optional.empty(),
        Map.of(),
        false);
  }

  /// @param address libpq's variables for the host and the port
  static SourceAccess to(
      ServerUri uri, List<String> address, Platform platform, boolean isTunneled) {
    var parameters = new TreeMap<>(uri.parameters());
    if (parameters.containsKey("sslrootcert")) {
      // libpq knows the value "system" only since 16.
      parameters.put(
          "sslrootcert",
          platform.repositories().isEmpty()
              ? "/etc/ssl/certs/ca-certificates.crt"
              : "/etc/pki/tls/certs/ca-bundle.crt");
      parameters.putIfAbsent("sslmode", "verify-full");
    }
    var environment = new ArrayList<>(address);
    environment.add("PGUSER=" + uri.user());
    parameters.forEach((name, value) -> environment.add(variable(name) + "=" + value));
    return new SourceAccess(uri.label(), environment, uri.password(), uri.files(), isTunneled);
  }

  private static String variable(String parameter) {
    return "PG" + parameter.replace("_", "").toUpperCase(Locale.ROOT);
  }

  JobVariables variables() {
    var variables =
        new JobVariables().set("source_label", label).list("source_environment", environment);
    password.ifPresent(secret -> variables.secret("source_password", secret));
    return variables.secretList(
        "source_files",
        files.entrySet().stream()
            .map(file ->
                variable(file.getKey())
                    + "="
                    + Base64.getEncoder()
                        .encodeToString(new Content.LocalFile(file.getValue()).bytes()))
            .toList());
  }
}
