package futago.endtoend;

import futago.cluster.reading.CapturedSituation;
import futago.command.Shell;
import futago.spec.SpecReader;
import futago.spec.WitnessSpec;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Puts the recommended cluster through each row of the fault matrix and the double failures,
/// without the loss of a row. With `-Dfutago.golden=write`, it saves a [CapturedSituation] of each
/// situation for `SituationsTest`. `-Dfutago.faults=REGEX` selects situations by name.
@Tag("lifecycle")
class SituationsLabTest {
  private static final String WITNESS = WitnessSpec.NAME;
  private static final int CAPTURE_SECONDS = 35;

  /// DRBD uses the tunnel between the nodes.
  private static final String CUT_REPLICATION = "tc qdisc add dev futago root netem loss 100%";

  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  private final LabMachines machines = CLUSTER.machines();
  private final Map<String, Step> trials = new LinkedHashMap<>();
  private String active;
  private String standby;

  private interface Step {
    void run() throws Exception;
  }

  @TestFactory
  Stream<DynamicTest> losesNoRow() {
    trials.put(CapturedSituation.HEALTHY, () -> save(CapturedSituation.HEALTHY, 0));
    addMachineFailures();
    addNetworkFaults();
    addProgramFaults();
    addDiskFaults();
    addFaultsWithAfterEffects();
    return trials.entrySet().stream()
        .filter(trial -> trial.getKey().matches(System.getProperty("futago.faults", ".*")))
        .map(trial -> DynamicTest.dynamicTest(trial.getKey(), () -> run(trial.getValue())));
  }

  private void run(Step trial) throws Exception {
    active = CLUSTER.client().servingHost();
    standby = CLUSTER.peerOf(active);
    try {
      trial.run();
    } finally {
      for (String machine : List.of(WITNESS, active, standby)) {
        if (!CLUSTER.lab().isOn(machine)) {
          CLUSTER.lab().powerOn(machine);
        }
      }
      CLUSTER.application().assertHealthyAndComplete();
    }
  }

  private void addMachineFailures() {
    trials.put(
        "active-off",
        () -> {
          CLUSTER.lab().powerOff(active);
          save("taking-over", 4);
          CLUSTER.application().awaitWrites();
          save("active-off", 15);
          CLUSTER.lab().powerOff(standby);
          save("both-off", 0);
          CLUSTER.lab().powerOn(active);
          save("stale-node-booted", 45);
        });
    trials.put(
        "standby-off",
        () -> {
          CLUSTER.lab().powerOff(standby);
          save("standby-off", 25);
          CLUSTER.lab().powerOff(WITNESS);
          save("standby-and-witness-off", 40);
        });
    trials.put(
        "witness-off",
        () -> {
          CLUSTER.lab().powerOff(WITNESS);
          save("witness-off", 120);
          CLUSTER.lab().powerOff(active);
          save("witness-and-active-off", 25);
        });
    trials.put(
        "blackout",
        () -> {
          LabMachines.inParallel(List.of(active, standby), CLUSTER.lab()::powerOff);
          CLUSTER.lab().powerOn(standby);
          CLUSTER.application().awaitWrites();
          save("blackout-one-booted", 15);
        });
    trials.put(
        "paused",
        () -> {
          new VirtualMachine(CLUSTER.lab(), active)
              .whilePaused(() -> {
                CLUSTER.application().awaitWrites();
                CLUSTER.lab().powerOff(standby);
              });
          save("resumed-after-peer-wrote-alone", 35);
        });
    trials.put(
        "interrupted-resynchronization",
        () -> {
          machines.run(standby, "drbdadm disk-options --resync-rate=250K --c-plan-ahead=0 pgsql");
          machines.run(standby, "drbdadm invalidate pgsql");
          save("resynchronizing", 10);
          CLUSTER.lab().powerOff(active);
          save("active-off-during-resynchronization", 25);
          machines.run(standby, "drbdadm adjust pgsql");
        });
  }

  private void addNetworkFaults() {
    trials.put(
        "switch-port",
        () -> {
          CLUSTER.lab().links().forward(active, false);
          save("switch-port-failed", 45);
          CLUSTER.lab().links().forward(active, true);
        });
    trials.put(
        "partition",
        () -> {
          CLUSTER.lab().links().partition(true, true);
          save("partition", 35);
          CLUSTER.lab().links().partition(false, false);
          CLUSTER.application().awaitRedundancy();
          save("after-partition", 5);
        });
    trials.put(
        "replication",
        () -> {
          machines.run(standby, CUT_REPLICATION);
          save("replication-down", 35);
          CLUSTER.lab().powerOff(active);
          save("replication-down-then-active-off", 25);
          machines.run(standby, "tc qdisc del dev futago root");
        });
    expiringFault("packet-loss", "lose_packets client 20", 15);
  }

