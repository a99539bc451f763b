package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.ClusterHealth;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.PacemakerView;
import futago.operation.action.ActionRequest;
import futago.platform.ClusterShell;
import futago.platform.Platforms;
import futago.spec.PlatformName;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that status and switchover work on a cluster whose resource names differ from Futago's.
@Tag("slow")
class ForeignClusterTest {
  @ParameterizedTest
  @EnumSource(names = {"EL6_HEARTBEAT", "DEBIAN_COROSYNC"})
  @Timeout(180)
  void isMovedByItsOwnNames(PlatformName platform) throws Exception {
    try (var cluster = new SimulatedCluster(platform)) {
      cluster.apply();
      rename(cluster, Platforms.planned(platform, cluster.simulation.spec()).shell());
      ClusterStatus before =
          cluster.until("it is whole again", status -> ClusterHealth.of(status).healthy());
      assertThat(ClusterHealth.of(before).foreign()).isTrue();
      String home = before.groupOn().orElseThrow();

      ClusterStatus moved = cluster.act(new ActionRequest.Switchover(Optional.empty())).after();

      String away = home.equals("alice") ? "bob" : "alice";
      assertThat(moved.groupOn()).contains(away);
      assertThat(moved.virtualIpOn()).contains(away);
      assertThat(cluster.act(new ActionRequest.Standby(away)).after().groupOn()).contains(home);
      cluster.everythingIsModelled();
    }
  }

  /// Stops all resources and reloads the configuration with different resource names.
  private static void rename(SimulatedCluster cluster, ClusterShell shell) throws Exception {
    for (String node : new String[] {"alice", "bob"}) {
      cluster.command("alice", shell.standby(node).argv().toArray(String[]::new));
    }
    cluster.until(
        "nothing runs",
        status ->
            status.currentView().stream()
                .flatMap(PacemakerView::primitives)
                .allMatch(each -> each.nodes().isEmpty()));
    var files = cluster.simulation.machine("alice").files();
    String names =
        files
            .text("/etc/futago/pgsql.crm")
            .orElseThrow()
            .replace("group_pgsql", "db")
            .replace("ms_drbd", "disk")
            .replace("filesystem", "files")
            .replace("ipaddr", "address");
    files.write("/root/others.crm", names.getBytes(StandardCharsets.UTF_8), "root");
    cluster.command("alice", "crm", "configure", "load", "replace", "/root/others.crm");
    for (String node : new String[] {"alice", "bob"}) {
      cluster.command("alice", shell.online(node).argv().toArray(String[]::new));
    }
  }
}
