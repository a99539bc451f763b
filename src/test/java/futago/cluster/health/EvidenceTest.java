package futago.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClientAccess;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Tone;
import futago.cluster.reading.CapturedNode;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.Example;
import futago.cluster.reading.Situation;
import futago.operation.Proposal;
import futago.operation.action.ActionRequest;
import futago.operation.action.ClusterActions;
import futago.remote.RemoteException;
import futago.text.Texts;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that a cluster counts as healthy only if Futago's own checks agree with Pacemaker.
class EvidenceTest {
  private static final Texts ENGLISH = Texts.in(Locale.ENGLISH);

  private static ClusterHealth health(String... changes) {
    return ClusterHealth.of(status(changes));
  }

  private static ClusterStatus status(String... changes) {
    return Situation.of(
            Stream.concat(Stream.of("pacemaker-2.1.5 healthy"), Stream.of(changes)).toList())
        .status();
  }

  /// Returns a node's `futago-health` report, read at an uptime of 1000 seconds.
  private static String monitor(String node, String state, int written) {
    return "%s: health = uptime %d\\tstate %s\\tchecked %2$d\\tdetail why\\nnow 1000"
        .formatted(node, written, state);
  }

  private static String headline(ClusterHealth health) {
    return ENGLISH.format(health.headline().summary().what());
  }

  @Test
  void bothChecksAndTheSchedulerMakeItHealthy() {
    ClusterHealth health =
        health(monitor("alice", "ok true ok", 1000), monitor("bob", "ok false ok", 999));
    assertThat(health.overall()).isEqualTo(OverallHealth.GOOD);
    assertThat(health.healthy()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "no-answer true ok, no-answer false ok, DOWN, The database is down",
    "ok true lost, no-answer false ok, DOWN, The database is down",
    "stalled true ok, ok false ok, DOWN, Clients cannot write: commits",
    "read-only true ok, ok false ok, DOWN, Clients cannot write: the database is read-only (why)",
    "rejected true ok, rejected false ok, ATTENTION, The database is rejecting new connections"
        + " (why)",
    "ok true ok, no-answer false ok, UNKNOWN, Clients might be unable to connect"
  })
  void aFailingClientLeadsAndIsCritical(
      String alice, String bob, OverallHealth overall, String lead) {
    ClusterHealth health = health(monitor("alice", alice, 1000), monitor("bob", bob, 1000));

    assertThat(headline(health)).startsWith(lead);
    assertThat(health.overall()).isEqualTo(overall);
    assertThat(health.critical()).isTrue();
    assertThat(health.headline().tone()).isEqualTo(Tone.BAD);
  }

  /// In each case only the standby's check has timed out so far.
  @ParameterizedTest
  @CsvSource({
    "hung, DOWN, The database is down: PostgreSQL at 192.168.137.201 is hung",
    "busy-lock, DOWN, New connections to 192.168.137.201 are waiting for a lock",
    "dead, DOWN, The database is down: clients get no response",
    "serving, PARTIAL, Clients might be unable to connect",
    "serving-others, WRITABLE, bob cannot reach the database port"
  })
  void theAgentsObservationNamesTheCause(String server, ClientAccess access, String text) {
    ClusterStatus status =
        status(
            monitor("alice", "ok true ok\\tserver " + server, 1000),
            monitor("bob", "no-answer false ok", 1000));

    assertThat(status.clientAccess()).isEqualTo(access);
    assertThat(headline(ClusterHealth.of(status))).contains(text);
  }

  @Test
  void aStandbyThatLacksAnExtensionIsNotHealthy() {
    ClusterHealth health =
        health(
            monitor("alice", "ok true ok", 1000),
            monitor("bob", "ok false ok", 1000)
                + "\\n"
                + "warning\\tunmet-extension\\ttoday\\tbob\\t/share/citext.control\\tapp:"
                + " citext");

    assertThat(headline(health))
        .contains(
            "bob is not ready to serve the database: an extension that is in use (app: citext)");
    assertThat(health.healthy()).isFalse();
    assertThat(health.critical()).isFalse();
    assertThat(health.nodes()).extracting(NodeHealth::copy).contains(DataCopy.NOT_READY);
  }

