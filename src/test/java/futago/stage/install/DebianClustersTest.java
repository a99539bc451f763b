package futago.stage.install;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import futago.engine.Confirmations;
import futago.engine.Plan;
import futago.engine.Refusal;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.engine.Runner;
import futago.engine.Stage;
import futago.engine.StepState;
import futago.remote.CommandResult;
import futago.remote.ScriptedNode;
import futago.spec.ClusterSpec;
import futago.stage.IsolatedHost;
import futago.stage.StageFixture;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Drops database clusters that Debian's real tools have created.
@Tag("backups")
class DebianClustersTest {
  private static final String TOKEN = "alice:postgresql/15/";

  private final ClusterSpec spec = StageFixture.input().spec();
  private final StepBuilder step = new DebianClusters(5432).step();
  private IsolatedHost host;

  @BeforeEach
  void startHost() throws IOException {
    host = new IsolatedHost();
  }

  @AfterEach
  void stopHost() throws IOException {
    host.close();
  }

  @Test
  void confirmingOneOfThreeClustersLeavesTheOthersIntact() throws Exception {
    for (String name : List.of("older", "old")) {
      createWithData(name);
      host.script("pg_ctlcluster 15 \"$1\" stop", name);
    }
    createWithData("main");

    assertThat(conflicts(apply()))
        .extracting(StepState.Conflict::subject)
        .containsExactly(TOKEN + "main", TOKEN + "old", TOKEN + "older");
    assertThat(conflicts(apply(TOKEN + "old")))
        .extracting(StepState.Conflict::subject)
        .containsExactly(TOKEN + "main", TOKEN + "older");
    assertThat(clusters()).containsExactly("main online", "old down", "older down");

    // As if the other two had appeared after the check.
    assertThat(dropConfirmed("old").status()).isZero();
    assertThat(dropEmpty().error()).contains("15/main was not dropped");
    assertThat(clusters()).containsExactly("main online", "older down");
    assertThat(host.sql("15/main", "postgres", "TABLE orders")).isEqualTo("order of main");

    assertThat(apply(TOKEN + "main", TOKEN + "older")).isInstanceOf(RunOutcome.Done.class);
    assertThat(clusters()).isEmpty();
    List.of("main", "old", "older")
        .forEach(name -> assertThat(dump(name)).contains("order of " + name));
  }

  @Test
  void aServerOnAnotherPortKeepsRunningAndOneThatNeverStartsIsKept() throws Exception {
    createWithData("retired");
    host.script(
        "pg_ctlcluster 15 retired stop && echo manual >/etc/postgresql/15/retired/start.conf");
    host.script("pg_createcluster --start --port 5440 15 beside -- --no-sync");
    create("unused");

    assertThat(apply()).isInstanceOf(RunOutcome.Done.class);

    assertThat(clusters()).containsExactly("beside online", "retired down");
  }

  @Test
  void theDumpHasEveryRowThatWasCommitted() throws Exception {
    createWithData("main");
    host.script(
        """
        su postgres -c 'n=0; while [ -d /etc/postgresql/15/main ]; do n=$((n + 1))
          psql -Xq -c "INSERT INTO orders VALUES ($n)" && echo $n; done' >/run/committed 2>/dev/null </dev/null &
        timeout 60 sh -c 'until [ -s /run/committed ]; do sleep 0.1; done'
        """);

    assertThat(apply(TOKEN + "main")).isInstanceOf(RunOutcome.Done.class);

    assertThat(dump("main").lines())
        .containsAll(host.script("cat /run/committed").lines().toList());
  }

  @Test
  void aClusterThatChangedWhileThePromptWasOpenIsKept() throws Exception {
    createWithData("main");
    Confirmations shown = Confirmations.ofShown(conflicts(apply()));
    host.script("pg_dropcluster --stop 15 main && sleep 1");
    createWithData("main");
    shown = Confirmations.ofShown(conflicts(apply(shown)));
    host.sql("15/main", "postgres", "CREATE DATABASE payroll");
    shown = Confirmations.ofShown(conflicts(apply(shown)));
    assertThat(clusters()).containsExactly("main online");

    host.sql("15/main", "postgres", "INSERT INTO orders VALUES ('an ordinary write')");
    assertThat(apply(shown)).isInstanceOf(RunOutcome.Done.class);
  }

