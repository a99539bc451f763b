package futago.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cluster.reading.CapturedNode;
import futago.cluster.reading.Captures;
import futago.cluster.reading.Situation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the output, prompts and remote commands of operations on a running cluster.
///
/// In the table, `> ` lines describe a cluster in {@link Situation} syntax, `$ ` lines are
/// commands, and `< ` lines are user input. Indented lines are the expected exit status, output
/// (`!` for standard error), prompts (`?`) and commands run on a node. To regenerate them: `mvn -q
/// test -Dtest=ClusterCommandsTest -Dfutago.golden=write`
class ClusterCommandsTest {
  private static final Path TABLE = Path.of("src/test/resources/cluster/commands.txt");

  /// No release in the table is near its end of support on this day.
  private static final Instant BEFORE_NOTICES = Instant.parse("2025-12-01T12:00:00Z");

  private static final String INDENT = "    ";

  @TempDir private Path home;

  @Test
  void sayAskAndDoAsTheyDid() throws IOException {
    var lines = new ArrayList<String>();
    var nodes = new ArrayList<String>();
    List<String> table =
        Files.readAllLines(TABLE).stream().filter(line -> !line.startsWith(INDENT)).toList();
    for (int at = 0; at < table.size(); at++) {
      String line = table.get(at);
      lines.add(line);
      if (line.isBlank()) {
        nodes.clear();
      } else if (line.startsWith("> ")) {
        nodes.add(line.substring(2));
      } else if (line.startsWith("$ ")) {
        var typed = new ArrayList<String>();
        while (at + 1 < table.size() && table.get(at + 1).startsWith("<")) {
          at++;
          lines.add(table.get(at));
          typed.add(table.get(at).substring(1));
        }
        run(Situation.of(nodes), line.substring(2), typed)
            .forEach(each -> lines.add(INDENT + each));
      }
    }
    String text = String.join("\n", lines) + "\n";
    if ("write".equals(System.getProperty("futago.golden"))) {
      Files.writeString(TABLE, text);
    }

    assertThat(text)
        .as("what comes of a command has changed; if that is meant: -Dfutago.golden=write")
        .isEqualTo(Files.readString(TABLE));
  }

  @Test
  void aRepairAppearsInTheJournalAndTheReport() throws IOException {
    var cli = new TestCli(home);
    String spec = cli.example("--platform", "debian-corosync");
    Situation cluster = Situation.of(List.of("pacemaker-2.1.5 split-brain-detected"));
    Map<String, CapturedNode> nodes =
        Map.of("alice", cluster.node("alice"), "bob", cluster.node("bob"));
    cli.connector = (node, _, _) -> nodes.get(node.name());

    TestCli.Result result = cli.run("repair", spec, "--discard", "alice", "--json");
    String events = result.out();
    assertThat(events.lines()).allMatch(line -> line.startsWith("{\"type\":"));
    assertThat(events)
        .as(result.err())
        .contains("\"operation\":\"repair alice\"", "action.discard@alice");

    Path report = home.resolve("report.md");
    cli.run("report", spec, "--offline", "--markdown", report.toString());
    assertThat(report)
        .content()
        .contains("repair alice", "drbdadm connect --discard-my-data pgsql");
  }

  @Test
  void theEndOfSupportIsANoticeThatChangesNoExitStatus() throws IOException {
    var cli = new TestCli(home);
    cli.clock = Clock.fixed(Instant.parse("2027-06-01T00:00:00Z"), ZoneOffset.UTC);
    String spec = cli.example("--platform", "debian-corosync");
    cli.connector =
        (node, _, _) -> new CapturedNode(node.name(), Captures.DEBIAN_12, "healthy").runsDebian12();
    String notice = "Support for PostgreSQL 15 ends on 2027-11-11.";

    TestCli.Result status = cli.run("status", spec);
    assertThat(status.status()).isZero();
    assertThat(status.out()).contains("Notice: " + notice, "Debian 12 ended on 2026-07-11");
    assertThat(cli.run("status", spec, "--json").out()).contains(notice, "\"whole\" : true");
    assertThat(cli.run("status", spec, "--check").status()).isZero();

    Path report = home.resolve("report.md");
    cli.run("report", spec, "--markdown", report.toString());
    assertThat(report).content().contains(notice, "Debian 12 ended on 2026-07-11");
  }

  private List<String> run(Situation cluster, String line, List<String> typed) throws IOException {
    var cli = new TestCli(home);
    cli.clock = Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), BEFORE_NOTICES));
    Path spec = Path.of(cli.example("--platform", "debian-corosync"));
    if (cluster.stack().equals(Situation.EL6)) {
      // The spec of this cluster does not specify a platform.
      Files.writeString(spec, Files.readString(spec).replaceFirst(" *\"platform\".*\n", ""));
    }
    Map<String, CapturedNode> nodes =
        Map.of("alice", cluster.node("alice"), "bob", cluster.node("bob"));
    cli.connector = (node, _, _) -> nodes.get(node.name());
    if (!typed.isEmpty()) {
      cli.typing(typed.toArray(String[]::new));
    }
    TestCli.Result result = cli.run(line.replace("cluster.json", spec.toString()).split(" ", -1));

    var said = new ArrayList<String>();
    said.add("exit status " + result.status());
    result.out().lines().forEach(said::add);
    result.err().lines().forEach(each -> said.add("! " + each));
    cli.questions.forEach(each -> said.add("? " + each));
    for (String node : List.of("alice", "bob")) {
      nodes.get(node).did().forEach(each -> said.add(node + " runs: " + each));
    }
    // Replace paths, timestamps and durations, which vary between runs.
    return said.stream()
        .map(each -> each.replace(spec.toString(), "cluster.json"))
        .map(each -> each.replaceAll("^(pgha, |  \"taken\" : \")20\\d\\d[-:. \\dTZ]+", "$1NOW"))
        .map(each -> each.replaceAll("since (20[-\\d]+ )?\\d\\d:\\d\\d(?!:)", "since WHEN"))
        .map(each -> each.replaceAll("\\b\\d+\\.\\d s\\b", "N s").stripTrailing())
        .toList();
  }
}
