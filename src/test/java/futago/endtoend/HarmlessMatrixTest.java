package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.Finding;
import futago.endtoend.HarmlessAction.Outcome;
import futago.text.Texts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Every [HarmlessAction] on a cluster with a real Pacemaker and PostgreSQL.
/// `-Dfutago.actions=REGEX` selects actions by name.
@Tag("failover")
class HarmlessMatrixTest {
  /// Longer than the monitor needs to declare a server hung, and the guard to take over.
  private static final Duration OBSERVED = Duration.ofSeconds(15);

  /// Half of `wal_sender_timeout`, and several times a switchover.
  private static final Duration PROMPT_SWITCHOVER = Duration.ofSeconds(30);

  private static final String SERVER_STATE =
      "SELECT extract(epoch FROM pg_postmaster_start_time()), count(*) FROM cache";

  private static AdministeredCluster cluster;

  @BeforeAll
  static void buildCluster() throws Exception {
    cluster = new AdministeredCluster();
  }

  @AfterAll
  static void stopHosts() throws Exception {
    cluster.close();
  }

  @TestFactory
  Stream<DynamicTest> toleratesWhatASingleServerTolerates() {
    String selected = System.getProperty("futago.actions", ".*");
    List<HarmlessAction> actions =
        HarmlessAction.all().stream().filter(action -> action.name().matches(selected)).toList();
    assertThat(actions).as("actions that match " + selected).isNotEmpty();
    return actions.stream()
        .map(action -> DynamicTest.dynamicTest(action.name(), () -> run(action)));
  }

  private static void run(HarmlessAction action) throws Exception {
    cluster.awaitAllClear();
    cluster.asClient("TRUNCATE cache; INSERT INTO cache SELECT generate_series(1, 1000)");
    String before = cluster.asClient(SERVER_STATE);
    String active = cluster.futago().active();
    cluster.forgetHistory();
    try {
      cluster.owner("do", action.name(), active);
      observe(action);
      assertThat(cluster.asClient(SERVER_STATE)).isEqualTo(before);
      assertThat(cluster.hasNoFailure()).isTrue();
      switchOver(action, active);
    } finally {
      cluster.owner("undo", action.name(), active);
    }
  }

  private static void observe(HarmlessAction action) throws Exception {
    Instant end = Instant.now().plus(OBSERVED);
    if (!action.report().isEmpty()) {
      cluster.awaitReport(action.report());
    }
    if (action.outcome() == Outcome.CLIENTS_WAIT) {
      cluster.futago().awaitCondition("clients are served again", cluster::clientCanWrite);
      return;
    }
    while (Instant.now().isBefore(end)) {
      assertThat(cluster.clientCanWrite()).isTrue();
      TimeUnit.SECONDS.sleep(1);
    }
    // The standby alone is no witness of an outage while the active node serves other clients.
    String witnesses = action.report().contains("serving-others") ? "true" : "(true|false)";
    assertThat(cluster.history())
        .doesNotContainPattern("check (no-answer|rejected|read-only|stalled) " + witnesses);
    if (action.report().isEmpty()) {
      assertThat(cluster.reports()).doesNotContain("warning\t");
    }
  }

  private static void switchOver(HarmlessAction action, String active) throws Exception {
    Optional<String> refusal =
        cluster.obstacle().map(Finding::what).map(Texts.in(Locale.ENGLISH)::format);
    if (action.outcome() == Outcome.REFUSES_SWITCHOVER) {
      assertThat(refusal).get().asString().containsPattern(action.report());
      LabCluster.log(refusal.orElseThrow());
      return;
    }
    assertThat(refusal).isEmpty();
    Instant start = Instant.now();

    cluster.futago().switchOver();

    assertThat(Duration.between(start, Instant.now())).isLessThan(PROMPT_SWITCHOVER);
    assertThat(cluster.futago().active()).isEqualTo(TwoHosts.peerOf(active));
    cluster.futago().awaitCondition("the peer serves", cluster::clientCanWrite);
    assertThat(cluster.asClient("SELECT count(*) FROM cache")).isEqualTo("1000");
  }
}
