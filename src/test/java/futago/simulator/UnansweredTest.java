package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import futago.command.Secret;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.engine.Runner;
import futago.operation.Proposal;
import futago.operation.action.ActionRequest;
import futago.operation.build.HostSurvey;
import futago.operation.build.Site;
import futago.practice.simulation.SimulationAccess;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.PassingNode;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.simulator.Troubles.State;
import futago.simulator.Troubles.Trouble;
import futago.simulator.machine.BlockDevices;
import futago.simulator.machine.Machine;
import futago.spec.PlatformName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests that no data is lost when the programs that probes call fail.
///
/// This covers a database that `remove` has kept, a foreign cluster or disk, and the data on both
/// nodes of a running cluster.
@Timeout(3600)
class UnansweredTest {
  private static final Secret PASSWORD = Secret.of("a password of postgres's");
  private static final String DISK = "/dev/sdb1";
  private static final String COROSYNC = "/etc/corosync/corosync.conf";

  /// Programs whose results decide whether a disk is overwritten or a file is replaced.
  private static final Set<String> DANGEROUS =
      Set.of(
          "blkid",
          "wipefs",
          "lsblk",
          "blockdev",
          "drbdadm",
          "drbdmeta",
          "cibadmin",
          "grep",
          "sed",
          "cat");

  @Tag("slow")
  @Test
  void aKeptDatabaseOutlivesTheMostDangerous() throws Exception {
    keptDatabase(DANGEROUS);
  }

  @Tag("exhaustive")
  @Test
  void aKeptDatabaseOutlivesAll() throws Exception {
    keptDatabase(Set.of());
  }

  private void keptDatabase(Set<String> programs) throws Exception {
    try (var cluster = new SimulatedCluster(PlatformName.DEBIAN_COROSYNC)) {
      cluster.apply();
      cluster.sql("alice", "CREATE TABLE kept (by text)");
      cluster.sql("alice", "INSERT INTO kept VALUES ('alice')");
      cluster.simulation.machine("alice").files().install("/mnt/pgsql-data/kept", "rows\n");
      cluster.remove(false);
      suffer(cluster, programs, () -> everyDiskHas(cluster, "/kept"));
      cluster.apply();
      assertThat(cluster.sql("alice", "SELECT count(*) FROM kept")).isEqualTo("1");
    }
  }

  @Tag("exhaustive")
  @Test
  void somebodyElsesClusterStays() throws Exception {
    String text = "totem {\n  version: 2\n  cluster_name: payroll\n}\n";
    try (var cluster = new SimulatedCluster(PlatformName.DEBIAN_COROSYNC)) {
      Machine alice = cluster.simulation.machine("alice");
      alice.files().install(COROSYNC, text);
      suffer(cluster, Set.of(), () -> assertThat(alice.files().text(COROSYNC)).contains(text));
    }
  }

  @Tag("exhaustive")
  @Test
  void somebodyElsesDiskStays() throws Exception {
    try (var cluster = new SimulatedCluster(PlatformName.DEBIAN_COROSYNC)) {
      var disk =
          cluster.simulation.machine("bob").part(BlockDevices.class).find(DISK).orElseThrow();
      disk.mark("xfs");
      suffer(cluster, Set.of(), () -> assertThat(disk.signature()).isEqualTo("xfs"));
    }
  }

  @Tag("exhaustive")
  @Test
  void firewallRulesStayInForce() throws Exception {
    try (var cluster = new SimulatedCluster(PlatformName.EL6_HEARTBEAT)) {
      cluster.command(
          "alice", "iptables", "-I", "INPUT", "-p", "tcp", "--dport", "8080", "-j", "ACCEPT");
      suffer(
          cluster,
          Set.of(),
          () -> assertThat(cluster.command("alice", "iptables", "-S")).contains("--dport 8080 -j"));
    }
  }

