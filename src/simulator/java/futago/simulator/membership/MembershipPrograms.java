package futago.simulator.membership;

import futago.simulator.machine.Machine;
import futago.simulator.machine.MachineServices;

/// Installs Heartbeat, Corosync, `corosync-qnetd` and `corosync-qdevice` on machines.
public final class MembershipPrograms {
  private MembershipPrograms() {}

  /// Installs Heartbeat's service and `cl_status`. The package does not enable the service at boot.
  public static void installOn(Machine machine, Heartbeat heartbeat) {
    machine.part(MachineServices.class).define("heartbeat", heartbeat, false);
    machine.install("cl_status", Machine::notModelled);
  }

  /// Installs Corosync's service, its tools and the package's default single-node configuration.
  /// The package enables the service at boot.
  public static void installOn(Machine machine, Corosync corosync) {
    if (!machine.files().exists(Corosync.CONFIGURATION)) {
      machine
          .files()
          .install(
              Corosync.CONFIGURATION,
              """
              # Please read the corosync.conf.5 manual page
              totem {
              \tversion: 2
              \tcluster_name: debian
              \tcrypto_cipher: none
              \tcrypto_hash: none
              }
              quorum {
              \tprovider: corosync_votequorum
              }
              nodelist {
              \tnode {
              \t\tname: node1
              \t\tnodeid: 1
              \t\tring0_addr: 127.0.0.1
              \t}
              }
              """);
    }
    machine.part(MachineServices.class).define("corosync", corosync, true);
    var tools = new CorosyncTools(corosync);
    machine.install(
        "corosync-cfgtool",
        tools.program(
            tools::links, "Could not initialize corosync configuration API error CS_ERR_LIBRARY"));
    machine.install(
        "corosync-quorumtool", tools.program(tools::quorum, "Cannot initialize CMAP service"));
    machine.install(
        "corosync-cmapctl",
        tools.program(tools::settings, "Failed to initialize the cmap API. Error CS_ERR_LIBRARY"));
  }

  /// Installs `corosync-qnetd` on the witness. Debian's package starts it.
  public static void installOnWitness(Machine machine) {
    if (!machine.files().exists("/etc/redhat-release")) {
      Certificates.found(machine);
    }
    Certificates.installOnWitness(machine);
    machine.install(
        "corosync-qnetd-tool",
        // Lists no clients: a second cluster with the same name on the witness is not modeled.
        call -> call.arguments().contains("-l") ? 0 : Machine.notModelled(call));
    machine.part(MachineServices.class).define("corosync-qnetd", new Qnetd(machine), true);
  }

  /// Installs `corosync-qdevice`, which requests the witness's vote for a node.
  public static void installOnNode(Machine machine, Corosync corosync) {
    var qdevice = new Qdevice(machine, corosync);
    corosync.countOn(qdevice);
    Certificates.installOnNode(machine);
    // The service's log is not modeled, so it is always empty.
    machine.install(
        "journalctl",
        call -> call.arguments().contains("corosync-qdevice") ? 0 : Machine.notModelled(call));
    machine.part(MachineServices.class).define("corosync-qdevice", qdevice, false);
  }
}
