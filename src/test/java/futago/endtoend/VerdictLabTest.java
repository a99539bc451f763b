package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests health verdicts and repairs that the fault matrix does not cover, on a [FaultLab].
@Tag("faults")
class VerdictLabTest {
  private static final Duration DEADLINE = Duration.ofMinutes(5);

  @RegisterExtension static final FaultLab LAB = new FaultLab();

  private LabCluster cluster;
  private LabInspector inspector;
  private String active;
  private String standby;

  @BeforeEach
  void healthyCluster() throws Exception {
    cluster = LAB.cluster();
    inspector = new LabInspector(cluster);
    awaitCheck(0, "All is well");
    active = inspector.active();
    standby = TwoHosts.peerOf(active);
  }

  @Test
  void aForgottenBanIsNamed() throws Exception {
    cluster.runOrFail(active, "crm configure location avoid group_pgsql -inf: " + standby);
    try {
      awaitCheck(1, standby + " cannot take over: the constraint avoid");
    } finally {
      cluster.runOrFail(active, "cibadmin --delete --xml-text '<rsc_location id=\"avoid\"/>'");
    }
  }

  @Test
  void aDeadDatabaseThatPacemakerShowsAsStartedIsCriticalUntilCleanup() throws Exception {
    String monitor =
        "cibadmin --modify --xml-text '<op id=\"pgsql-monitor-1s\" enabled=\"%s\"/>' &&"
            + " crm_resource --wait";
    cluster.runOrFail(active, monitor.formatted(false));
    try {
      awaitCheck(1, "Pacemaker is not monitoring pgsql on " + active);
      cluster.runOrFail(active, "pkill -KILL -x postgres");
      awaitCheck(2, "The database is down");
      assertThat(cluster.on(active, "crm_mon -1")).containsPattern("pgsql.*Started " + active);

      futago("cleanup", "--yes");

      assertThat(inspector.sql("SELECT 1")).isEqualTo("1");
    } finally {
      cluster.runOrFail(active, monitor.formatted(true));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theLosingSideOfASplitBrainIsSaved(boolean fitsTheSystemDisk) throws Exception {
    if (!fitsTheSystemDisk) {
      cluster.runOrFail(
          standby, "mount --mkdir -t tmpfs -o size=118m none /var/lib/futago-split-brain");
    }

    cluster.runOnBothOrFail(
        PacketDrops.begin(
            "ip_proto udp", "ip_proto tcp dst_port 7788", "ip_proto tcp src_port 7788"));
    try {
      for (String node : List.of(active, standby)) {
        String write =
            "cd /; runuser -u postgres -- psql -X -d app -c 'CREATE TABLE only_on_%s AS SELECT 4711'"
                .formatted(node);
        LabCluster.await(
            node + " writes", DEADLINE, () -> cluster.on(node, write).equals("SELECT 1"));
      }
    } finally {
      cluster.runOnBothOrFail(PacketDrops.END);
    }
    awaitCheck(2, "split brain");

    futago("repair", "--discard", standby, "--save", "--wait", "5m");

    assertThat(
            fitsTheSystemDisk
                ? cluster.on(standby, "zcat /var/lib/futago-split-brain/*.sql.gz")
                : cluster.on(active, "zcat /mnt/pgsql-data/futago-split-brain/*.sql.gz"))
        .contains("only_on_" + standby, "4711");
    assertThat(
            inspector.sql(
                "SELECT string_agg(tablename, ' ') FROM pg_tables WHERE tablename LIKE 'only_on%'"))
        .isEqualTo("only_on_" + active);
    inspector.sql("DROP TABLE only_on_" + active);
    awaitCheck(0, "All is well");
  }

  private void futago(String command, String... options) throws Exception {
    LabCluster.Result result = cluster.futago(LabCluster.words(command, LAB.spec(), options));
    assertThat(result.status()).as(result.output()).isZero();
  }

  private void awaitCheck(int status, String words) throws Exception {
    LabCluster.await(
        words,
        DEADLINE,
        () -> {
          LabCluster.Result result =
              cluster.futago(LabCluster.words("status", LAB.spec(), "--check"));
          LabCluster.log(result.output().strip());
          return result.status() == status && result.output().contains(words);
        });
  }
}
