package futago.stage.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.RunOutcome;
import futago.stage.postgresql.DatabaseNode.Result;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests configuration changes on a real PostgreSQL by their effect on clients.
@Tag("backups")
class RealConfigurationTest {
  private static final String CLIENT = "10.20.30.50";
  private static final String TLS = "\"tls\": \"required\"";

  private DatabaseNode node;

  @BeforeEach
  void start() throws Exception {
    node = new DatabaseNode();
  }

  @AfterEach
  void stop() throws Exception {
    node.close();
  }

  private static String settings(String members) {
    return "\"settings\": {" + members + "}";
  }

  private String applied(String postgresql) throws Exception {
    Result result = node.apply(postgresql);
    assertThat(result.outcome()).as(result.said()).isInstanceOf(RunOutcome.Done.class);
    Result again = node.apply(postgresql);
    assertThat(again.changedNothing()).as(again.said()).isTrue();
    return result.said();
  }

  private String refused(String postgresql) throws Exception {
    String before = node.asOwner("cat *.conf");
    Result result = node.apply(postgresql);
    assertThat(result.outcome()).as(result.said()).isInstanceOf(RunOutcome.Refused.class);
    assertThat(node.asOwner("cat *.conf")).isEqualTo(before);
    return result.said();
  }

  @Test
  void backupsAnnounceTheirRestartIfTheServerDoesNotArchive() throws Exception {
    String withBackups = "\"port\": 5432}, \"backup\": {\"to\": \"/mnt/nas\"";
    node.sql("ALTER SYSTEM SET archive_mode = off");
    assertThat(node.restarts()).isTrue();
    assertThat(node.changes(withBackups))
        .singleElement()
        .asString()
        .startsWith("archive_mode: off → on (a few seconds of downtime)");

    node.sql("ALTER SYSTEM SET archive_mode = on");
    assertThat(node.restarts()).isTrue();
    assertThat(node.changes(withBackups)).isEmpty();
  }

  @Test
  void theOwnersEditsStay() throws Exception {
    node.asOwner(
        """
        sed -i "s/^log_destination.*/log_destination = 'csvlog'/; s/^ssl = on/ssl = off/" postgresql.conf
        echo 'host all app 10.20.99.0/24 scram-sha-256' >>pg_hba.conf
        sed -i 's/$/\\r/' postgresql.conf pg_hba.conf
        """);
    node.sql("ALTER SYSTEM SET listen_addresses = 'localhost, 10.20.30.200'");
    node.sql("ALTER SYSTEM SET shared_buffers = '64MB'");
    node.sql("SELECT pg_reload_conf()");

    Result result = node.apply("");

    assertThat(result.changedNothing()).as(result.said()).isTrue();
    // A restart that is pending only because of the administrator's own change must not be
    // triggered.
    applied(settings("\"work_mem\": \"8MB\""));
    assertThat(node.restartsByPacemaker()).isZero();
  }

  @Test
  void settingsOverrideAlterSystemAndIncludesUntilTheyAreRemoved() throws Exception {
    node.asOwner("echo 'jit = on' >own.conf; echo \"include 'own.conf'\" >>postgresql.conf");
    node.sql("ALTER SYSTEM SET work_mem = '64MB'");
    assertThat(node.restarts()).isTrue();
    String wanted =
        settings(
            """
            "work_mem": "32768kB", "jit": false, "DateStyle": "iso, dmy", "app.colour": "red",
            "log_line_prefix": "it's \\\\ | $(id) %m ", "log_file_mode": "0640"\
            """);

    assertThat(node.changes(wanted))
        .contains(
            "work_mem: 64MB → 32768kB (no downtime). This resets a value set with ALTER SYSTEM"
                + " (postgresql.auto.conf).",
            "jit: on → off (no downtime). This overrides "
                + DatabaseNode.DATA
                + "/own.conf, line 1.");
    applied(wanted);

    assertThat(node.sql("SHOW work_mem; SHOW jit; SHOW app.colour; SHOW log_line_prefix").lines())
        .containsExactly("32MB", "off", "red", "it's \\ | $(id) %m");
    assertThat(node.changes(wanted)).isEmpty();
    assertThat(applied("")).contains("jit: off → not set");
    assertThat(node.sql("SHOW jit")).isEqualTo("on");
    assertThat(node.restartsByPacemaker()).isZero();
  }

