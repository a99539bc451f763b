package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.ClusterHealth;
import futago.cluster.health.SurvivorNotServing;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.cluster.model.StaleData;
import futago.cluster.model.Topic;
import futago.cluster.reading.Captures;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterReader;
import futago.cluster.reading.Example;
import futago.cluster.reading.Situation;
import futago.command.Shell;
import futago.command.Template;
import futago.operation.Proposal;
import futago.operation.action.ActionGuards;
import futago.spec.ClusterSpec;
import futago.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/// Checks what `status` and the alert program make of the same files of `futago-record`.
@Tag("slow")
class RecordJudgementTest {
  private static final long UPTIME = 100_000_000;
  private static final String HOLDER = "holder alice,bob none";
  private static final String SSH_ERROR = "Permission denied (publickey). $(false) %s";

  /// bob is up with quorum, alice is off, and there is no fencing constraint.
  private static final String LONE =
      "newest-away; alice: silent; bob: drbd-fence-by-handler -> another";

  @TempDir Path directory;
  private ClusterSpec spec;
  private Situation situation;

  @BeforeEach
  void start() throws Exception {
    spec =
        AlertExample.spec(
            AlertExample.MAIL_AND_SLACK + ", \"witness\": {\"address\": \"192.168.137.9\"}");
    Files.writeString(directory.resolve("now"), "1800000000");
  }

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/cluster/record.csv", delimiter = '|', quoteCharacter = '`')
  void bothJudgeAlike(
      String name,
      String state,
      String alice,
      String bob,
      String vote,
      String verdict,
      String findings,
      String alert)
      throws Exception {
    ClusterStatus status = read(state, alice, bob, vote.equals("yes"));
    ClusterHealth health = ClusterHealth.of(status);
    assertThat(health.findings().stream().map(each -> shortKey(each.what().key())))
        .as(name)
        .containsExactlyElementsOf(words(findings));
    assertThat(health.overall()).as(name).hasToString(verdict);
    List<List<String>> alerts = alerts(status);
    assertThat(alerts.stream().map(line -> shortKey(line.getFirst())).distinct())
        .as(name)
        .containsExactlyElementsOf(words(alert));
    if (!alerts.isEmpty() && status.groupOn().isPresent()) {
      String said = new AlertNode(directory, "alice").run("say " + Shell.quote(alerts.getFirst()));
      // Each node speaks only of its own vote.
      assertThat(health.findings().stream().map(each -> text(each).replace("alice, bob", "alice")))
          .contains(said.strip());
    }
  }

  @Test
  void theLastErrorOfSshIsQuoted() throws Exception {
    ClusterStatus status = read("healthy", "away alice,bob none 60", HOLDER, true);
    assertThat(text(ClusterHealth.of(status).findings().getFirst())).endsWith(": " + SSH_ERROR);
  }

  @Test
  void theRecordSaysWhoHasTheNewestData() throws Exception {
    assertThat(read(LONE, "-", "behind alice none", true).oldData().flatMap(StaleData::newestOn))
        .contains("alice");
    assertThat(read(LONE, "-", HOLDER, true).oldData()).isEmpty();
  }

  @Test
  void twoOlderDisksNeedTheOwnersChoice() throws Exception {
    String older = "older alice,bob none";
    assertThat(SurvivorNotServing.of(read("group-stopped-silently", older, older, true)))
        .contains(new SurvivorNotServing("bob", "alice", SurvivorNotServing.Data.OLD));
    assertThat(SurvivorNotServing.of(read("group-stopped-silently", older, HOLDER, true)))
        .isEmpty();
  }

  @Test
  void aSwitchoverWaitsForTheRecordButNotForAWitnessThatIsDown() throws Exception {
    assertThat(againstSwitchover(read("healthy", HOLDER, "behind alice none", true)))
        .contains(
            new Proposal.Refused(
                Finding.of(Finding.Kind.TRANSITIONAL, "cluster.finding.record-pending", "bob")
                    .about(Topic.STANDING, "bob"),
                true));
    assertThat(
            againstSwitchover(
                read("healthy", "away alice,bob leave 60", "away alice,bob promised 60", false)))
        .isEmpty();
  }