  @Test
  void aStaleSuccessProvesNothing() {
    ClusterHealth health =
        health(
            monitor("alice", "ok true ok", 900),
            monitor("bob", "ok false ok", 900),
            "both: client.active = ready 2",
            "both: client.standby = ready 2");

    assertThat(headline(health)).startsWith("The database is down");
    assertThat(health.findings()).map(finding -> finding.what().key()).contains("health.stopped");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "alice: client.active = ready 0\\nquery 124 | Clients might be unable",
        "alice: client.active = ready 0\\n"
            + "full\\n"
            + "query 0 | The database is rejecting new connections (max_connections)",
        "alice: client.active = ready 0\\nread-only\\nquery 0 | Clients cannot write",
        "alice: client.active = ready 127 | The database is running on alice. Futago could not"
            + " verify",
        "alice: C r----- -> C s---u- | Clients cannot write: DRBD has suspended all I/O on alice.",
        "bob: takeover = Revised Cluster Status: pgsql Stopped | The database is running on alice."
            + " bob cannot take over: Pacemaker would not",
        "bob: takeover = Revised Cluster Status: pgsql Started bob | The database is running on"
            + " alice. bob cannot take over",
        "both: stonith-enabled=\"false\" -> stonith-enabled=\"true\" | The database is running on"
            + " alice. Futago could not verify that bob would take over",
        "alice: client.active = ready 0\\n"
            + "Password: stalled\\n"
            + "query 0 | Clients cannot write: commits",
        "bob: takeover = crm_simulate: failed | The database is running on alice. Futago could not"
            + " verify that bob would take over",
        "both: call=\"50\" task=\"monitor\" -> call=\"50\" task=\"start\" | The database is running"
            + " on alice. Pacemaker is not monitoring pgsql on alice",
        "both: name=\"bob\" -> name=\"bob.example.com\" | The database is running on alice."
            + " Pacemaker's node names (alice, bob.example.com) differ",
        "alice: oos:0 -> oos:0\\n"
            + " 1: cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown   r-----\\n"
            + "    oos:0 | The database is running on alice. Another DRBD device, /dev/drbd1, is"
            + " not replicating on alice"
      },
      quoteCharacter = '`')
  void anythingLessIsNotHealthy(String change, String lead) {
    ClusterHealth health = health(change);

    assertThat(headline(health)).startsWith(lead);
    assertThat(health.overall()).isNotEqualTo(OverallHealth.GOOD);
    assertThat(health.healthy()).isFalse();
  }

  @Test
  void aBanIsNamedOnlyIfTheSchedulerConfirmsIt() {
    String ban =
        "both: </constraints> -> <rsc_location id=\"avoid-bob\" rsc=\"group_pgsql\" node=\"bob\""
            + " score=\"-INFINITY\"/></constraints>";

    assertThat(health(ban).overall()).isEqualTo(OverallHealth.GOOD);
    ClusterHealth banned = health(ban, "bob: takeover = Revised Cluster Status: pgsql Stopped");
    assertThat(headline(banned)).contains("bob cannot take over: the constraint avoid-bob");
    assertThat(banned.overall()).isEqualTo(OverallHealth.NOT_REDUNDANT);
  }

  @ParameterizedTest
  @CsvSource({"today, false", "now, true"})
  void aWarningIsAFinding(String urgency, boolean critical) {
    ClusterHealth health =
        health(
            monitor("alice", "ok true ok", 1000)
                + "\\nwarning\\twraparound\\t"
                + urgency
                + "\\tapp\\t1500");

    assertThat(headline(health))
        .contains("The database app is approaching transaction ID wraparound");
    assertThat(health.critical()).isEqualTo(critical);
  }

  @Test
  void aConfigurationThatWouldNotStartIsAFindingAndBlocksTheSwitchover() {
    ClusterStatus status =
        status(
            monitor("alice", "ok true ok", 1000)
                + "\\nwarning\\tconfiguration\\ttoday\\t/data/pg_hba.conf\\t97\\tinvalid IP mask");

    assertThat(headline(ClusterHealth.of(status)))
        .contains("/data/pg_hba.conf, line 97: invalid IP mask");
    try (ClusterNodes nodes = Example.nodes(() -> null, () -> null)) {
      Proposal plan =
          new ClusterActions(Example.SPEC, nodes, InstantSource.system(), 1)
              .plan(new ActionRequest.Switchover(Optional.empty()), status);
      assertThat(plan)
          .isInstanceOfSatisfying(
              Proposal.Refused.class,
              refused -> assertThat(ENGLISH.format(refused.why().what())).contains("line 97"));
    }
  }

  @Test
  void fencingWithNeitherADeviceNorAWatchdogPreventsAFailover() {
    ClusterHealth health =
        health(
            "both: stonith-enabled=\"false\" -> stonith-enabled=\"true\"",
            "bob: properties = <crm_config/>");

    assertThat(headline(health)).startsWith("The database is running on alice. bob cannot take");
  }

  /// The peer's view is stale after a reboot and must not show the database as running.
  @Test
  void aRebootedNodesOwnReportBeatsItsPeersView() {
    ClusterStatus before = status();
    ClusterStatus after =
        status(
            "alice: crm_mon.xml = <pacemaker-result><status code=\"102\"/></pacemaker-result>",
            "alice: proc.drbd = ",
            "bob: client.standby = ready 2");
    PollMemory past = PollMemory.NONE.after(before).after(after);

    assertThat(after.groupOn()).isEmpty();
    assertThat(headline(ClusterHealth.of(after, past)))
        .startsWith("The database is down. alice has restarted.");
  }

  @Test
  void aSlowNodeWhoseConnectionsAreExhaustedIsNotCalledDown() {
    ClusterStatus full = status("alice: silent", monitor("bob", "rejected false ok", 1000));

    assertThat(headline(ClusterHealth.of(full, PollMemory.NONE.after(status()).after(full))))
        .startsWith("The database is rejecting new connections");
  }

  /// This happens after a Corosync crash, while the peer tries and fails to take over.
  @Test
  void aDatabaseThatCommitsIsNotDownWhateverPacemakerIsDoing() {
    ClusterHealth health =
        ClusterHealth.of(
            Situation.of(
                    List.of(
                        "pacemaker-2.1.5 moving-starting",
                        monitor("alice", "ok true ok", 1000),
                        monitor("bob", "ok false ok", 1000)))
                .status());

    assertThat(headline(health)).startsWith("The database is responding");
    assertThat(health.overall()).isEqualTo(OverallHealth.NOT_REDUNDANT);
  }

  /// This happens while Pacemaker reprobes its resources after its executor crashes.
  @Test
  void aSlowNodeThatStillAnswersItsPeerIsNotDown() {
    ClusterStatus status =
        Situation.of(
                List.of(
                    "pacemaker-2.1.5 moving-starting",
                    "alice: silent",
                    monitor("bob", "ok false ok", 996)))
            .status();

    assertThat(headline(ClusterHealth.of(status))).startsWith("The database is responding");
  }

  /// A later replication failure must not be reported as the node still rejoining.
  @Test
  void rejoiningEndsWithTheFirstHealthyState() {
    ClusterStatus cut = Situation.of(List.of("pacemaker-2.1.5 replication-cut")).status();
    PollMemory past =
        PollMemory.NONE.after(status()).after(status("bob: silent")).after(status()).after(cut);

    ClusterHealth health = ClusterHealth.of(cut, past);

    assertThat(headline(health)).doesNotContain("is back");
    assertThat(ENGLISH.format(health.headline().summary().remedy()))
        .doesNotContain("Nothing to do", "Wait for the failover");
  }

  /// An authentication failure shows that the node is up.
  @Test
  void aNodeThatWantsAPasswordIsNotCalledDown() {
    var bob =
        new CapturedNode("bob", Map.of())
            .whenAsked(_ -> {
              throw RemoteException.of(
                  "bob",
                  RemoteException.Kind.AUTHENTICATION_FAILED,
                  null,
                  "remote.connect-failed",
                  "bob",
                  "password");
            });

    ClusterHealth health =
        ClusterHealth.of(Example.status(new CapturedNode("alice", Map.of()).dies(), bob));

    assertThat(headline(health))
        .isEqualTo("alice is unreachable. bob is up: log in to see the state of the database.");
  }
}
