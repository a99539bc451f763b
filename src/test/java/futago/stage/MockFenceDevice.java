package futago.stage;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import futago.command.LocalShell;
import futago.command.Run;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// Answers the status queries of Proxmox, vCenter and Redfish on 127.0.0.1, for one running
/// machine. Its certificate comes from a private CA and contains only that address. The Proxmox
/// login of the user `slow` takes longer than the agent waits by default, and that of `hung` gets
/// no answer.
final class MockFenceDevice implements AutoCloseable {
  static final String PASSWORD = "canary-right";

  private static final Duration SLOW_LOGIN = Duration.ofSeconds(6);

  private static final String CERTIFICATES =
      """
      set -e
      cd "$1"
      mkdir trusted
      request() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 "$@"; }
      request -subj /CN=ca -keyout ca.key -out trusted/ca-certificates.crt
      request -subj /CN=device -keyout device.key -out device.crt -CA trusted/ca-certificates.crt -CAkey ca.key \\
        -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=CA:FALSE
      openssl pkcs12 -export -inkey device.key -in device.crt -out device.p12 -passout pass:store
      """;

  private static final Map<String, String> ANSWERS =
      Map.of(
          "/api2/json/access/ticket", "{'data': {'ticket': 'session', 'CSRFPreventionToken': 't'}}",
          "/api2/json/nodes", "{'data': [{'node': 'pve'}]}",
          "/api2/json/nodes/pve/qemu/101/status/current", "{'data': {'status': 'running'}}",
          "/rest/com/vmware/cis/session", "{'value': 'session'}",
          "/rest/vcenter/vm", "{'value': [{'vm': 'vm-1', 'power_state': 'POWERED_ON'}]}",
          "/redfish/v1", "{'Systems': {'@odata.id': '/systems'}}",
          "/systems", "{'Members': [{'@odata.id': '/systems/1'}]}",
          "/systems/1", "{'PowerState': 'On'}");

  private final Path directory;
  private final HttpsServer server;

  MockFenceDevice(Path directory) throws IOException, GeneralSecurityException {
    this.directory = directory;
    LocalShell.Result made =
        new LocalShell("sh", directory).run(Run.script(CERTIFICATES, directory.toString()));
    if (made.status() != 0) {
      throw new IOException(made.error());
    }
    char[] password = "store".toCharArray();
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(directory.resolve("device.p12").toFile(), password), password);
    var tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext("/", MockFenceDevice::answer);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  /// Returns a replacement for `/etc/ssl/certs` that trusts the device's CA.
  Path trustStore() {
    return directory.resolve("trusted");
  }

  private static void answer(HttpExchange exchange) throws IOException {
    String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    if (form.contains("username=hung")) {
      return;
    }
    try (exchange) {
      if (form.contains("username=slow")) {
        Thread.sleep(SLOW_LOGIN);
      }
      String path = exchange.getRequestURI().getPath();
      // The root of Redfish needs no login.
      boolean allowed = path.equals("/redfish/v1") || isLoggedIn(exchange, form);
      String answer = allowed ? ANSWERS.get(path) : null;
      byte[] body =
          (answer == null ? "{'data': null}" : answer)
              .replace('\'', '"')
              .getBytes(StandardCharsets.UTF_8);
      int refusal = allowed ? 404 : 401;
      exchange.sendResponseHeaders(answer == null ? refusal : 200, body.length);
      exchange.getResponseBody().write(body);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean isLoggedIn(HttpExchange exchange, String form) {
    String basic =
        Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
    return form.contains("password=" + PASSWORD)
        || exchange.getRequestHeaders().values().stream()
            .anyMatch(values ->
                values.contains("Basic " + basic)
                    || values.getFirst().startsWith("PVEAuthCookie=session"));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