  @Test
  void oneRestartServesAllSettings() throws Exception {
    node.sql("ALTER SYSTEM SET listen_addresses = 'localhost'");
    assertThat(node.restarts()).isTrue();
    String wanted =
        settings(
            "\"shared_buffers\": \"48MB\", \"max_connections\": 30, \"wal_buffers\": -1,"
                + " \"huge_pages\": \"try\"");

    assertThat(node.changes(wanted))
        .anyMatch(line -> line.startsWith("listen_addresses: localhost → * (a few seconds"))
        .anyMatch(line -> line.startsWith("shared_buffers: 128MB → 48MB (a few seconds"))
        .anyMatch(line -> line.startsWith("huge_pages: try → try (no downtime"));
    applied(wanted);

    assertThat(node.restartsByPacemaker()).isOne();
    assertThat(node.sql("SHOW shared_buffers; SHOW max_connections").lines())
        .containsExactly("48MB", "30");
    assertThat(node.admits(CLIENT, "app", "prefer")).isTrue();
    applied("");
    assertThat(node.restartsByPacemaker()).isEqualTo(2);
    assertThat(node.sql("SHOW max_connections")).isEqualTo("100");
  }

  @Test
  void settingsThatPreventTheStartAreRolledBack() throws Exception {
    applied(settings("\"work_mem\": \"8MB\""));

    Result result = node.apply(settings("\"work_mem\": \"16MB\", \"shared_buffers\": \"7TB\""));

    assertThat(result.outcome()).isInstanceOf(RunOutcome.Failed.class);
    assertThat(result.said()).contains("rolled back", "shared memory");
    assertThat(node.sql("SHOW work_mem; SHOW shared_buffers").lines())
        .containsExactly("8MB", "128MB");
    assertThat(node.apply(settings("\"work_mem\": \"8MB\"")).changedNothing()).isTrue();
  }

  @Test
  void theOwnersPendingEditDoesNotDefeatTheRollback() throws Exception {
    node.sql("ALTER SYSTEM SET shared_buffers = '7TB'");

    Result result = node.apply(settings("\"max_connections\": 50"));

    assertThat(result.said()).contains("rolled back", "shared memory");
    assertThat(node.sql("SHOW shared_buffers")).isEqualTo("128MB");
  }

  @Test
  void settingsThatWouldBreakLoginsOrTheNextStartAreRolledBackWithoutARestart() throws Exception {
    String extension = "\"shared_preload_libraries\": \"pg_stat_statements\"";
    applied(settings(extension));
    for (String bad :
        List.of(
            "\"ssl_ciphers\": \"TLS_AES_256_GCM_SHA384\"",
            "\"ssl_ca_file\": \"root.crt\"",
            "\"local_preload_libraries\": \"missing\"",
            "\"max_connections\": 2",
            "\"pg_stat_statements.track\": \"bogus\"")) {
      Result result = node.apply(settings(extension + ", " + bad));

      assertThat(result.said()).as(bad).contains("rolled back");
      assertThat(node.apply(settings(extension)).changedNothing()).as(bad).isTrue();
    }
    assertThat(node.restartsByPacemaker()).isZero();
    assertThat(node.restarts()).isTrue();
  }

  @Test
  void aRunThatEndedBeforeTheReloadIsCompleted() throws Exception {
    applied(settings("\"statement_timeout\": \"30s\""));
    node.asOwner(
        "for file in postgresql*.conf; do cp $file $file.futago-previous; done;"
            + " sed -i '/^statement_timeout/d' postgresql.conf");

    applied("");

    assertThat(node.sql("SHOW statement_timeout")).isEqualTo("0");
  }

  @Test
  void aChangeThatTheEarlierStepsMissedIsNotCalledDone() throws Exception {
    Result result = node.confirm(TLS);

    assertThat(result.outcome()).isInstanceOf(RunOutcome.Failed.class);
    assertThat(result.said()).contains("Apply cluster.json again");
  }

  @Test
  void invalidSettingsAreRefusedTogether() throws Exception {
    String said =
        refused(
            settings(
                "\"work_mem\": \"32mb\", \"wrok_mem\": 1, \"shared_preload_libraries\":"
                    + " \"missing\""));

    assertThat(said)
        .contains(
            "Valid units", "unrecognized configuration parameter \"wrok_mem\"", "\"missing\"");
  }

