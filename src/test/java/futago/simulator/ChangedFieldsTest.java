package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.operation.build.Site;
import futago.practice.simulation.SimulationAccess;
import futago.simulator.machine.BlockDevice;
import futago.simulator.machine.BlockDevices;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.stage.AppliedSpec;
import futago.stage.Change;
import futago.stage.Change.Impact;
import futago.stage.Changes;
import futago.text.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Changes each field of `cluster.json` on a running simulated cluster. A change is either applied,
/// with the impact that was announced, or refused before anything is touched.
///
/// The {@link ClusterLivesTest} tables `changes`, `second-network`, `switches` and `witness` cover
/// the remaining fields. Backups and alerts are not simulated, so lab tests cover their fields.
@Tag("slow")
@Timeout(600)
class ChangedFieldsTest {
  private static final Texts TEXTS = Texts.in(Locale.ENGLISH);
  private static final String SERVER = "/mnt/pgsql-data/data/postmaster.pid";

  /// @param edit as for [SpecChange]
  /// @param evidence a command on the active node that succeeds only after the change
  private record Case(String field, Impact impact, String edit, String evidence) {}

  private static final List<Case> POSSIBLE =
      List.of(
          new Case(
              "postgresql.clients",
              Impact.NONE,
              "/postgresql/clients \"192.168.137.0/24, 10.9.0.0/16\"",
              "grep 10.9.0.0/16 $data/pg_hba.conf"),
          new Case(
              "postgresql.clients",
              Impact.NONE,
              "/postgresql/clients \"192.168.0.0/16\"",
              "! grep 10.9.0.0/16 $data/pg_hba.conf"),
          new Case(
              "postgresql.tls",
              Impact.NONE,
              "/postgresql/tls \"required\"",
              "grep ^hostssl $data/pg_hba.conf"),
          new Case(
              "postgresql.database",
              Impact.NONE,
              "/postgresql/database \"shop\"",
              "grep shop $data/global/databases"),
          new Case(
              "postgresql.owner",
              Impact.NONE,
              "/postgresql/owner \"keeper\"",
              "grep keeper $data/global/roles"),
          new Case(
              "postgresql.superuser",
              Impact.NONE,
              "/postgresql/superuser \"local\"",
              "grep reject$ $data/pg_hba.conf"),
          new Case(
              "postgresql.otherSuperusers",
              Impact.NONE,
              "/postgresql/otherSuperusers \"local\"",
              "grep futago_superusers $data/pg_hba.conf"),
          new Case(
              "work_mem",
              Impact.NONE,
              "/postgresql/settings {\"work_mem\": \"32MB\"}",
              "grep 32MB $data/postgresql.conf"),
          new Case(
              "work_mem", Impact.NONE, "/postgresql/settings", "! grep 32MB $data/postgresql.conf"),
          new Case(
              "failover.recoverySeconds",
              Impact.NONE,
              "/failover {\"recoverySeconds\": 3}",
              "grep 384MB $data/postgresql.conf"),
          new Case(
              "failover.pingTargets",
              Impact.NONE,
              "/failover/pingTargets \"192.168.137.1\"",
              "grep -F \"'192.168.137.1'\" /usr/local/lib/futago-guard/settings.sh"),
          new Case(
              "drbd.resyncRate",
              Impact.NONE,
              "/drbd/resyncRate \"80M\"",
              "grep 80M /etc/drbd.d/pgsql.res"),
          new Case(
              "drbd.port",
              Impact.NONE,
              "/drbd/port 7799",
              "grep :7799 /etc/drbd.d/pgsql.res && grep cs:Connected /proc/drbd"),
          new Case(
              "postgresql.port", Impact.RESTART, "/postgresql/port 5433", "ss -ltn | grep :5433"),
          new Case(
              "virtualIp.address",
              Impact.RESTART,
              "/virtualIp/address \"192.168.137.222\"",
              "ip -o addr show | grep 137.222 && ! ip -o addr show | grep 137.201 && grep 137.222"
                  + " $data/server.crt"),
          new Case(
              "virtualIp.prefix",
              Impact.RESTART,
              "/virtualIp/prefix 23",
              "ip -o addr show | grep 137.222/23"),
          new Case(
              "name",
              Impact.OUTAGE,
              "/name \"twins\"",
              "grep twins /etc/corosync/corosync.conf && grep twins $data/server.crt"));

  private static final Map<String, String> IMPOSSIBLE =
      Map.of(
          "postgresql.version", "/postgresql/version \"16\"",
          "drbd.resource", "/drbd/resource \"data\"",
          "drbd.device", "/drbd/device \"/dev/drbd1\"",
          "drbd.mount", "/drbd/mount \"/srv/pg\"",
          "nodes[0].disk", "/drbd/disk/device \"/dev/sdc1\"");

