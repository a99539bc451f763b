package futago.operation.database;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.client.ClientDriver;
import futago.endtoend.RealDrivers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The strings of `futago login connect`, with the real drivers.
class ConnectionStringsTest extends NativeTest {
  @ParameterizedTest
  @ValueSource(strings = {"shop", "経理 O'Neil \"Q\"", ODD})
  void eachDriverConnectsAndVerifiesTheServer(String name) throws Exception {
    cluster.succeeds("database add", name);
    Path certificate = Files.createDirectory(home.resolve("my files")).resolve("pgha.crt");

    List<String> lines =
        cluster
            .succeeds("login connect", name, "--save-certificate", certificate.toString())
            .lines()
            .toList();

    assertThat(certificate).content().contains("BEGIN CERTIFICATE").doesNotContain("KEY");
    for (ClientDriver driver : RealDrivers.ALL) {
      assertThat(query(driver, lines)).as(driver.title()).isEqualTo("same");
    }
    cluster
        .node()
        .asOwner(
            "rm server.key; openssl req -x509 -newkey rsa:2048 -nodes -keyout server.key -subj"
                + " /CN=pgha -out server.crt 2>&1");
    assertThat(cluster.node().restarts()).isTrue();
    for (ClientDriver driver : RealDrivers.ALL) {
      assertThat(query(driver, lines))
          .as(driver.title())
          .containsAnyOf("certificate verify failed", "PKIX");
    }
  }

  private String query(ClientDriver driver, List<String> lines) throws Exception {
    String heading =
        lines.stream()
            .filter(line -> line.startsWith("  " + driver.title()))
            .findFirst()
            .orElseThrow();
    return cluster
        .drivers()
        .query(
            driver,
            lines.get(lines.indexOf(heading) + 1).strip(),
            NativeCluster.PASSWORD,
            "SELECT 'same' WHERE current_user = current_database()");
  }
}
