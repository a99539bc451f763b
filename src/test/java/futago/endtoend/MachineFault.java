package futago.endtoend;

import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;

import futago.practice.lab.Lab;
import java.util.ArrayList;
import java.util.List;

/// A fault of a whole machine or of a link, which a test can begin and end from outside.
///
/// @param subject what it affects; two faults can overlap only if their subjects differ
record MachineFault(
    String name, String subject, VirtualMachine.Work begin, VirtualMachine.Work end) {
  private static final String WITNESS = "witness";

  /// Returns every fault that this cluster can have. Both nodes must be running.
  static List<MachineFault> allOf(LabCluster cluster, LabMachines machines) throws Exception {
    Lab lab = cluster.lab();
    var faults = new ArrayList<MachineFault>();
    for (String node : lab.settings().nodeNames()) {
      faults.add(powerCut(lab, node));
      faults.add(pause(lab, node));
      if (machines.run(node, "ls /sys/class/net").lines().anyMatch("futago"::equals)) {
        faults.add(tunnelFailure(machines, node));
      }
    }
    faults.add(cut(lab, "the main link", true, false));
    if (cluster.protection().contains(LabProtection.NETWORK)) {
      faults.add(cut(lab, "both links", true, true));
      faults.add(cut(lab, "the replication link", false, true));
    }
    if (lab.isOn(WITNESS)) {
      faults.add(powerCut(lab, WITNESS));
      faults.add(pause(lab, WITNESS));
      faults.add(cutFromWitness(lab, machines, 0));
      faults.add(cutFromWitness(lab, machines, 1));
    }
    return faults;
  }

  private static MachineFault powerCut(Lab lab, String machine) {
    return new MachineFault(
        "power cut of " + machine,
        machine,
        () -> lab.powerOff(machine),
        () -> lab.powerOn(machine));
  }

  private static MachineFault pause(Lab lab, String name) {
    var machine = new VirtualMachine(lab, name);
    return new MachineFault("pause of " + name, name, machine::pause, machine::resume);
  }

  private static MachineFault cut(Lab lab, String links, boolean main, boolean replication) {
    return new MachineFault(
        "cut of " + links,
        "links",
        () -> lab.links().partition(main, replication),
        () -> lab.links().partition(false, false));
  }

  /// The node drops the tunnel's packets, while Corosync's still arrive. Its subject is the node,
  /// which must not be off or paused. It can still reset itself, which also ends the fault.
  private static MachineFault tunnelFailure(LabMachines machines, String node) {
    String clear = "(%s) 2>/dev/null; ".formatted(PacketDrops.END);
    String begin = clear + PacketDrops.begin("ip_proto udp dst_port 7788");
    String end = clear + "! tc qdisc show | grep -q clsact";
    return new MachineFault(
        "failure of the tunnel to " + node,
        node,
        () -> runWhenUp(machines, node, begin),
        () -> runWhenUp(machines, node, end));
  }

  private static void runWhenUp(LabMachines machines, String node, String command)
      throws Exception {
    LabCluster.await(
        node + " has run: " + command,
        RECOVERY_TIMEOUT,
        () -> machines.tryRun(node, command).isPresent());
  }

  private static MachineFault cutFromWitness(Lab lab, LabMachines machines, int node) {
    String route = " blackhole " + lab.settings().network().node(node);
    return new MachineFault(
        "cut between the witness and " + lab.settings().nodeNames().get(node),
        WITNESS,
        () -> machines.run(WITNESS, "ip route add" + route),
        () -> machines.run(WITNESS, "ip route del" + route));
  }
}
