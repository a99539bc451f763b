package futago.stage.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import futago.platform.PostgresqlScripts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A configuration that cannot start is named while the server runs, and the real resource agent
/// starts the server all the same.
@Tag("backups")
class FallbackTest {
  private static final String VIRTUAL_IP = "10.20.30.1";
  private static final String CLIENT = "10.20.30.7";
  private static final String OTHER_CLIENT = "10.20.30.8";

  /// Each change, with what the error says.
  private static final Map<String, String> CHANGES =
      Map.ofEntries(
          Map.entry(setting("shared_buffers = 7TB"), "auto.conf|3|shared_buffers: "),
          Map.entry(setting("max_locks_per_transaction = 200000000"), "max_locks_per_transaction"),
          Map.entry(setting("max_connections = 262143"), "max_connections"),
          Map.entry(setting("huge_pages = on"), "huge_pages: "),
          Map.entry(setting("shared_preload_libraries = gone"), "\"gone\""),
          Map.entry(setting("max_replication_slots = 0"), "max_replication_slots is too low"),
          Map.entry(setting("unix_socket_group = root"), "unix_socket_group: "),
          Map.entry(setting("listen_addresses = '192.0.2.1'"), "listen_addresses: "),
          Map.entry(setting("ssl_ciphers = none"), "cipher list"),
          Map.entry(setting("ssl_ecdh_curve = round"), "ssl_ecdh_curve"),
          Map.entry(setting("ssl_dh_params_file = 'PG_VERSION'"), "(ssl_dh_params_file)"),
          Map.entry(
              "{ cat server.crt; head -n 3 server.crt; } >cut.crt;"
                  + setting("ssl_ca_file = 'cut.crt'"),
              "(ssl_ca_file)"),
          Map.entry(setting("hba_file = '/gone'"), "(hba_file)"),
          Map.entry("rm pg_hba.conf", "(hba_file)"),
          Map.entry(": >pg_hba.conf", "contains no entries"),
          Map.entry("rm postgresql.conf", "the file is missing"),
          Map.entry("echo 'ssl = on on' >>postgresql.conf", "syntax error"),
          Map.entry("echo 'wrok_mem = 1' >>postgresql.conf", "wrok_mem"),
          Map.entry(
              "echo 'work_mem = lots' >own.conf; echo \"include 'own.conf'\" >>postgresql.conf",
              "work_mem"),
          Map.entry("echo broken >server.crt", "is not a certificate"),
          Map.entry("sed -i '1i host all app 10.20.50.7 md5' pg_hba.conf", "pg_hba.conf|1|"));

  private DatabaseNode node;

  private static String setting(String line) {
    return "echo \"%s\" >>postgresql.auto.conf".formatted(line);
  }

  @BeforeEach
  void start() throws Exception {
    node = new DatabaseNode();
    node.sql("SELECT pg_create_physical_replication_slot('kept')");
    check();
  }

  @AfterEach
  void stop() throws Exception {
    node.close();
  }

  @Test
  void eachBadSettingIsNamedAndSurvivesAFailover() {
    node.asOwner("tar -cf ../good.tar *.conf server.*");
    CHANGES.forEach((change, error) -> {
      node.asOwner(change + "; psql -Xqc 'SELECT pg_reload_conf()'");
      assertThat(check()).as(change).startsWith("error|").contains(error);

      assertThat(node.restartsThroughAgent()).as(change).isTrue();

      assertThat(node.admits(CLIENT, "app", "require")).as(change).isTrue();
      assertThat(check()).as(change).contains("\nfallback|", ".futago-failed|");
      node.asOwner("tar -xmpf ../good.tar");
      assertThat(node.restarts()).isTrue();
      assertThat(check()).as(change).doesNotContain("fallback|", "error|");
    });
  }