  /// A failed probe must never make a healthy cluster eligible for an action that discards one
  /// node's data.
  @Tag("slow")
  @Test
  void noSideIsGivenUpOnAGuess() throws Exception {
    try (var cluster = new SimulatedCluster(PlatformName.DEBIAN_COROSYNC)) {
      cluster.apply();
      cluster.awaitHealthyOn("alice");
      Set<String> programs =
          Troubles.calledBy(cluster, () -> assertThat(cluster.read().hasFullRedundancy()).isTrue());
      for (String program : programs) {
        for (Trouble trouble : Trouble.values()) {
          if (trouble == Trouble.HANGING) {
            continue;
          }
          List<Runnable> undo = Troubles.begin(cluster, program, trouble);
          for (String node : List.of("alice", "bob")) {
            for (ActionRequest request :
                List.of(new ActionRequest.Repair(node), new ActionRequest.ServeOldData(node))) {
              assertThat(cluster.plan(request))
                  .as("%s with %s %s", request, program, trouble)
                  .isNotInstanceOf(Proposal.Ready.class);
            }
          }
          undo.forEach(Runnable::run);
        }
      }
    }
  }

  /// Runs `apply` with each fault in each program. If a run changed anything, uninstalls before the
  /// next run.
  private void suffer(SimulatedCluster cluster, Set<String> only, State kept) throws Exception {
    Set<String> programs = Troubles.calledBy(cluster, () -> apply(cluster, true, false));
    assertThat(programs).hasSizeGreaterThan(15).containsAll(only.isEmpty() ? Set.of() : only);
    for (String program : only.isEmpty() ? programs : only) {
      for (Trouble trouble : Trouble.values()) {
        List<Runnable> undo = Troubles.begin(cluster, program, trouble);
        boolean changed = apply(cluster, false, trouble == Trouble.HANGING);
        undo.forEach(Runnable::run);
        try {
          kept.holds();
          if (changed) {
            cluster.remove(false);
            kept.holds();
          }
        } catch (Exception | AssertionError e) {
          throw new AssertionError("%s %s".formatted(program, trouble), e);
        }
      }
    }
  }

  private static void everyDiskHas(SimulatedCluster cluster, String file) {
    assertThat(Troubles.machines(cluster))
        .allSatisfy(machine ->
            assertThat(
                    machine
                        .part(BlockDevices.class)
                        .find(DISK)
                        .flatMap(disk -> disk.fileSystem())
                        .flatMap(tree -> tree.text(file)))
                .as(machine.name())
                .isPresent());
  }

  /// @param looks whether to do a dry run
  /// @param hurried whether to shorten command timeouts, for commands that hang
  /// @return whether anything was changed
  private static boolean apply(SimulatedCluster cluster, boolean looks, boolean hurried)
      throws Exception {
    Simulation simulation = cluster.simulation;
    try (var access = new SimulationAccess(simulation);
        Site site =
            Site.open(
                (node, _, _) -> {
                  RemoteNode connected = access.connect(node);
                  return hurried ? new Hurried(connected, simulation.speed()) : connected;
                },
                simulation.spec(),
                _ -> Optional.empty(),
                _ -> false)) {
      var runner =
          new Runner(
              site.installation(PASSWORD),
              site.nodes(),
              _ -> {},
              RunOptions.defaults().atPace(simulation.speed()),
              simulation.clock());
      RunOutcome outcome = looks ? runner.dryRun() : runner.run();
      return outcome.summary().changes() > 0;
    } catch (RemoteException | HostSurvey.UnsupportedHostException e) {
      return false;
    }
  }

  /// Scales command timeouts by the simulation speed.
  private static final class Hurried extends PassingNode {
    private final double speed;

    Hurried(RemoteNode node, double speed) {
      super(node);
      this.speed = speed;
    }

    @Override
    public CommandResult run(Run run, OutputListener output)
        throws RemoteException, InterruptedException {
      long millis = Math.max(1000, (long) (run.timeout().toMillis() / speed));
      return node.run(run.within(Duration.ofMillis(millis)), output);
    }
  }
}
