package futago.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cluster.reading.CapturedNode;
import futago.cluster.reading.Captures;
import futago.operation.drill.Drill;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests `futago drill` end to end.
@Timeout(120)
class DrillCommandTest {
  @TempDir private Path home;

  @Test
  void theListSaysWhatIsExpectedOfEachAndWhichEndangerData() {
    TestCli.Result result = new TestCli(home).run("drill", "--list");

    assertThat(result.status()).isZero();
    for (Drill drill : Drill.values()) {
      assertThat(result.out().lines()).anyMatch(line -> line.startsWith(drill.id() + "  "));
    }
    assertThat(result.out())
        .contains(
            "replication-link  Replication link cut (risks data loss)\n"
                + "    The database stays on the same node.\n"
                + "    Connections stay open; writes pause for up to 60 s.\n"
                + "    At most one outage. Delays of up to 5 s do not count.\n");
  }

  @Test
  void aDryRunPrintsEachPlanAsOneLineOfJson() throws IOException {
    var cli = new TestCli(home);
    cli.connector = (node, _, _) -> new CapturedNode(node.name(), Captures.DEBIAN_12, "healthy");
    cli.environment.put("FUTAGO_POSTGRES_PASSWORD", "secret");
    String spec = cli.example("--platform", "debian-corosync");

    TestCli.Result result = cli.run("drill", spec, "switchover,kill", "--dry-run", "--json");

    assertThat(result.status()).as(result.err()).isZero();
    assertThat(result.err()).isEmpty();
    List<JsonNode> plans = result.out().lines().map(JsonMapper.shared()::readTree).toList();
    assertThat(plans)
        .map(plan -> plan.get("drill").asString())
        .containsExactly("SWITCHOVER", "KILL");
    assertThat(plans.getFirst().at("/inject/0/node").asString()).isEqualTo("alice");
    assertThat(plans.getFirst().at("/inject/1/actions").toString()).contains("crm_resource --move");
  }

  @Tag("slow")
  @Test
  void severalInARowEndWithATable() {
    TestCli.Result result =
        new TestCli(home).run("drill", "--demo", "switchover,kill", "--count", "3", "--yes");

    assertThat(result.status()).as(result.out() + result.err()).isZero();
    assertThat(result.out())
        .containsPattern(
            "\ndrill +from +down \\(ms\\) +outages +longest \\(ms\\) +redundant after \\(s\\)")
        .containsPattern("\nswitchover +alice +\\d+ +\\d+ +\\d+ +[0-9.]+ +0 +yes +yes\n")
        .containsPattern("\nswitchover +2 +\\d+ +\\d+ +[0-9.]+ +0 +2/2\n")
        .containsPattern("\nkill +1 ")
        .endsWith(
            "Drills run: 3 of 3. As expected: 3. Cluster healthy afterward: 3. Rows lost: 0.\n");
  }
}