  @Test
  void eachPossibleChangeIsAppliedAsAnnounced() throws Exception {
    try (var cluster = new SimulatedCluster(PlatformName.DEBIAN_COROSYNC)) {
      cluster.apply();
      var work = new ClusterWork(cluster, cluster.simulation.password());
      ClusterSpec spec = cluster.simulation.spec();
      for (Case each : POSSIBLE) {
        spec = SpecChange.of(spec, each.edit());
        Optional<String> activeBefore = cluster.read().groupOn();
        String server = cluster.command(activeBefore.orElseThrow(), "cat", SERVER);

        assertThat(changes(cluster, spec))
            .as(each.edit())
            .anyMatch(
                change -> change.field().equals(each.field()) && change.impact() == each.impact());
        String result = work.apply(spec, "");
        // After Corosync has restarted on both nodes, Pacemaker can start the database on either.
        // If it has moved, Futago must say that the change is incomplete and must be applied again.
        if (each.impact() == Impact.OUTAGE && !cluster.read().groupOn().equals(activeBefore)) {
          assertThat(result).as(each.edit()).startsWith("pacemaker.in-effect");
          result = work.apply(spec, "");
        }
        assertThat(result).as(each.edit()).isEqualTo("done\n");

        String active = cluster.read().groupOn().orElseThrow();
        cluster.command(active, "sh", "-c", "data=/mnt/pgsql-data/data; " + each.evidence());
        assertThat(cluster.command(active, "cat", SERVER).equals(server))
            .as("the server kept running through " + each.edit())
            .isEqualTo(each.impact() == Impact.NONE);
        assertThat(changes(cluster, spec)).as(each.edit()).isEmpty();
        assertThat(work.apply(spec, "")).as(each.edit()).isEqualTo("nothing to do\n");
      }
      cluster.everythingIsModelled();
    }
  }

  /// `recorded` is false for a cluster built by an earlier release, which did not record the
  /// applied spec.
  @ParameterizedTest
  @CsvSource({"DEBIAN_COROSYNC, true", "DEBIAN_COROSYNC, false", "EL_COROSYNC, false"})
  void eachImpossibleChangeIsRefusedWithItsReason(PlatformName platform, boolean recorded)
      throws Exception {
    try (var cluster = new SimulatedCluster(platform)) {
      cluster.apply();
      for (String node : recorded ? List.<String>of() : List.of("alice", "bob")) {
        cluster.command(node, "rm", AppliedSpec.RECORD);
      }
      var work = new ClusterWork(cluster, cluster.simulation.password());
      assertThat(changes(cluster, cluster.simulation.spec())).isEmpty();
      assertRenamingANodeIsImpossible(cluster);
      for (Map.Entry<String, String> each : IMPOSSIBLE.entrySet()) {
        ClusterSpec spec = SpecChange.of(cluster.simulation.spec(), each.getValue());

        Change change =
            changes(cluster, spec).stream()
                .filter(it -> it.field().equals(each.getKey()))
                .findFirst()
                .orElseThrow();

        assertThat(change.impact()).isEqualTo(Impact.IMPOSSIBLE);
        assertThat(work.apply(spec, ""))
            .contains(TEXTS.format(change.describe()))
            .endsWith("[1]\n");
      }
    }
  }

  /// `ChangesLabTest` covers replacing a detached disk.
  @Test
  void aDiskThatIsStillAttachedIsNotReplaced() throws Exception {
    try (var cluster = new SimulatedCluster(PlatformName.DEBIAN_COROSYNC)) {
      cluster.apply();
      cluster
          .simulation
          .machine("bob")
          .part(BlockDevices.class)
          .add(new BlockDevice("/dev/sdc1", 1L << 30));
      var work = new ClusterWork(cluster, cluster.simulation.password());
      ClusterSpec spec =
          SpecChange.of(cluster.simulation.spec(), "/nodes/1/disk {\"device\": \"/dev/sdc1\"}");

      assertThat(changes(cluster, spec))
          .singleElement()
          .matches(change -> change.impact() == Impact.NONE);
      assertThat(work.apply(spec, "")).contains("bob: DRBD is still using the old disk /dev/sdb1");
      assertThat(cluster.command("bob", "cat", "/etc/drbd.d/pgsql.res"))
          .doesNotContain("/dev/sdc1");
    }
  }

  @Test
  void aRemovedNetworkAndAnOldPortLoseTheirFirewalldRules() throws Exception {
    try (var cluster = new SimulatedCluster(PlatformName.EL_COROSYNC)) {
      var work = new ClusterWork(cluster, cluster.simulation.password());
      ClusterSpec spec = cluster.simulation.spec();
      work.apply(SpecChange.of(spec, "/postgresql/clients \"192.168.137.0/24, 10.9.0.0/16\""), "");
      assertThat(cluster.command("bob", "firewall-cmd", "--list-rich-rules"))
          .contains("10.9.0.0/16");

      assertThat(work.apply(SpecChange.of(spec, "/postgresql/port 5433"), "")).isEqualTo("done\n");

      assertThat(cluster.command("bob", "firewall-cmd", "--permanent", "--list-rich-rules"))
          .contains("5433")
          .doesNotContain("10.9.0.0/16", "5432");
    }
  }

  /// Checks only the reported change. Simulated hosts are reached by name, so a spec with a renamed
  /// node cannot be applied.
  private static void assertRenamingANodeIsImpossible(SimulatedCluster cluster) throws Exception {
    ClusterSpec renamed = SpecChange.of(cluster.simulation.spec(), "/nodes/1/name \"carol\"");
    try (var access = new SimulationAccess(cluster.simulation);
        Site site = access.open()) {
      assertThat(new Changes(site.survey().hostFacts().applied(), renamed).all())
          .singleElement()
          .matches(change ->
              change.field().equals("nodes[1].name") && change.impact() == Impact.IMPOSSIBLE);
    }
  }

  private static List<Change> changes(SimulatedCluster cluster, ClusterSpec spec) throws Exception {
    try (var access = new SimulationAccess(cluster.simulation);
        Site site = access.open(spec)) {
      return site.changes();
    }
  }
}