  private void addProgramFaults() {
    fault("postgres-killed", "kill_daemon postgres", 20, "");
    expiringFault("connections-exhausted", "exhaust_connections", 30);
    fault("out-of-memory", "start_huge_query", 25, "await_recovery_in_place");
    fault("corosync-killed", "kill_daemon corosync", 60, "");
    fault("corosync-frozen", "freeze_daemon corosync", 45, "thaw_daemon");
    fault("pacemakerd-frozen", "freeze_daemon pacemakerd", 15, "thaw_daemon");
    fault("pacemaker-based-killed", "kill_daemon pacemaker-based", 25, "");
    fault("pacemaker-controld-killed", "kill_daemon pacemaker-controld", 25, "");
    fault("futago-health-frozen", "freeze_daemon futago-health", 25, "thaw_daemon");
    trials.put(
        "standby-mode",
        () -> {
          CLUSTER.succeeds("standby", standby, "--yes");
          save("standby-mode", 5);
          CLUSTER.succeeds("online", standby, "--yes");
        });
  }

  private void addDiskFaults() {
    fault("data-disk-failed", "fail_data_disk", 35, "reattach_data_disk");
    fault("data-disk-hung", "hang_data_disk", 60, "resume_data_disk");
    fault("unmount-blocked", "block_unmount", 45, "");
    trials.put(
        "frozen-file-system",
        () -> {
          machines.run(active, "fsfreeze --freeze /mnt/pgsql-data");
          save("frozen-file-system", 25);
          machines.run(active, "fsfreeze --unfreeze /mnt/pgsql-data");
        });
    fault("system-disk-full", "fill_system_disk", 45, "free_system_disk");
    expiringFault("system-disk-hung", "hang_system_disk", 15);
    trials.put(
        "system-disk-failed",
        () -> {
          call("fail_system_disk");
          save("system-disk-failed", 40);
          CLUSTER.lab().powerOff(active);
        });
    fault("data-disk-full", "fill_data_disk", 60, "free_data_disk");
  }

  private void addFaultsWithAfterEffects() {
    fault("clock-jump", "shift_clock +5", 15, "shift_clock -5");
    trials.put(
        "split-brain",
        () -> {
          CLUSTER.lab().powerOff(standby);
          Instant parted = Instant.now().minusSeconds(2);
          CLUSTER.application().awaitWrites();
          CLUSTER.lab().powerOff(active);
          CLUSTER.application().acceptLossSince(parted);
          CLUSTER.lab().powerOn(standby);
          CLUSTER.succeeds("serve-old-data", "--on", standby, "--wait", "3m");
          save("stale-data-chosen", 10);
          CLUSTER.lab().powerOn(active);
          save("split-brain", 60);
          CLUSTER.succeeds("repair", "--discard", active, "--wait", "5m");
        });
    trials.put(
        "blank-disk",
        () -> {
          machines.run(
              standby, "systemctl stop pacemaker && blkdiscard -fz /dev/mapper/data && sync");
          CLUSTER.lab().powerOff(standby);
          CLUSTER.lab().powerOn(standby);
          save("blank-disk", 60);
          CLUSTER.succeeds("apply", "--yes");
        });
  }

  /// Adds a fault of the active node.
  ///
  /// @param inject the call of `faults.sh` that causes it
  /// @param remove the call that removes it; empty if it ends by itself
  private void fault(String name, String inject, int seconds, String remove) {
    trials.put(
        name,
        () -> {
          call(inject);
          save(name, seconds);
          machines.awaitOn(
              active, "has booted", "systemctl is-system-running | grep -Ex 'running|degraded'");
          if (!remove.isEmpty()) {
            call(remove);
          }
        });
  }

  /// Adds a fault that takes its duration as its last argument.
  private void expiringFault(String name, String inject, int seconds) {
    trials.put(
        name,
        () -> {
          int lifetime = seconds + CAPTURE_SECONDS;
          call(inject + " " + lifetime);
          Instant end = Instant.now().plusSeconds(lifetime + 3);
          save(name, seconds);
          awaitMoment(name + " has ended", end);
        });
  }

  private static void awaitMoment(String what, Instant moment) throws Exception {
    LabCluster.await(what, Duration.ofMinutes(5), () -> Instant.now().isAfter(moment));
  }

  private void call(String function) throws Exception {
    String script = Files.readString(LabMachines.RESOURCES.resolve("faults.sh"));
    machines.run(active, Shell.quote(List.of("bash", "-c", script, "faults")) + " " + function);
  }

  /// Takes a snapshot after the situation has lasted for that long.
  private void save(String name, int seconds) throws Exception {
    awaitMoment(name + " has lasted", Instant.now().plusSeconds(seconds));
    CapturedSituation snapshot =
        CapturedSituation.take(SpecReader.parse(CLUSTER.spec().toString()), this::runScript);
    if ("write".equals(System.getProperty("futago.golden"))) {
      snapshot.write(name);
    }
  }

  private Optional<String> runScript(String node, String script) throws Exception {
    return CLUSTER.lab().isOn(node)
        ? machines.tryRun(node, "LC_ALL=C sh -c %s 2>/dev/null".formatted(Shell.quote(script)))
        : Optional.empty();
  }
}
