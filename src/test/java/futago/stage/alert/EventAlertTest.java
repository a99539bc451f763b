package futago.stage.alert;

import static futago.stage.alert.AlertCluster.only;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The alerts about disk events.
@Tag("slow")
class EventAlertTest {
  private static final String NOTICES = "run/futago-health/notices.warnings";

  @TempDir private Path directory;
  private AlertCluster cluster;

  @BeforeEach
  void healthyCluster() throws Exception {
    cluster = new AlertCluster(directory).healthy();
  }

  private void rollBack(AlertNode node, long time) throws Exception {
    node.write(NOTICES, "event\trolled-back\t%d\t%s\t0\tpending\n".formatted(time, node.name()));
  }

  @Test
  void eachRollbackIsReportedOnceAndLaterForgotten() throws Exception {
    rollBack(cluster.alice, 2000);
    assertThat(only(cluster.after(10, 10, 10, 86_400))).contains("alice went back in time");

    rollBack(cluster.alice, 1990);
    assertThat(only(cluster.during(30))).containsOnlyOnce("back in time");

    cluster.alice.write(NOTICES, "");
    assertThat(cluster.after(10, 29 * 86_400)).isEmpty();
    assertThat(cluster.bob.file("run/futago-alert/problems")).content().doesNotContain("event");
  }

  @Test
  void aNodeThatHasLostItsAlertStateDoesNotRepeatTheAlert() throws Exception {
    rollBack(cluster.bob, 2000);
    assertThat(only(cluster.during(30))).contains("bob went back in time");

    cluster.bob.dies();
    Files.delete(cluster.bob.file("var/lib/futago-alert/kept"));
    cluster.checks("ok true ok", "ok false ok");
    cluster.flag("partitioned", true);
    assertThat(cluster.after(10)).isEmpty();
    cluster.flag("partitioned", false);
    assertThat(cluster.after(10, 600)).isEmpty();
  }

  @Test
  void aThawIsReportedOnce() throws Exception {
    cluster.bob.write(NOTICES, "event\tthawed\t2000\tbob\t/, /data\n");
    assertThat(only(cluster.after(10, 10, 600))).contains("bob stayed frozen", "(/, /data)");
  }

  @Test
  void damageInTheRepositoryIsReportedOnce() throws Exception {
    AlertNode active = cluster.alice;
    active.write(
        "usr/local/sbin/futago-backup",
        """
        #!/bin/sh
        printf '%%s\\n' 'now 1' 'waiting 0' 'backup A 1 %d 3 4' 'gap 1000 1500 restored' 'gap 2000 3000 missed' \\
          'damaged 20270101-010000F' 'damaged 20270101-010000F_20270102-010000D' end
        """
            .formatted(cluster.now()));
    assertThat(active.file("usr/local/sbin/futago-backup").toFile().setExecutable(true)).isTrue();

    var sent = new ArrayList<>(cluster.round(10, "data"));
    sent.addAll(cluster.after(10, 10, 600));
    sent.addAll(cluster.round(600, "data"));
    assertThat(only(sent))
        .contains("Backup 20270101-010000F cannot be restored", "WAL is missing or damaged")
        .doesNotContain("010000D");
  }

  @Test
  void aConflictIsUrgentUntilDrbdIsConnected() throws Exception {
    cluster.shows("healthy", "both: cs:Connected -> cs:StandAlone");
    for (AlertNode node : List.of(cluster.alice, cluster.bob)) {
      node.write(NOTICES, "warning\trollback-conflict\tnow\tbob\t?\n");
    }
    assertThat(only(cluster.after(10, 60, 10, 10)))
        .startsWith("The data disk of bob has gone back in time")
        .contains("Act now", "Compare both sides")
        .doesNotContain("reconnect");

    cluster.alice.write(NOTICES, "");
    cluster.bob.write(NOTICES, "");
    assertThat(cluster.after(10, 30)).isEmpty();
    cluster.shows("healthy");
    assertThat(only(cluster.after(10, 20)))
        .startsWith("Resolved: ")
        .contains("This is over: The data disk of bob");
  }
}
