package futago.simulator.host.disk;

import futago.simulator.host.Host;
import futago.simulator.host.Release;
import futago.simulator.host.Request;
import futago.simulator.machine.BlockDevice;
import futago.simulator.machine.BlockDevices;
import futago.simulator.machine.Machine;
import futago.simulator.machine.Mounts;

/// The disks of a host: a system disk, and a data disk with one empty partition.
public final class HostDisks {
  private static final long MIB = 1L << 20;
  private static final long SYSTEM_DISK = 20L << 30;

  private HostDisks() {}

  /// Adds the disks to a machine and installs the disk programs.
  public static void install(Machine machine, Host host, Release release) {
    machine.give(BlockDevices.class, new BlockDevices(machine));
    machine.give(Mounts.class, new Mounts(machine));
    add(machine, "/dev/sda", SYSTEM_DISK, "dos", "");
    if (release.isCentos()) {
      add(machine, "/dev/sda1", 500 * MIB, "ext4", "/boot");
      add(machine, "/dev/sda2", SYSTEM_DISK - 501 * MIB, "LVM2_member", "lvm");
      add(machine, "/dev/mapper/VolGroup-lv_root", SYSTEM_DISK - 1525 * MIB, "ext4", "/");
      add(machine, "/dev/mapper/VolGroup-lv_swap", 1024 * MIB, "swap", "swap");
    } else {
      add(machine, "/dev/sda1", SYSTEM_DISK - 1024 * MIB, "ext4", "/");
      add(machine, "/dev/sda5", 1023 * MIB, "swap", "swap");
    }
    add(machine, "/dev/sdb", host.dataDisk() + MIB, "dos", "");
    add(machine, "/dev/sdb1", host.dataDisk(), "", "");
    KernelViews.install(machine);
    var loops = new LoopDevices(machine);
    machine.onPower(on -> {
      if (!on) {
        Mounts mounts = machine.part(Mounts.class);
        mounts.all().reversed().forEach(each -> mounts.unmount(each.directory()));
        loops.detachAll();
      }
    });
    Request.install(machine, "losetup", "ndO:", loops::losetup);
    Request.install(machine, "lsblk", "nro:b", request -> new Lsblk(request).run());
    Request.install(machine, "blkid", "po:s:S:", DeviceProbes::blkid);
    Request.install(
        machine,
        "wipefs",
        "anbio: all=a no-act=n noheadings=i output=o backup=b",
        DeviceProbes::wipefs);
    Request.install(machine, "dumpe2fs", "h", DeviceProbes::dumpe2fs);
    Request.install(machine, "blockdev", "sf getsize64=s flushbufs=f", DeviceProbes::blockdev);
    Request.install(machine, "dd", "-", DiskCopy::dd);
    Request.install(machine, "mkfs.ext4", "E:", request -> FileSystems.make(request, release));
    Request.install(machine, "mount", "t:", FileSystems::mount);
    Request.install(machine, "umount", "", FileSystems::unmount);
    Request.install(machine, "df", "Pm", DiskFree::df);
    Request.install(machine, "mountpoint", "q", FileSystems::mountpoint);
  }

  private static void add(
      Machine machine, String path, long bytes, String signature, String holder) {
    var device = new BlockDevice(path, bytes);
    device.mark(signature);
    device.heldBy(holder);
    machine.part(BlockDevices.class).add(device);
  }

  /// Installs `fuser`, as its package does.
  public static void installFuser(Machine machine) {
    Request.install(machine, "fuser", "km", FileSystems::users);
  }
}
