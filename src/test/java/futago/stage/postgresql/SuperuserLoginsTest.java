package futago.stage.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.RunOutcome;
import futago.stage.postgresql.DatabaseNode.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Who can log in over the network, with the real `pg_hba.conf` rules and `futago-health`.
@Tag("backups")
class SuperuserLoginsTest {
  private static final String CLIENT = "10.20.30.50";
  private static final String ONLY_POSTGRES = "\"database\": \"app\", \"superuser\": \"local\"";
  private static final String ALL =
      ONLY_POSTGRES + ", \"otherSuperusers\": \"local\", \"tls\": \"required\"";
  private static final String ADMIN = "CREATE ROLE admin LOGIN SUPERUSER PASSWORD 'secret'";
  private static final Duration DEADLINE = Duration.ofSeconds(40);

  private static String apply(DatabaseNode node, String fields) throws Exception {
    Result result = node.apply(fields);
    assertThat(result.outcome()).as(result.said()).isInstanceOf(RunOutcome.Done.class);
    node.startHealthService(fields);
    return result.said();
  }

  private static void await(DatabaseNode node, String what, BooleanSupplier condition)
      throws InterruptedException {
    Instant deadline = Instant.now().plus(DEADLINE);
    while (!condition.getAsBoolean()) {
      assertThat(Instant.now()).as(() -> what + "\n" + node.healthLog()).isBefore(deadline);
      Thread.sleep(100);
    }
  }

  private static void awaitLogin(DatabaseNode node, String role, boolean admitted)
      throws InterruptedException {
    await(
        node,
        role + " is admitted: " + admitted,
        () -> node.admits(CLIENT, role, "prefer") == admitted);
  }

  @ParameterizedTest
  @ValueSource(strings = {"13", "15", "18"})
  void loginsFollowTheAttribute(String version) throws Exception {
    try (var node = new DatabaseNode(version)) {
      apply(node, ALL);
      node.sql("CREATE ROLE creator LOGIN CREATEROLE CREATEDB PASSWORD 'secret'");
      node.sql("CREATE ROLE \"Odd\"\"$(name)\" LOGIN SUPERUSER PASSWORD 'secret'");
      node.sql(ADMIN + "; CREATE ROLE deputy LOGIN PASSWORD 'secret' IN ROLE admin");

      awaitLogin(node, "admin", false);
      assertThat(node.admits(CLIENT, "Odd\"$(name)", "prefer")).isFalse();
      assertThat(node.admits(CLIENT, "deputy", "prefer")).isFalse();
      assertThat(node.admits(CLIENT, "creator", "prefer")).isTrue();
      assertThat(node.admits("127.0.0.1", "admin", "prefer")).isTrue();

      node.sql("ALTER ROLE app SUPERUSER; ALTER ROLE admin NOSUPERUSER");
      awaitLogin(node, "app", false);
      assertThat(node.admits(CLIENT, "admin", "prefer")).isTrue();
      assertThat(node.admits(CLIENT, "deputy", "prefer")).isTrue();

      // A backup from before the group existed, while the service cannot see the members.
      node.sql("DROP ROLE futago_superusers; REVOKE SELECT ON pg_auth_members FROM PUBLIC");
      awaitLogin(node, "app", false);
    }
  }

  @Test
  void theRejectionNeedsNoServiceAfterAFailover() throws Exception {
    try (var node = new DatabaseNode()) {
      node.sql(ADMIN);
      apply(node, ALL);
      awaitLogin(node, "admin", false);

      node.stopHealthService();
      assertThat(node.restarts()).isTrue();

      assertThat(node.admits(CLIENT, "admin", "prefer")).isFalse();
      assertThat(node.admits(CLIENT, "app", "prefer")).isTrue();
    }
  }

  @Test
  void onlyTheNetworkSessionsOfSuperusersEnd() throws Exception {
    try (var node = new DatabaseNode()) {
      apply(node, ALL);
      node.sql("CREATE ROLE admin LOGIN PASSWORD 'secret'");
      String sessions =
          "SELECT string_agg(usename || '@' || host(client_addr), ' ' ORDER BY usename,"
              + " client_addr) FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
      for (String login : new String[] {"admin@127.0.0.1", "admin@" + CLIENT, "app@" + CLIENT}) {
        node.asOwner(
            "(PGPASSWORD=secret psql -X postgresql://%s/postgres -c 'SELECT pg_sleep(600)' >/dev/null 2>&1 &)"
                .formatted(login));
      }
      await(node, "three sessions", () -> node.sql(sessions).split(" ", -1).length == 3);

      node.sql("ALTER ROLE admin SUPERUSER");

      await(node, "one ends", () -> node.sql(sessions).equals("admin@127.0.0.1 app@" + CLIENT));
      await(node, "it is logged", () -> node.healthLog().contains("admin from " + CLIENT));
    }
  }

  @Test
  void anOlderFileKeepsItsSuperusersUntilTheOwnerAddsTheField() throws Exception {
    try (var node = new DatabaseNode()) {
      node.sql(ADMIN + "; CREATE ROLE deputy LOGIN IN ROLE admin");
      apply(node, ONLY_POSTGRES);
      String monitors = "SELECT count(*) FROM pg_stat_activity WHERE usename = 'futago_monitor'";
      await(node, "the service runs", () -> node.sql(monitors).equals("1"));
      assertThat(node.admits(CLIENT, "admin", "prefer")).isTrue();
      assertThat(node.sql("SELECT to_regrole('futago_superusers')")).isEmpty();

      assertThat(apply(node, ALL)).contains("log in over the network: admin, deputy.");
      awaitLogin(node, "admin", false);
      assertThat(node.apply(ALL).changedNothing()).isTrue();

      apply(node, ONLY_POSTGRES + ", \"otherSuperusers\": \"network\"");
      assertThat(node.admits(CLIENT, "admin", "prefer")).isTrue();
    }
  }

  @Test
  void theOwnersRuleForASuperuserMustFollowFutagosRules() throws Exception {
    try (var node = new DatabaseNode()) {
      node.sql(ADMIN);
      node.asOwner("sed -i '1i hostssl all app 10.20.0.0/16 scram-sha-256' pg_hba.conf");
      node.asOwner("sed -i '1i hostssl all admin 10.20.0.0/16 scram-sha-256' pg_hba.conf");

      Result result = node.apply(ALL);
      assertThat(result.outcome()).isInstanceOf(RunOutcome.Refused.class);
      assertThat(result.said()).contains("line 1, allows superuser").doesNotContain("line 2,");

      node.asOwner("sed -i '1{h;d}; $G' pg_hba.conf");
      apply(node, ALL);
      awaitLogin(node, "admin", false);
    }
  }
}
