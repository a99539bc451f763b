package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.RunEvent;
import futago.engine.RunOutcome;
import futago.resilience.Comes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Builds a cluster on two real nodes while injecting faults and killing `futago` a dozen times.
/// Each fault must be diagnosed, and the result must match an uninterrupted `apply`. That baseline
/// comes from {@link LabEndToEndTest} or is built at the end.
///
/// `-Dfutago.seed=N` repeats the kill points of an earlier run.
@Tag("labguard")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class LabGuardTest {
  private static final Duration LONG = Duration.ofMinutes(45);
  private static final int KILL_COUNT = 12;

  /// A resumed step has less left to do, so the full delays would let many runs finish.
  private static final double KILL_PACE = 2;

  @RegisterExtension static final LabFixture LAB = new LabFixture(ClusterKind.BLANK);

  private static LabCluster cluster;

  private static List<KillSchedule.Kill> kills;
  private static int killed;

  @BeforeAll
  static void startLab() throws Exception {

    cluster = LAB.cluster();
    long seed = Long.getLong("futago.seed", new Random().nextLong());
    kills = KillSchedule.draw(new Random(seed), KILL_COUNT);
    log("-Dfutago.seed=" + seed + ": " + kills);
  }

  private static List<String> apply(List<String> more) {
    var arguments = new ArrayList<String>(List.of("apply", cluster.spec().toString()));
    arguments.addAll(more);
    return arguments;
  }

  private static List<String> until(String step) {
    return apply(List.of("--until", step));
  }

  private static FutagoRun start(List<String> arguments) throws Exception {
    return cluster.launch().start(arguments);
  }

  /// Waits for the run to finish and checks its exit status and messages.
  private static void assertOutcome(FutagoRun run, int status, Comes comes) throws Exception {
    int ended = run.end(LONG);
    List<RunEvent> journal = run.events();
    assertThat(journal).as(run.output()).isNotEmpty();
    assertThat(journal.getLast()).isInstanceOf(RunEvent.RunFinished.class);
    RunOutcome outcome = ((RunEvent.RunFinished) journal.getLast()).outcome();
    log("exit " + ended + ": " + Comes.said(comes.verify(outcome, journal)));
    assertThat(ended).as(run.output()).isEqualTo(status);
  }

  private static void injectAndCheck(LabFault fault) throws Exception {
    log(fault.name());
    fault.inject().applyTo(cluster);
    try {
      assertOutcome(start(apply(fault.arguments())), fault.status(), fault.comes());
    } finally {
      fault.repair().applyTo(cluster);
    }
  }

  @Test
  @Order(1)
  void preflightFindsFaultsBeforeAnyChange() throws Exception {
    for (LabFault fault : LabFault.inPreflight()) {
      injectAndCheck(fault);
    }
  }

  @Test
  @Order(2)
  void faultsInTheFirstStepsAreDiagnosed() throws Exception {
    for (LabFault fault : LabFault.inFirstSteps()) {
      injectAndCheck(fault);
    }
  }

  @Test
  @Order(3)
  void theConnectionIsCutWhilePackagesAreInstalled() throws Exception {
    FutagoRun run = start(until("install.postgresql"));
    assertThat(run.await(hasStartedCommand("install.postgresql", "bob", "apt-get")))
        .as(run.output())
        .isTrue();

    // Kill every SSH session except this one, which has two processes since OpenSSH 9.8.
    cluster.runOrFail(
        "bob",
        """
        sleep 5; monitor=$(($(ps -o ppid= -p $PPID)))
        kill -9 $(pgrep -f '^sshd.*: root' | grep -vx -e $PPID -e $monitor)
        """);

    assertOutcome(
        run,
        1,
        new Comes.Fails(
            "install.postgresql",
            Optional.of("bob"),
            "remote.connection-lost",
            "remote.connection-lost.cure",
            "bob"));
  }

  private static Predicate<List<RunEvent>> hasStartedCommand(
      String step, String node, String word) {
    return events ->
        events.stream()
            .filter(RunEvent.ActionStarted.class::isInstance)
            .map(RunEvent.ActionStarted.class::cast)
            .anyMatch(event ->
                event.step().value().equals(step)
                    && event.node().equals(node)
                    && event.action().toString().contains(word));
  }

  @Test
  @Order(4)
  void killedDuringPackageInstallation() throws Exception {
    survive(KillSchedule.part(kills, "ossettings.host-name", true), until("install.services-off"));
  }

  private static void survive(List<KillSchedule.Kill> moments, List<String> arguments)
      throws Exception {
    killed += KillSchedule.survive(moments, cluster.launch(), arguments, KILL_PACE, LONG);
  }

  @Test
  @Order(5)
  void aHangingCommandIsKilled() throws Exception {
    injectAndCheck(LabFault.hanging());
  }

  @Test
  @Order(6)
  void killedDuringSystemSetup() throws Exception {
    List<KillSchedule.Kill> rest = KillSchedule.part(kills, "ossettings.host-name", false);
    survive(KillSchedule.part(rest, "drbd.disk", true), until("messaging.start"));
  }

  @Test
  @Order(7)
  void aNodeIsRebootedWhileDrbdStarts() throws Exception {
    // The step is too short to hit from outside, so a wrapper reboots the node. The reboot also
    // removes the wrapper.
    cluster.runOrFail(
        "bob",
        """
        set -e
        mount -t tmpfs -o mode=755 guard /usr/local/sbin
        cat >/usr/local/sbin/drbdadm <<'END'
        #!/bin/sh
        PATH=/usr/sbin:/usr/bin:/sbin:/bin
        drbdadm "$@" || exit
        [ "$1" != up ] || echo b >/proc/sysrq-trigger
        END
        chmod 755 /usr/local/sbin/drbdadm
        [ "$(command -v drbdadm)" = /usr/local/sbin/drbdadm ]
        """);

    FutagoRun run = start(until("drbd.initial-sync"));

    int status = run.end(LONG);
    assertThat(status).as(run.output()).isEqualTo(1);
    RunOutcome outcome = ((RunEvent.RunFinished) run.events().getLast()).outcome();
    assertThat(((RunOutcome.Failed) outcome).failures())
        .anySatisfy(failure -> {
          assertThat(failure.node()).isEqualTo("bob");
          assertThat(failure.what().key()).startsWith("remote.");
          log(Comes.said(failure.what()) + " " + Comes.said(failure.remedy()));
        });
    await(
        "bob is back", Duration.ofMinutes(10), () -> cluster.on("bob", "echo here").equals("here"));
  }

  @Test
  @Order(8)
  void killedRepeatedlyUntilTheClusterRuns() throws Exception {
    survive(KillSchedule.part(kills, "drbd.disk", false), apply(List.of()));
    log(killed + " of " + kills.size() + " were killed");
    assertThat(killed).isGreaterThan(KILL_COUNT / 2);
  }

  @Test
  @Order(9)
  void killedRunsLeaveNothingBehind() throws Exception {
    for (String node : List.of("alice", "bob")) {
      Set<String> seen = LabState.of(cluster, node);
      LabState.save(state(node), seen);
      assertThat(seen).noneMatch(line -> line.matches("(left|process|audit) .*"));
      assertThat(seen).contains("actions failed: 0");
    }
    String keys = "sha256sum /etc/corosync/authkey /etc/drbd.d/pgsql.key";
    assertThat(cluster.on("alice", keys)).isEqualTo(cluster.on("bob", keys));
  }

  private static Path state(String node) {
    return Path.of("target/lab/guard-" + node + ".txt");
  }

  @Test
  @Order(10)
  void sudoWorksWithLoggingAndUsePtyButNotWithRequiretty() throws Exception {
    Path spec = Path.of("target/lab/guard-sudo.json");
    Files.writeString(
        spec,
        Files.readString(cluster.spec())
            .replace("\"user\": \"root\"", "\"user\": \"nopass\"")
            .replace("\"sudo\": false", "\"sudo\": true"));
    assertThat(spec).content().contains("\"user\": \"nopass\"", "\"sudo\": true");
    try {
      sudoers("Defaults:nopass requiretty");
      var refused = cluster.futago("check", spec.toString());
      assertThat(refused.status()).as(refused.output()).isEqualTo(1);
      assertThat(refused.output()).contains("sudo requires a terminal (requiretty)", "!requiretty");

      sudoers(
          "Defaults:nopass use_pty, log_output, iolog_dir=/var/log/guard,"
              + " logfile=/var/log/guard.log");
      for (String command : List.of("apply", "switchover", "switchover")) {
        var result = cluster.futago(command, spec.toString());
        assertThat(result.status()).as(result.output()).isZero();
      }
      assertThat(cluster.on("alice", "grep -c nopass /var/log/guard.log; ls /var/log/guard"))
          .matches("(?s)[1-9].*\\n.+");
    } finally {
      cluster.runOnBothOrFail("rm -rf /etc/sudoers.d/guard /var/log/guard /var/log/guard.log");
    }
  }

  private static void sudoers(String line) throws Exception {
    cluster.runOnBothOrFail(
        "umask 337; rm -f /etc/sudoers.d/guard; echo '"
            + line
            + "' >/etc/sudoers.d/guard && visudo -cq");
  }

  @Test
  @Order(11)
  void theNodesMatchTheBaseline() throws Exception {
    if (!Files.exists(cluster.baselineOf("bob"))) {

      cluster.lab().down(false);
      cluster.lab().up();
      FutagoRun undisturbed = start(apply(List.of()));
      assertThat(undisturbed.end(LONG)).as(undisturbed.output()).isZero();
      cluster.saveBaseline();
    }
    for (String node : List.of("alice", "bob")) {
      assertThat(
              LabState.differences(
                  LabState.load(cluster.baselineOf(node)), LabState.load(state(node))))
          .as(node)
          .isEmpty();
    }
  }
}