  @Test
  void aClusterWithoutTablesInItsFirstDatabaseIsNotAlwaysEmpty() throws Exception {
    create("main");
    for (String[] change :
        new String[][] {
          {"postgres", "CREATE FUNCTION f() RETURNS int RETURN 1", "DROP FUNCTION f"},
          {"postgres", "SELECT lo_create(1)", "SELECT lo_unlink(1)"},
          {"postgres", "CREATE ROLE clerk", "DROP ROLE clerk"},
          {"template1", "CREATE UNLOGGED TABLE t ()", "DROP TABLE t"}
        }) {
      host.sql("15/main", change[0], change[1]);
      assertThat(conflicts(apply())).as(change[1]).hasSize(1);
      assertThat(dropEmpty().succeeded()).as(change[1]).isFalse();
      host.sql("15/main", change[0], change[2]);
    }
    host.sql("15/main", "postgres", "CREATE TEMPORARY TABLE harmless ()");
    assertThat(apply()).isInstanceOf(RunOutcome.Done.class);
    assertThat(clusters()).isEmpty();
  }

  @Test
  void aClusterThatCannotBeDumpedInFullKeepsRunning() {
    createWithData("main");
    host.script("mkdir /var/lib/futago && mount -t tmpfs -o size=4k none /var/lib/futago");
    host.sql("15/main", "postgres", "INSERT INTO orders VALUES (repeat('x', 100000))");
    assertThat(dropConfirmed("main").error()).contains("could not be dumped");

    host.script("umount /var/lib/futago");
    host.sql("15/main", "postgres", "CREATE DATABASE closed ALLOW_CONNECTIONS false");
    assertThat(dropConfirmed("main").error()).contains("the dump would omit closed");

    assertThat(host.sql("15/main", "postgres", "SELECT count(*) FROM orders")).isEqualTo("2");
  }

  private void create(String name) {
    host.script("pg_createcluster --start --port 5432 15 \"$1\" -- --no-sync", name);
  }

  private void createWithData(String name) {
    create(name);
    host.sql("15/" + name, "postgres", "CREATE TABLE orders AS SELECT 'order of " + name + "'");
  }

  private List<String> clusters() {
    return host.script("pg_lsclusters -h | awk '{ print $2, $4 }'").lines().toList();
  }

  private String dump(String name) {
    return host.script("cat /var/lib/futago/backup/postgresql-15-\"$1\".*.sql", name);
  }

  private CommandResult dropConfirmed(String name) {
    var conflict = new StepState.Conflict(Message.of("ui.ok"), TOKEN + name);
    return host.run((Run) step.conflictCleanup(spec.firstNode(), conflict).getFirst());
  }

  private CommandResult dropEmpty() {
    return host.run((Run) step.actions(spec.firstNode()).getFirst());
  }

  private RunOutcome apply(String... tokens) throws Exception {
    return apply(Confirmations.of(Set.of(tokens)));
  }

  private RunOutcome apply(Confirmations confirmations) throws Exception {
    return new Runner(
            new Plan(spec, List.of(new Stage("install", List.of(step)))),
            Map.of("alice", host.node("alice"), "bob", new ScriptedNode("bob")),
            _ -> {},
            RunOptions.defaults().confirming(confirmations),
            Clock.systemUTC())
        .run();
  }

  private static List<StepState.Conflict> conflicts(RunOutcome outcome) {
    assertThat(outcome).isInstanceOf(RunOutcome.Refused.class);
    return ((RunOutcome.Refused) outcome).refusals().stream().map(Refusal::conflict).toList();
  }
}
