package futago.simulator.pacemaker.tool;

import futago.simulator.machine.Machine;
import futago.simulator.machine.Program;
import futago.simulator.pacemaker.Pacemaker;
import java.util.List;

/// Installs Pacemaker's commands on a machine.
public final class PacemakerPrograms {
  private PacemakerPrograms() {}

  /// Installs Pacemaker's own tools.
  public static void installOn(Machine machine, Pacemaker pacemaker) {
    var tools = new SmallTools(pacemaker);
    machine.install("crm_mon", new CrmMon(pacemaker).program());
    machine.install("cibadmin", Cibadmin.program(pacemaker));
    machine.install("crm_resource", CrmResource.program(pacemaker));
    machine.install("crm_node", ClusterTool.program(pacemaker, "q", "quorum=q", tools::quorum));
    machine.install(
        "crmadmin",
        ClusterTool.program(pacemaker, "S:D", "status=S dc_lookup=D", tools::controller));
    Program attribute =
        ClusterTool.program(
            pacemaker,
            "N:n:v:DGqQt:l:",
            "node=N name=n update=v delete=D query=G quiet=q lifetime=l",
            tools::attribute);
    Program version =
        call -> {
          call.out().println("Pacemaker " + pacemaker.version.text().split("-", 2)[0]);
          return 0;
        };
    machine.install(
        "crm_attribute",
        call -> (call.arguments().contains("--version") ? version : attribute).run(call));
    machine.install(
        "crm_master", ClusterTool.program(pacemaker, "Ql:v:", "lifetime=l", tools::promotionScore));
    for (String other : List.of("crm_standby", "crm_verify")) {
      machine.install(other, Machine::notModelled);
    }
    if (!pacemaker.version.old()) {
      machine.install("crm_simulate", CrmSimulate.program(pacemaker));
      machine.install(
          "stonith_admin",
          ClusterTool.program(pacemaker, "C:B:t:", "confirm=C reboot=B timeout=t", tools::fencing));
      // A no-op, because the simulator never loses attributes when partitions merge.
      machine.install(
          "attrd_updater",
          call -> call.arguments().equals(List.of("--refresh")) ? 0 : Machine.notModelled(call));
    }
  }

  /// Installs DRBD's resource fencing handlers, which ship with the DRBD tools.
  public static void installFencingOn(Machine machine, Pacemaker pacemaker) {
    FencingHandler.installOn(machine, pacemaker);
  }

  /// Installs the crm shell, which is a separate package in later versions.
  public static void installShellOn(Machine machine, Pacemaker pacemaker) {
    machine.install("crm", new CrmShell(pacemaker).program());
  }

  /// Installs pcs, which replaces the crm shell on Enterprise Linux.
  public static void installPcsOn(Machine machine, Pacemaker pacemaker) {
    machine.install("pcs", new Pcs(pacemaker).program());
  }
}
