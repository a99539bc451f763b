package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Measures an older release on the recommended cluster that it has built, and then this version on
/// the same cluster. `-Dfutago.lab.builtBy=COMMAND` names that release.
@Tag("benchmark")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReleaseComparisonBenchmark {
  private static final int RUNS = 3;
  private static final int LARGE_TABLE_ROWS = 500_000;

  @RegisterExtension private static final RecommendedCluster CLUSTER = RecommendedCluster.asBuilt();

  private static Path spec;
  private static String restorePoint;

  @BeforeAll
  static void stopTheApplication() throws Exception {
    CLUSTER.application().close();
    spec = CLUSTER.specFile();
  }

  /// The large table has a database of its own, which a restore of the small one leaves out. The
  /// last commit stands for the mistake that a restore undoes.
  private static void backUpALargeTable(Path program) throws Exception {
    CLUSTER.asSuperuser("DROP DATABASE IF EXISTS bulk");
    CLUSTER.asSuperuser("CREATE DATABASE bulk");
    sql(
        "bulk",
        "CREATE TABLE large AS SELECT n, repeat(md5(n::text), 3) FROM generate_series(1, %d) n"
            .formatted(LARGE_TABLE_ROWS));
    succeeds(program, "backup");
    sql("app", "SELECT pg_sleep(1), txid_current()");
    restorePoint = sql("app", "SELECT now()");
    sql("app", "SELECT txid_current()");
  }

  @Test
  @Order(1)
  void theOlderRelease() throws Exception {
    measure("the older release", LabCluster.OLDER_RELEASE.orElseThrow());
  }

  @Test
  @Order(2)
  void thisVersion() throws Exception {
    String serverStart = CLUSTER.client().serverStartTime();
    succeeds(LabCluster.COMMAND, "apply");
    assertThat(CLUSTER.client().serverStartTime()).isEqualTo(serverStart);

    measure("this version", LabCluster.COMMAND);
  }

  private static void measure(String name, Path program) throws Exception {
    backUpALargeTable(program);
    var status = new Samples();
    var apply = new Samples();
    var small = new Samples();
    var large = new Samples();
    for (int run = 0; run < RUNS; run++) {
      status.add(seconds(succeeds(program, "status")));
      LabCluster.Result unchanged = succeeds(program, "apply");
      assertThat(unchanged.output()).contains("Nothing to do");
      apply.add(seconds(unchanged));
      small.add(restore(program, "app", "film_actor"));
      large.add(restore(program, "bulk", "large"));
    }
    log(
        "measured: %s: status %s, apply %s, small table %s, large table %s"
            .formatted(name, status, apply, small, large));
    String active = CLUSTER.client().servingHost();
    LabMachines.inParallel(
        CLUSTER.nodes(),
        node ->
            log(
                "measured: %s: idle %s node: %s"
                    .formatted(
                        name,
                        node.equals(active) ? "active" : "standby",
                        IdleCost.measure(CLUSTER.cluster(), node, RUNS))));
  }

  /// The rows come back beside the table, and are dropped again for the next run.
  private static double restore(Path program, String database, String table) throws Exception {
    LabCluster.Result result =
        succeeds(
            program, "restore", "--to", restorePoint, "--database", database, "--table", table);
    String restored =
        sql(
            database,
            "SELECT relname FROM pg_class WHERE relkind = 'r' AND relname ~ '^%s_[0-9]'"
                .formatted(table));
    String count = "SELECT count(*) FROM ";
    assertThat(sql(database, count + restored)).isEqualTo(sql(database, count + table));
    sql(database, "DROP TABLE " + restored);
    return seconds(result);
  }

  private static String sql(String database, String statement) throws Exception {
    return new LabInspector(CLUSTER.cluster()).sqlIn(database, statement);
  }

  private static LabCluster.Result succeeds(Path program, String command, String... options)
      throws Exception {
    LabCluster.Result result =
        CLUSTER
            .cluster()
            .run(program, RecommendedCluster.SECRETS, LabCluster.words(command, spec, options));
    assertThat(result.status()).as(result.output()).isZero();
    return result;
  }

  private static double seconds(LabCluster.Result result) {
    return result.duration().toMillis() / 1000.0;
  }
}