  @Test
  void everyConfigurationThatWouldNotStartIsNamedWithItsPlace() throws Exception {
    Map<String, String> places =
        Map.of(
            "echo 'host all app 10.20.50.7 md5' >>pg_hba.conf",
                "pg_hba.conf, line \\d+: invalid IP mask",
            "echo 'work_mem = lots' >>postgresql.conf",
                "postgresql.conf, line \\d{3}: invalid value",
            "echo 'wrok_mem = 1' >>postgresql.auto.conf", "auto.conf, line 3: unrecognized",
            "echo 'a b c' >own.conf; echo \"include 'own.conf'\" >>postgresql.conf",
                "own.conf, line 1: syntax error",
            "echo 'shared_preload_libraries = gone' >>postgresql.auto.conf",
                "auto.conf, line 3: could not access",
            "chmod 644 server.key", "postgresql.conf, line \\d+: private key file",
            "echo broken >server.crt", "postgresql.conf, line \\d+: .* is not a certificate");
    node.asOwner("tar -cf ../good.tar *.conf server.*");
    for (Map.Entry<String, String> place : places.entrySet()) {
      node.asOwner(place.getKey());

      assertThat(refused("")).containsPattern(place.getValue());

      assertThat(node.restarts()).as(place.getKey()).isFalse();
      node.asOwner("tar -xpf ../good.tar");
      assertThat(node.restarts()).isTrue();
    }
  }

  @Test
  void requiredTlsHoldsAgainstAlterSystemAndTheOwnersRules() throws Exception {
    node.sql("ALTER SYSTEM SET ssl = off");
    node.asOwner("echo 'hostnossl all app 10.20.0.0 255.255.0.0 scram-sha-256' >>pg_hba.conf");
    assertThat(node.restarts()).isTrue();

    assertThat(refused(TLS))
        .containsPattern("line \\d+, allows 10.20.0.0/16 to connect without it");
    node.asOwner("sed -i '$i hostnossl all all 0.0.0.0/0 reject' pg_hba.conf");
    assertThat(applied(TLS)).contains("ssl: off → on");

    assertThat(node.admits(CLIENT, "app", "require")).isTrue();
    assertThat(node.admits(CLIENT, "app", "disable")).isFalse();
  }

  @Test
  void aLocalSuperuserHoldsAgainstTheOwnersRules() throws Exception {
    String local = "\"database\": \"app\", \"superuser\": \"local\"";
    node.asOwner("sed -i '1i host all all 10.20.0.0/16 scram-sha-256' pg_hba.conf");

    assertThat(refused(local)).contains("line 1, allows superuser logins from 10.20.0.0/16");
    node.asOwner("sed -i '1{h;d}; $G' pg_hba.conf");
    applied(local);

    assertThat(node.admits(CLIENT, "postgres", "prefer")).isFalse();
    assertThat(node.admits("10.20.77.1", "app", "prefer")).isTrue();
  }

  @Test
  void aRemovedNetworkIsRefusedOrItsRuleIsNamed() throws Exception {
    applied("\"clients\": \"10.20.30.0/24, 10.20.40.0/24, 10.20.50.0/24\"");
    node.asOwner(
        "echo 'host all app 10.20.50.0/25 scram-sha-256' >>pg_hba.conf; sed -i 's/$/\\r"
            + "/' pg_hba.conf");

    String said = applied("");

    assertThat(said).contains("10.20.50.0/24 is no longer a client network, but your own rule");
    assertThat(said).doesNotContain("10.20.40.0/24 is no longer");
    assertThat(node.admits("10.20.40.7", "app", "prefer")).isFalse();
    assertThat(node.admits(CLIENT, "app", "prefer")).isTrue();
  }

  @Test
  void aNewVirtualIpRenewsOnlyFutagosCertificate() throws Exception {
    String verified = "verify-full sslrootcert=" + DatabaseNode.DATA + "/server.crt";
    assertThat(node.admits("10.20.30.201", "app", verified)).isFalse();

    node.apply("", "10.20.30.201");

    assertThat(node.admits("10.20.30.201", "app", verified)).isTrue();
    node.asOwner(
        "openssl req -new -x509 -key server.key -days 90 -subj /CN=db.example -out server.crt");
    assertThat(node.apply("", "10.20.30.202").changedNothing()).isTrue();
  }
}
