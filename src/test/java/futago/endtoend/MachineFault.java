package futago.endtoend;

import futago.practice.lab.Lab;
import java.util.ArrayList;
import java.util.List;

/// A fault of a whole machine or of a link, which a test can begin and end from outside.
///
/// @param subject what it affects; two faults can overlap only if their subjects differ
record MachineFault(
    String name, String subject, VirtualMachine.Work begin, VirtualMachine.Work end) {
  private static final String WITNESS = "witness";

  /// Returns every fault that this lab can have.
  static List<MachineFault> allOf(Lab lab, LabMachines machines) {
    var faults = new ArrayList<MachineFault>();
    for (String node : lab.settings().nodeNames()) {
      faults.add(powerCut(lab, node));
      faults.add(pause(lab, node));
    }
    faults.add(cut(lab, "both links", true, true));
    faults.add(cut(lab, "the main link", true, false));
    faults.add(cut(lab, "the replication link", false, true));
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

  private static MachineFault cutFromWitness(Lab lab, LabMachines machines, int node) {
    String route = " blackhole " + lab.settings().network().node(node);
    return new MachineFault(
        "cut between the witness and " + lab.settings().nodeNames().get(node),
        WITNESS,
        () -> machines.run(WITNESS, "ip route add" + route),
        () -> machines.run(WITNESS, "ip route del" + route));
  }
}
