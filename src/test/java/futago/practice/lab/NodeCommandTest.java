package futago.practice.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the QEMU and User Mode Linux command lines that start a node.
class NodeCommandTest {
  private static final LabImage IMAGE = new LabImage(Path.of("/cache/bookworm-1"));
  private static final LabFiles FILES = new LabFiles(Path.of("/state/a,b"));

  private static final LabFiles LAB = new LabFiles(Path.of("/state/lab"));

  @Test
  void startsANodeInTheBackground() throws Exception {
    var settings = LabSettings.defaults("lab");
    var argv =
        QemuCommand.node(
            "futago-lab-bob",
            LabNode.of(settings).get(1),
            FILES,
            IMAGE,
            settings,
            MachineType.QEMU,
            List.of("tap1", "tap2"));

    assertThat(String.join(" ", argv))
        .isEqualTo(
            "qemu-system-x86_64 -name futago-lab-bob -machine q35 -accel tcg,thread=multi -cpu"
                + " max,-la57,-smap,-smep -smp 1 -m 1024 -nodefaults -no-user-config -display none"
                + " -kernel /cache/bookworm-1/vmlinuz -initrd /cache/bookworm-1/initrd -append"
                + " root=/dev/vda rw console=ttyS0 net.ifnames=0 quiet mitigations=off -chardev"
                + " file,id=console,append=on,path=/state/a,,b/bob.console.log -serial"
                + " chardev:console -qmp unix:bob.qmp,server=on,wait=off -drive"
                + " if=virtio,cache=unsafe,format=qcow2,backing.file.locking=off,"
                + "file=/state/a,,b/bob.qcow2 -drive"
                + " if=virtio,cache=unsafe,format=raw,file=/state/a,,b/bob-data.raw -netdev"
                + " tap,ifname=tap1,script=no,downscript=no,id=lan -device"
                + " virtio-net-pci,romfile=,netdev=lan,mac=52:54:00:f7:01:02 -netdev"
                + " user,ipv6=off,id=wan -device"
                + " virtio-net-pci,romfile=,netdev=wan,mac=52:54:00:f7:02:02 -netdev"
                + " tap,ifname=tap2,script=no,downscript=no,id=cross -device"
                + " virtio-net-pci,romfile=,netdev=cross,mac=52:54:00:f7:03:02 -device"
                + " virtio-rng-pci -fw_cfg"
                + " name=opt/futago/first-boot,file=/state/a,,b/bob.first-boot.sh -pidfile"
                + " /state/a,b/bob.pid -daemonize");
  }

  @Test
  void probesTheProcessorWithAKernelThatSwitchesItselfOff() {
    assertThat(QemuCommand.probe(IMAGE, MachineType.KVM))
        .containsSequence("-accel", "kvm", "-cpu", "host")
        .contains("-no-reboot")
        .anyMatch(argument -> argument.contains("rdinit=/bin/poweroff"))
        .doesNotContain("-drive", "-netdev", "-daemonize");
  }

  @Test
  void runsANodeWithItsDisksAndCards() {
    var settings = LabSettings.defaults("lab");

    var argv =
        UmlCommand.node(
            LabNode.of(settings).get(1), LAB, IMAGE, settings, List.of("tap1", "way1", "tap2"));

    assertThat(argv)
        .startsWith("/cache/bookworm-1/uml/start", "uml_dir=/state/lab/", "umid=bob", "mem=1024M")
        .contains(
            "ubd0t=/state/lab/bob.cow,/cache/bookworm-1/base.raw",
            "ubd1t=/state/lab/bob-data.raw",
            "ubd2r=/state/lab/bob.first-boot.sh",
            "vec0:transport=tap,gro=1,ifname=tap1,mac=52:54:00:f7:01:02",
            "vec1:transport=raw,ifname=way1,mac=52:54:00:f7:02:02",
            "vec2:transport=tap,gro=1,ifname=tap2,mac=52:54:00:f7:03:02");
  }

  /// Otherwise a node could read all of the host's files, and its root user could change them.
  @Test
  void neitherANodeNorTheProbeCanMountThisComputersFiles() {
    var settings = LabSettings.defaults("lab");
    List<String> taps = List.of("tap1", "way1", "tap2");

    assertThat(UmlCommand.node(LabNode.of(settings).get(0), LAB, IMAGE, settings, taps))
        .contains("hostfs=/dev/null");
    assertThat(UmlCommand.probe(IMAGE)).contains("hostfs=/dev/null");
  }
}
