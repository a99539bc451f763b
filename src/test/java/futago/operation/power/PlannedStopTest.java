package futago.operation.power;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cli.context.ExitStatus;
import futago.cluster.reading.CapturedCluster;
import futago.operation.PoweredHosts;
import futago.remote.ScriptedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs `futago stop` and `futago start` on scripted hosts.
@Timeout(30)
class PlannedStopTest {
  private static final String CAPTURE =
      "src/test/resources/cluster/pacemaker-2.1.5/%s/%s.crm_mon.xml";

  @TempDir private Path home;

  private TestCli.Result run(PoweredHosts cluster, String command) throws IOException {
    return cluster.hosts.run(new TestCli(home), home, List.of(command.split(" ")));
  }

  private String succeeds(PoweredHosts cluster, String command) throws IOException {
    TestCli.Result result = run(cluster, command);
    assertThat(result.status()).as(result.toString()).isZero();
    return result.out() + result.err();
  }

  private void assertRefused(PoweredHosts cluster, String command, String why) throws IOException {
    TestCli.Result result = run(cluster, command + " --wait 0");
    assertThat(result.status()).as(result.toString()).isEqualTo(ExitStatus.REFUSED);
    assertThat(result.err()).contains(why);
    assertThat(cluster.log).isEmpty();
  }

  /// Adds a node attribute for alice to both nodes' views.
  private static PoweredHosts withAttribute(String state, String attribute) throws IOException {
    var cluster = new PoweredHosts(state);
    for (ScriptedNode node : List.of(cluster.hosts.alice, cluster.hosts.bob)) {
      String xml = Files.readString(Path.of(CAPTURE.formatted(state, node.name())));
      node.answers(
          "crm_mon.xml",
          0,
          xml.replaceFirst(
              "<attribute ", "<attribute name=\"" + attribute + "\" value=\"true\"/>$0"));
    }
    return cluster;
  }

  @Test
  void theDatabaseStopsFirstAndCorosyncLast() throws IOException {
    var cluster = new PoweredHosts("healthy");
    cluster
        .hosts
        .alice
        .does("--lifetime reboot", () -> cluster.log.add("forbid"))
        .does("events2", () -> cluster.log.add("demoted"))
        .does("dstate", () -> cluster.log.add("equal"));

    assertThat(succeeds(cluster, "stop --yes"))
        .contains("Both disks have the same data")
        .doesNotContain("Warning");

    assertThat(cluster.log.subList(0, 2))
        .containsOnly("alice stop futago-alert", "bob stop futago-alert");
    assertThat(cluster.log.subList(2, 7))
        .containsExactly(
            "forbid", "demoted", "equal", "bob stop pacemaker", "alice stop pacemaker");
    assertThat(cluster.log.subList(7, cluster.log.size()))
        .containsOnly("alice stop corosync", "bob stop corosync");
    assertThat(cluster.hosts.alice.commands())
        .anyMatch(line -> line.endsWith("futago-stop ms_drbd bob alice"))
        .noneMatch(line -> line.contains("poweroff"));
  }

  @Test
  void aStoppedClusterSaysSoAndCanStillBePoweredOff() throws IOException {
    PoweredHosts cluster = PoweredHosts.stopped();

    assertThat(run(cluster, "status").out())
        .contains("The cluster is stopped on both nodes", "futago start");
    assertThat(succeeds(cluster, "stop --yes")).contains("Nothing to do");
    succeeds(cluster, "stop --power-off --yes");

    cluster.hosts.both(node ->
        assertThat(node.commands()).singleElement().asString().endsWith("systemctl poweroff"));
  }

  @Test
  void hostsThatOnlyHaveThePackagesAreNoStoppedCluster() throws IOException {
    PoweredHosts cluster = PoweredHosts.stopped();
    cluster.hosts.both(node -> node.answers("health-unit", 0, "").answers("cluster-built", 1, ""));

    assertThat(run(cluster, "status").out()).doesNotContain("futago start");
    assertRefused(cluster, "start", "not part of a cluster that Futago has built");
  }

  @Test
  void aFailedStopResumesTheAlertsAndPowersNothingOff() throws IOException {
    var cluster = new PoweredHosts("healthy");
    cluster.hosts.bob.on("systemctl stop pacemaker", 1, "Job canceled");

    assertThat(run(cluster, "stop --power-off --yes").status()).isEqualTo(ExitStatus.FAILED);

    assertThat(cluster.log).endsWith("bob start futago-alert", "alice start futago-alert");
    assertThat(cluster.hosts.alice.commands()).noneMatch(line -> line.contains("poweroff"));
  }

  @Test
  void theSameCommandFinishesAnInterruptedStop() throws IOException {
    var cluster = new PoweredHosts("offline-bob");
    cluster.stop(cluster.hosts.bob, List.of("pacemaker", "futago-alert"));
    cluster.stop(cluster.hosts.alice, List.of("futago-alert"));

    assertThat(succeeds(cluster, "stop --yes"))
        .contains("cannot confirm")
        .doesNotContain("same data");

    assertThat(cluster.log)
        .containsExactlyInAnyOrder(
            "alice stop pacemaker", "alice stop corosync", "bob stop corosync");
  }

