package futago.endtoend;

import static futago.endtoend.ImportHost.URI;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An import into a cluster that rejects superusers from the network. `futago-health` does not run
/// here, so the import itself must close their logins.
@Tag("import")
class ImportSuperusersTest {
  @TempDir private Path home;

  @Test
  void importedSuperusersAreNamedBeforehandAndCanNeverLogIn() throws Exception {
    try (var host = new ImportHost(home)) {
      Path spec = home.resolve("cluster.json");
      Files.writeString(
          spec,
          Files.readString(spec)
              .replace("\"superuser\":", "\"otherSuperusers\":\"local\",\"superuser\":"));
      host.sh(
          "sed -i '2a host all +futago_superusers all reject' /mnt/pgsql-data/data/pg_hba.conf");
      host.onCluster("postgres", "SELECT pg_reload_conf()");
      host.startSource(
          "14",
          """
          CREATE ROLE app LOGIN SUPERUSER PASSWORD 'secret';
          CREATE ROLE legacy LOGIN SUPERUSER PASSWORD 'secret';
          CREATE ROLE deputy LOGIN PASSWORD 'secret' IN ROLE postgres;
          CREATE ROLE clerk LOGIN CREATEDB PASSWORD 'secret';
          CREATE ROLE futago_superusers ROLE postgres, legacy;
          CREATE DATABASE shop OWNER legacy;
          \\connect shop
          CREATE TABLE orders AS SELECT 1 AS id;
          """);
      String before = host.fingerprint();

      assertThat(host.imports(URI, "--check").replaceAll("\\s+", " "))
          .contains("will reject network logins", ": app, deputy, legacy.", "NOSUPERUSER");
      assertThat(host.fingerprint()).isEqualTo(before);
      host.imports(URI);

      for (String role : new String[] {"app", "legacy", "deputy"}) {
        assertThat(host.asClient("shop", role, "secret", "SELECT 1").output())
            .contains("pg_hba.conf rejects");
      }
      assertThat(host.asClient("shop", "clerk", "secret", "SELECT 1").status()).isZero();
    }
  }
}
