package futago.simulator.host.system;

import futago.simulator.host.Request;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/// Simulates openssl(1) for a key and its self-signed certificate. A matching pair shares one line,
/// which stands for the public key.
final class Openssl {
  private Openssl() {}

  static int run(Request request) throws IOException {
    List<String> words = request.words();
    return switch (words.getFirst()) {
      case "ecparam" -> write(request, "key", "public " + UUID.randomUUID());
      case "req" ->
          write(request, "certificate", publicKey(request, "-key") + "\n" + names(request));
      case "pkey", "x509" ->
          request.say(
              "%s", words.contains("-subject") ? shownNames(request) : publicKey(request, "-in"));
      default -> request.refuse();
    };
  }

  /// The certificate's names and expiry date, as `openssl x509` prints them.
  private static String names(Request request) {
    return """
    subject=%1$s
    issuer=%1$s
    notAfter=Jan  1 00:00:00 2126 GMT
    X509v3 Subject Alternative Name:
    %2$s\
    """
        .formatted(
            after(request, "-subj").substring(1),
            after(request, "-addext")
                .replace("subjectAltName=", "")
                .replace(",", ", ")
                .replace(" IP:", " IP Address:"));
  }

  private static String shownNames(Request request) {
    String path = request.call().path(after(request, "-in"));
    return request.files().text(path).orElse("").lines().skip(2).collect(Collectors.joining("\n"));
  }

  private static int write(Request request, String what, String publicKey) throws IOException {
    String text = "the simulated " + what + "\n" + publicKey + "\n";
    request.write(after(request, "-out"), text.getBytes(StandardCharsets.UTF_8));
    return 0;
  }

  private static String publicKey(Request request, String option) {
    String path = request.call().path(after(request, option));
    return request.files().text(path).orElse("").lines().skip(1).findFirst().orElse("");
  }

  private static String after(Request request, String option) {
    return request.word(request.words().indexOf(option) + 1);
  }
}