  @Test
  void aLargeSettingThatFitsIsNoErrorAndTakesEffect() {
    node.asOwner(setting("shared_buffers = 1GB") + ";" + setting("listen_addresses = '0.0.0.0'"));
    assertThat(check()).doesNotContain("error|");

    assertThat(node.restartsThroughAgent()).isTrue();

    assertThat(node.sql("SHOW shared_buffers")).isEqualTo("1GB");
    assertThat(check()).doesNotContain("fallback|").containsPattern("memory\\|1\\d{3}\\|try");
  }

  @Test
  void accessRulesNeverBecomeLooser() {
    String reject = "host all app %s/32 reject".formatted(OTHER_CLIENT);
    node.asOwner("tar -cf ../good.tar *.conf");
    for (String change :
        List.of(
            "sed -i '1i %s' pg_hba.conf; %s".formatted(reject, setting("shared_buffers = 7TB")),
            "sed -i -e '1i broken' -e '1i %s' pg_hba.conf".formatted(reject),
            "sed -i -e '1i broken' -e '1i host all all all trust' -e '/^host/d' pg_hba.conf")) {
      node.asOwner(change);

      assertThat(node.restartsThroughAgent()).as(change).isTrue();

      assertThat(node.admits(OTHER_CLIENT, "app", "prefer")).as(change).isFalse();
      node.asOwner("tar -xmpf ../good.tar");
      assertThat(node.restarts()).isTrue();
      assertThat(node.admits(OTHER_CLIENT, "app", "prefer")).isTrue();
    }
  }

  @Test
  void aMisspeltNameDoesNotLiftARestriction() {
    node.asOwner(setting("ssl_min_protocol_version = 'TLSv1.3'"));
    assertThat(node.restarts()).isTrue();
    check();
    node.asOwner("sed -i s/ssl_min/ssl_mni/ postgresql.auto.conf");

    assertThat(node.restartsThroughAgent()).isTrue();

    assertThat(node.sql("SHOW ssl_min_protocol_version")).isEqualTo("TLSv1.3");
    assertThat(check()).contains("|ssl_min_protocol_version|");
    node.sql("ALTER SYSTEM RESET ALL");
    assertThat(check()).doesNotContain("fallback|");
  }

  @Test
  void aListenerWithoutTheVirtualIpIsNamed() {
    node.asOwner(setting("listen_addresses = 'localhost'"));
    assertThat(check()).contains("does not include the virtual IP");

    node.asOwner(setting("listen_addresses = 'localhost, %s'".formatted(VIRTUAL_IP)));
    assertThat(check()).doesNotContain("error|");
  }

  @Test
  void aLostRevocationListAdmitsNoCertificate() {
    node.asOwner(
        "cp server.crt root.crt; cp server.crt root.crl;"
            + setting("ssl_ca_file = 'root.crt'")
            + ";"
            + setting("ssl_crl_file = 'root.crl'"));
    assertThat(node.restarts()).isTrue();
    assertThat(check()).doesNotContain("error|");
    node.asOwner("rm root.crl server.crt");

    assertThat(node.restartsThroughAgent()).isTrue();

    assertThat(node.sql("SHOW ssl_ca_file")).isEmpty();
    assertThat(node.admits(CLIENT, "app", "require")).isTrue();
  }

  @Test
  void lostRulesAreNotReplacedWithOlderOnes() {
    node.asOwner("sed -i '1i host all all all reject' pg_hba.conf");
    node.runScript(PostgresqlScripts.keepRunningSettings(), "files");
    node.asOwner("rm pg_hba.conf");
    String before = node.asOwner("cat *.conf");

    assertThat(node.restartsThroughAgent()).isFalse();

    assertThat(node.asOwner("cat *.conf")).isEqualTo(before);
  }

  /// Does what `futago-health` does.
  private String check() {
    String list =
        node.runScript(PostgresqlScripts.listRequirements(), "/mnt/pgsql-data", VIRTUAL_IP);
    node.runScript(
        PostgresqlScripts.keepRunningSettings(), list.contains("error|") ? "unsound" : "sound");
    return list;
  }
}
