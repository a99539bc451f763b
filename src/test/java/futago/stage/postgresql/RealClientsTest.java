package futago.stage.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.client.ClientDriver;
import futago.cluster.client.ConnectionTarget;
import futago.command.Shell;
import futago.endtoend.OldPostgresql;
import futago.engine.RunOutcome;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The published connection strings and the certificate, with the real psqlODBC and libpq.
@Tag("backups")
class RealClientsTest {
  private static final String TLS = "\"database\": \"app\", \"tls\": \"required\"";
  private static final String VERIFIED = " sslmode=verify-full sslrootcert=server.crt";

  private DatabaseNode node;

  @BeforeEach
  void start() throws Exception {
    node = new DatabaseNode();
    node.sql("CREATE DATABASE app OWNER app");
  }

  @AfterEach
  void stop() throws Exception {
    node.close();
  }

  private ConnectionTarget target(String fields) throws Exception {
    node.asOwner("cp server.crt pgha.crt");
    return ConnectionTarget.of(node.spec(fields));
  }

  /// Returns what a version of psql prints for a login.
  private String login(String version, String target) {
    return node.asOwner(
        "PGPASSWORD=secret %s/psql -XAtw %s -c 'SELECT current_user' 2>&1; true"
            .formatted(OldPostgresql.programs(version), Shell.quote(target)));
  }

  @ParameterizedTest
  @ValueSource(strings = {TLS, "\"database\": \"app\""})
  void odbcConnectsWithTheShortKeepalive(String fields) throws Exception {
    assertThat(node.apply(fields).outcome()).isInstanceOf(RunOutcome.Done.class);
    String connection = ClientDriver.ODBC.connection(target(fields));

    // The driver's socket is inspected while its session is open and idle.
    String output =
        node.asOwner(
            """
            { echo "SELECT 'encrypted ' || ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()"
              for _ in $(seq 200); do
                ss -Htno state established dport = :5432 | grep keepalive >&2 && break
                sleep 0.1
              done
            } 2>../timer | isql -v -b -k %s; cat ../timer
            """
                .formatted(Shell.quote(connection + ";Pwd=secret")));

    assertThat(output).contains(fields.equals(TLS) ? "encrypted true" : "encrypted ");
    assertThat(output).containsPattern("timer:\\(keepalive,([0-5](\\.\\d+ms|sec)|\\d{1,3}ms),");
  }

  @Test
  void libpqConnectsWithRequiredTls() throws Exception {
    node.apply(TLS);

    String connection = ClientDriver.LIBPQ.connection(target(TLS));

    assertThat(login("14", connection)).isEqualTo("app");
    assertThat(login("14", connection + " sslmode=disable")).contains("no encryption");
  }

  @ParameterizedTest
  @ValueSource(strings = {"14", "15", "18"})
  void libpqVerifiesTheVirtualIp(String version) {
    assertThat(login(version, "user=app host=10.20.30.200" + VERIFIED)).isEqualTo("app");
    assertThat(login(version, "user=app host=10.20.30.201" + VERIFIED)).contains("does not match");
  }

  @Test
  void aPinnedCertificateWithoutTheAddressAsADnsNameStays() throws Exception {
    node.asOwner(
        "openssl req -new -x509 -key server.key -days 36500 -subj /CN=pgha -out server.crt"
            + " -addext subjectAltName=DNS:pgha,IP:10.20.30.200");
    assertThat(node.restarts()).isTrue();

    assertThat(node.apply("").changedNothing()).isTrue();

    assertThat(login("14", "user=app host=10.20.30.200" + VERIFIED)).contains("does not match");
    assertThat(login("14", "user=app host=pgha hostaddr=10.20.30.200" + VERIFIED)).isEqualTo("app");
    node.apply("", "10.20.30.201");
    assertThat(login("14", "user=app host=10.20.30.201" + VERIFIED)).isEqualTo("app");
  }
}