  @Test
  void theAlertBlamesTheRecordOnlyWhileDrbdWaitsForIt() throws Exception {
    AlertNode node = install("alice", HOLDER, true);
    String asks = "own_check='stalled true ok'; writes_await_record && echo yes || echo no";
    node.write("cstate", "WFConnection");
    node.write("dstate", "UpToDate/DUnknown");
    assertThat(node.run(asks)).isEqualTo("yes\n");
    node.write("dstate", "UpToDate/Outdated");
    assertThat(node.run(asks)).isEqualTo("no\n");
  }

  private Optional<Proposal.Refused> againstSwitchover(ClusterStatus status) {
    return ActionGuards.againstSwitchover(spec, Optional.empty(), status);
  }

  private ClusterStatus read(String state, String alice, String bob, boolean vote)
      throws Exception {
    var lines =
        new ArrayList<String>(
            List.of((Captures.DEBIAN_12 + " " + state.replace("LONE", LONE)).split("; ", -1)));
    lines.add("both: quorum = @" + votes(vote));
    lines.add("alice: record = " + probe(install("alice", alice, vote)));
    lines.add("bob: record = " + probe(install("bob", bob, vote)));
    situation = Situation.of(lines);
    ClusterSpec silent = spec.withChannels(List.of());
    try (var nodes = new ClusterNodes(silent, node -> () -> situation.node(node.name()))) {
      return new ClusterReader(
              silent, nodes, InstantSource.fixed(Example.NOW), Duration.ofMinutes(1))
          .read();
    }
  }

  private static String votes(boolean given) {
    return "corosync-3.1.7/quorumtool-" + (given ? "both.txt" : "witness-gone.txt");
  }

  /// Writes the files as the service does.
  private AlertNode install(String name, String status, boolean vote) throws IOException {
    var node = new AlertNode(directory, name).install(spec);
    node.write("votes", Files.readString(Path.of("src/test/resources/cluster", votes(vote))));
    node.define("corosync-quorumtool() { cat \"$here/votes\"; }");
    node.write("proc/uptime", UPTIME + ".42 7.00\n");
    node.flag("etc/systemd/system/futago-record.service", !status.equals("-"));
    List<String> fields = words(status.equals("stale") ? HOLDER : status);
    if (fields.size() >= 3) {
      long written = UPTIME - (status.equals("stale") ? 31 : 11);
      node.write(
          "run/futago-record/status",
          "%-339s\n".formatted(written + " " + String.join(" ", fields.subList(0, 3))));
    }
    if (fields.size() == 4) {
      node.write("run/futago-record/away", (UPTIME - Long.parseLong(fields.getLast())) + "\n");
      node.write("run/futago-record/witness-error", "A banner\r\n" + SSH_ERROR + "\r\n");
    }
    return node;
  }

  private static String probe(AlertNode node) throws Exception {
    return node.run(
        Template.render("scripts/record-status.sh", Map.of())
            .replaceAll("/(etc|run|proc)/", node.file("") + "$0"));
  }

  /// The key and the values of each finding about the witness.
  private List<List<String>> alerts(ClusterStatus status) throws Exception {
    var found = new ArrayList<List<String>>();
    for (NodeReport report : status.nodes().stream().filter(NodeReport::answered).toList()) {
      var node = new AlertNode(directory, report.node());
      node.shows(situation);
      String output = node.run("(check_cluster); cat node.found");
      if (status.groupOn().isPresent()) {
        assertThat(output).doesNotContain("cluster.finding.no-quorum");
      }
      output
          .lines()
          .map(line -> List.of(line.split("\t", -1)))
          .filter(line -> line.getFirst().startsWith("witness:") && line.size() > 3)
          .forEach(line -> found.add(line.subList(3, line.size())));
    }
    return found;
  }

  private static String text(Finding finding) {
    return Texts.in(Locale.ENGLISH).format(finding.what());
  }

  private static String shortKey(String key) {
    return key.replace("cluster.finding.", "");
  }

  private static List<String> words(String text) {
    return text == null ? List.of() : List.of(text.split(" ", -1));
  }
}
