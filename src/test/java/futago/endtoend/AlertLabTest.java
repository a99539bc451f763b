package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests alert delivery from a real cluster to a real mail server and web server, and prints how
/// long each alert took.
///
/// `-Dfutago.lab.away=PT1H` keeps the mail server down for that long.
@Tag("lab")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class AlertLabTest {
  private static final Duration LONG = Duration.ofMinutes(25);
  private static final String ALERTS =
      """
      {"prometheus": "192.168.137.9", "alerts": [{"mail": "nosudo@post.test", "by": "smtp://192.168.137.9", "user": "futago"},
        {"webhook": "%s"}, {"alive": "http://192.168.137.9/..."}],
      """
          .formatted(LabAlertReceiver.HOOK);
  private static final Map<String, String> SECRETS =
      Map.of(
          "FUTAGO_ALERT_1",
          LabAlertReceiver.PASSWORD,
          "FUTAGO_ALERT_3",
          "http://192.168.137.9/alive/canary-T1");

  /// Lists a node's open problems, except channel failures.
  private static final String OPEN_PROBLEMS =
      "awk -F'\\t' 'NR > 1 && $2 != \"closed\" && $1 !~ /^channel:/' problems";

  @RegisterExtension static final LabFixture LAB = new LabFixture(ClusterKind.BACKUPS);

  private static LabCluster cluster;
  private static LabInspector inspector;
  private static LabNas nas;
  private static LabAlertReceiver post;

  @BeforeAll
  static void startLab() throws Exception {
    cluster = LAB.cluster();
    inspector = new LabInspector(cluster);
    nas = new LabNas(cluster);
    post = new LabAlertReceiver(cluster);
  }

  @Test
  @Order(1)
  void applySetsUpAlerts() throws Exception {

    post.setUp();
    assertThat(futago(Map.of(), 2, "apply")).contains("FUTAGO_ALERT_1", "FUTAGO_ALERT_3");
    var wrong = new HashMap<>(SECRETS);
    wrong.put("FUTAGO_ALERT_1", "mistyped");
    assertThat(futago(wrong, 1, "apply")).contains("the server rejected the credentials");
    futago(SECRETS, 0, "apply", "--from", "alert");
    assertThat(futago(Map.of(), 0, "apply", "--from", "alert")).doesNotContain("[ ok ]");
    post.empty();
    assertThat(futago(Map.of(), 0, "alerts", "--test"))
        .contains("bob can deliver to nosudo@post.test");
    await("the tests have come", LONG, () -> post.mails().size() == 2);
    assertThat(futago(Map.of(), 0, "status", "--check"))
        .startsWith("FUTAGO OK - pgha: All is well");
    for (String[] exporter :
        new String[][] {
          {"101:9100", "node_drbd_connected"},
          {"102:9664", "ha_cluster_pacemaker_nodes"},
          {"201:9187", "pg_up 1"}
        }) {
      cluster.runOrFail(
          "bob", "curl -s 192.168.137.%s/metrics | grep '^%s'".formatted(exporter[0], exporter[1]));
    }
  }

  @Test
  @Order(2)
  void theStandbyLosesPower() throws Exception {
    String standby = TwoHosts.peerOf(inspector.active());
    assertAlertAndResolution(
        () -> cluster.lab().powerOff(standby),
        () -> cluster.lab().powerOn(standby),
        standby + " is offline",
        "Act today",
        "The database is running on");
  }

  @Test
  @Order(3)
  void theActiveNodeLosesPower() throws Exception {
    String active = inspector.active();
    assertAlertAndResolution(
        () -> cluster.lab().powerOff(active),
        () -> cluster.lab().powerOn(active),
        active + " failed at ",
        "Sent by " + TwoHosts.peerOf(active));
  }

  @Test
  @Order(4)
  void theReplicationLinkIsCut() throws Exception {
    assertAlertAndResolution(
        () ->
            cluster.runOnBothOrFail(
                PacketDrops.begin("ip_proto tcp dst_port 7788", "ip_proto tcp src_port 7788")),
        () -> cluster.runOnBothOrFail(PacketDrops.END),
        "is not connected to its peer");
  }

  @Test
  @Order(5)
  void theDiskFillsUp() throws Exception {
    String active = inspector.active();
    assertAlertAndResolution(
        () ->
            cluster.runOrFail(
                active,
                "cd /mnt/pgsql-data; fallocate -l $(($(stat -f -c '(%a-(%b-%f+%a)/10)*%S' .)))"
                    + " filler"),
        () -> {
          assertThat(futago(Map.of(), 1, "status", "--check")).contains("WARNING", "% full");
          cluster.runOrFail(active, "rm /mnt/pgsql-data/filler");
        },
        "The disk /mnt/pgsql-data on " + active);
  }

  @Test
  @Order(6)
  void theRepositoryBecomesUnavailable() throws Exception {
    assertAlertAndResolution(
        () -> nas.run(nas.bySftp() ? "mv /srv/nas/pg /srv/nas/away" : "systemctl stop nfs-server"),
        () -> nas.run(nas.bySftp() ? "mv /srv/nas/away /srv/nas/pg" : "systemctl start nfs-server"),
        " since ",
        "repository");
  }

  @Test
  @Order(7)
  void tenSwitchoversWhileTheMailServerIsDown() throws Exception {
    post.empty();
    cluster.runOrFail("witness", "postfix stop");
    Instant back =
        Instant.now().plus(Duration.parse(System.getProperty("futago.lab.away", "PT0S")));
    for (int time = 0; time < 10; time++) {
      cluster.succeeds("switchover", "--wait", "5m");
    }
    // After five messages, further moves are held back for an hour.
    await("a move is reported", LONG, () -> !messagesAboutMoves().isEmpty());
    awaitNoOutput(OPEN_PROBLEMS);
    List<String> moves = messagesAboutMoves();
    log(moves.size() + " messages:\n" + String.join("\n---\n", moves));
    assertThat(moves).hasSizeBetween(1, 10);
    assertThat(futago(Map.of(), 1, "alerts")).contains("the server cannot be reached");
    await(
        "the mail server may come back",
        LONG.plus(Duration.between(Instant.now(), back).abs()),
        () -> Instant.now().isAfter(back));
    assertThat(post.mails()).isEmpty();
    cluster.runOrFail("witness", "postfix start");
    await(
        "all mails have come",
        LONG,
        () ->
            post.mails().stream()
                .map(mail -> mail.replaceFirst("^\\[Delayed by \\d+ min] ", ""))
                .toList()
                .containsAll(post.webhookMessages()));
    assertThat(post.mails()).doesNotHaveDuplicates();
  }

  @Test
  @Order(8)
  void theSystemIsCheckedAndHeartbeatsArrivedThroughout() throws Exception {
    cluster.runOrFail("bob", "touch /run/reboot-required");
    // The command does nothing while the service runs the same check.
    String check = "futago-alert look system; cat /run/futago-alert/system.found";
    await("the reboot is due", LONG, () -> cluster.on("bob", check).contains("alerts.reboot"));
    assertThat(futago(Map.of(), 0, "status"))
        .contains("bob has updates that take effect only after a reboot");
    cluster.runOrFail("witness", "[ $(wc -l </var/log/nginx/alive.log) -gt 8 ]");
    cluster.runOnBothOrFail(
        "! journalctl --no-pager | grep -e canary- -e 'post canary' -e 'futago-alert.*line [0-9]'");
    cluster.runOnBothOrFail("! journalctl --no-pager -u futago-alert | grep 'Watchdog timeout'");
  }

  @Test
  @Order(9)
  void removeDeletesTheAlertSetup() throws Exception {
    futago(Map.of(), 0, "remove", "--yes");
    for (String node : List.of("alice", "bob")) {
      assertThat(
              cluster.on(
                  node,
                  """
                  find /etc /usr/local /run /var/lib -path /var/lib/futago/backup -prune -o \\
                    '(' -path '*futago-alert*' -o -path '*exporter*futago*' ')' -print 2>/dev/null
                  grep -rl canary /var/lib/futago
                  pgrep -af '[f]utago-alert watch|^/usr/bin/[a-z_-]*exporter'
                  ss -Hltn | grep -E ':(9100|9187|9664) '
                  """))
          .isEmpty();
    }
  }

  private interface LabAction {
    void run() throws Exception;
  }

  /// Injects a fault and fixes it, expecting one alert and one resolution on each channel.
  private static void assertAlertAndResolution(LabAction inject, LabAction repair, String... words)
      throws Exception {
    awaitSettled();
    post.empty();
    inject.run();
    await(
        "the alert arrives",
        LONG,
        () -> !post.webhookMessages().isEmpty() && !post.mails().isEmpty());
    repair.run();
    inspector.awaitHealthy(LONG);
    await("the resolution arrives", LONG, () -> post.mails().getLast().startsWith("Resolved"));
    awaitSettled();
    log(String.join("\n---\n", post.mails()));
    assertThat(post.mails())
        .isEqualTo(post.webhookMessages())
        .hasSize(2)
        .first()
        .asString()
        .contains(words);
  }

  private static List<String> messagesAboutMoves() throws Exception {
    return post.webhookMessages().stream().filter(text -> text.contains("took over at")).toList();
  }

  /// Waits until neither node has an open problem or a pending event.
  private static void awaitSettled() throws Exception {
    awaitNoOutput("cat news 2>/dev/null; " + OPEN_PROBLEMS);
  }

  /// Waits until a command prints nothing in the alert program's directory, on both nodes.
  private static void awaitNoOutput(String command) throws Exception {
    for (String node : List.of("alice", "bob")) {
      await(
          node + " has nothing to report",
          LONG,
          () -> cluster.on(node, "sleep 3; cd /run/futago-alert; " + command).isEmpty());
    }
  }

  private static String futago(
      Map<String, String> secrets, int status, String command, String... more) throws Exception {
    Path spec = Path.of("target/lab/alerts.json");
    Files.writeString(spec, ALERTS + Files.readString(nas.spec(LabNas.DIRECTORY)).substring(1));
    var result = cluster.futagoWith(secrets, LabCluster.words(command, spec, more));
    assertThat(result.status()).as(result.output()).isEqualTo(status);
    assertThat(result.output()).doesNotContain("canary");
    return result.output();
  }
}