  @Test
  void startUndoesAnInterruptedStopThatStatusReports() throws IOException {
    PoweredHosts cluster = withAttribute("moving-demoted", "futago-stop");
    assertThat(run(cluster, "status").out()).contains("planned stop", "futago start");
    String healthy = Files.readString(Path.of(CAPTURE.formatted("healthy", "alice")));
    cluster.hosts.both(node ->
        node.does(
            "--node " + node.name() + " --lifetime reboot --name futago-stop --delete",
            () -> CapturedCluster.replay("healthy", node.answers("crm_mon.xml", 0, healthy))));

    assertThat(succeeds(cluster, "start")).contains("The database is running on alice");
  }

  @Test
  void anotherNodeAttributeIsNoStop() throws IOException {
    PoweredHosts cluster = withAttribute("healthy", "futago-stopwatch");

    assertThat(run(cluster, "status").out()).doesNotContain("planned stop");
    assertThat(succeeds(cluster, "start")).contains("Nothing to do");
  }

  @Test
  void aNodeWithoutQuorumStopsWithItsConfigurationUnchanged() throws IOException {
    var cluster = new PoweredHosts("started-alone");
    cluster.hosts.withoutAlice();

    assertThat(succeeds(cluster, "stop --yes"))
        .contains("alice is not responding", "stopped on bob.");

    assertThat(cluster.hosts.bob.commands()).noneMatch(line -> line.contains("cibadmin"));
    assertThat(cluster.log)
        .containsExactly("bob stop futago-alert", "bob stop pacemaker", "bob stop corosync");
  }

  @ParameterizedTest
  @CsvSource({
    "maintenance-mode, maintenance mode",
    "split-brain-both-primary, split brain",
    "stop-failed-blocked, not managing"
  })
  void aStopThatWouldLeaveSomethingRunningIsRefused(String state, String why) throws IOException {
    assertRefused(new PoweredHosts(state), "stop", why);
  }

  @Test
  void aResynchronizationDoesNotHoldUpTheStop() throws IOException {
    assertThat(succeeds(new PoweredHosts("drbd-syncing"), "stop --yes"))
        .contains("cannot confirm")
        .doesNotContain("same data");
  }

  @Test
  void anUnreachableMemberIsNotTakenToBeOff() throws IOException {
    var cluster = new PoweredHosts("healthy");
    cluster.hosts.withoutAlice();

    assertRefused(cluster, "stop", "alice is a cluster member");
  }

  @Test
  void aStopThatWouldWaitForFencingIsRefused() throws IOException {
    var cluster = new PoweredHosts("started-alone");
    cluster.hosts.withoutAlice();
    String alone = Files.readString(Path.of(CAPTURE.formatted("started-alone", "bob")));
    cluster.hosts.bob.answers(
        "crm_mon.xml",
        0,
        alone
            .replace("with_quorum=\"false\"", "with_quorum=\"true\"")
            .replaceFirst("(name=\"alice\".*unclean=)\"false\"", "$1\"true\""));

    assertRefused(cluster, "stop", "stonith_admin --confirm alice");
  }

  @Test
  void aStoppedNodeDoesNotVouchForItsSilentPeer() throws IOException {
    PoweredHosts cluster = PoweredHosts.stopped();
    cluster.hosts.withoutAlice();

    assertThat(succeeds(cluster, "stop --yes")).contains("alice is not responding");
  }

  @Test
  void anUnknownServiceStateIsNotTakenForStopped() throws IOException {
    var cluster = new PoweredHosts("healthy");
    cluster.hosts.bob.answers("services", 0, "pacemaker  not-found");

    assertRefused(cluster, "stop", "bob");
  }

  @Test
  void theAlertsResumeAfterTheDatabaseHasStarted() throws IOException {
    PoweredHosts cluster = PoweredHosts.stopped();
    cluster
        .hosts
        .withWitness()
        .alice
        .does("cancel_wait_for_all", () -> cluster.log.add("without the witness"))
        .does("cibadmin --delete", () -> cluster.log.add("database"));

    assertThat(succeeds(cluster, "start")).contains("The database is running on alice");

    assertThat(cluster.log.subList(0, 2))
        .allMatch(line -> line.endsWith("start corosync pacemaker corosync-qdevice"));
    assertThat(cluster.log.subList(2, 4)).containsExactly("without the witness", "database");
    assertThat(cluster.log.subList(4, 6))
        .containsOnly("alice start futago-alert", "bob start futago-alert");
  }

  @Test
  void oneNodeStartsButIsNeverGivenQuorum() throws IOException {
    PoweredHosts cluster = PoweredHosts.stopped();
    cluster.hosts.withWitness().withoutAlice();

    TestCli.Result result = run(cluster, "start --wait 0");

    assertThat(result.status()).isEqualTo(ExitStatus.REFUSED);
    assertThat(result.err()).contains("cannot start without alice", "serve-old-data");
    assertThat(cluster.hosts.bob.commands())
        .containsExactly(
            "systemctl start corosync pacemaker corosync-qdevice", "systemctl start futago-alert");
  }
}
