package futago.simulator.drbd;

import futago.simulator.machine.FileTree;
import futago.simulator.machine.Kernel;
import futago.simulator.machine.Machine;
import futago.simulator.machine.MachineServices;
import futago.simulator.machine.Timeline;
import futago.simulator.machine.Tool;

/// Installs DRBD on a machine. The kernel module and the tools can come from different packages.
public final class DrbdPrograms {
  private static final String PROC = "/proc/drbd";

  private DrbdPrograms() {}

  /// Adds the DRBD state to a machine. Call once per machine, before installing any DRBD package.
  ///
  /// @param wire the replication link shared by all machines
  public static void prepare(
      Machine machine, Timeline timeline, DrbdWire wire, DrbdFlavour flavour) {
    machine.give(Drbd.class, new Drbd(machine, timeline, wire, flavour));
    machine.install(FutagoRecord.PATH, machine.part(Drbd.class).record::run);
    machine.part(Kernel.class).provide("wireguard", () -> {});
    machine.lacks("wireguard-go");
  }

  /// Makes the kernel module loadable, as installing its package or the kernel package does.
  public static void provideModule(Machine machine) {
    Drbd drbd = machine.part(Drbd.class);
    Kernel kernel = machine.part(Kernel.class);
    kernel.provide("drbd", () -> machine.files().generate(PROC, () -> Drbdsetup.proc(drbd)));
    kernel.isOfVersion("drbd", drbd.flavour().procHeader().split(" ", 3)[1]);
  }

  /// Provides the DRBD 9 module from `drbd-dkms` or `kmod-drbd9x`, overriding any in-tree module.
  public static void provideNine(Machine machine) {
    machine.part(Drbd.class).becomes(DrbdFlavour.NINE);
    provideModule(machine);
  }

  /// Installs the tools, the example configuration and the service, which the package enables at
  /// boot.
  public static void installTools(Machine machine) {
    Drbd drbd = machine.part(Drbd.class);
    FileTree files = machine.files();
    files.install("/etc/drbd.conf", Shown.form("drbd.conf"));
    files.install("/etc/drbd.d/global_common.conf", Shown.form("global_common.conf"));
    var setup = new Drbdsetup(drbd);
    machine.install("drbdadm", new Drbdadm(drbd).program());
    machine.install("drbdmeta", ((Tool) call -> Drbdmeta.run(drbd, call)).program());
    machine.install(FutagoDisk.PATH, FutagoDisk::run);
    machine.install(FutagoTunnel.PATH, call -> FutagoTunnel.run(call, drbd.network()));
    machine.install("drbdsetup", setup.program());
    if (!drbd.flavour().unfencePeer()) {
      machine.install("drbd-overview", ((Tool) setup::overview).program());
    }
    machine.part(MachineServices.class).define("drbd", new DrbdService(drbd), true);
  }
}
