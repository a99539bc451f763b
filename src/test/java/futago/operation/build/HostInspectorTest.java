package futago.operation.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.remote.ScriptedNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HostInspectorTest {
  private static final Instant NOW = Instant.parse("2026-11-23T05:51:10.500Z");

  private final ScriptedNode alice =
      new ScriptedNode("alice")
          .answers("is-root", 0, "")
          .answers("host-name", 0, "alice")
          .answers("memory", 0, "MemTotal:         993272 kB")
          .answers("clock", 0, Long.toString(NOW.getEpochSecond()))
          .answers(
              "os-release", 0, "ID=debian\nVERSION_ID=\"12\"\nPRETTY_NAME=\"Debian GNU/Linux 12\"")
          .answers("machine", 0, "x86_64");

  private HostReport look() throws Exception {
    return HostInspector.inspect(alice, InstantSource.fixed(NOW));
  }

  @Test
  void whatAHostIs() throws Exception {
    HostReport report = look();

    assertThat(report.system()).isEqualTo("Debian GNU/Linux 12");
    assertThat(report.supported()).isTrue();
    assertThat(report.root()).isTrue();
    assertThat(report.hostName()).isEqualTo("alice");
    assertThat(report.memoryMib()).isEqualTo(969);
    assertThat(report.clockAhead()).isEqualTo(Duration.ZERO);
  }

  @Test
  void disksWithWhatIsOnThem() throws Exception {
    alice.answers(
        "disks",
        0,
        """
        sda disk 4294967296
        sda1 part 4293918720 / ext4
        sdb disk 8589934592
        sdc disk 8589934592  LVM2_member
        vg-data lvm 1073741824 /srv/my\\x20data xfs
        nvme0n1 disk 1000
        nvme0n1p1 part 900  swap
        sr0 rom 1073741312
        """);

    assertThat(look().disks())
        .containsExactly(
            disk("/dev/sda", 4_294_967_296L, null, null, true),
            disk("/dev/sda1", 4_293_918_720L, "ext4", "/", false),
            disk("/dev/sdb", 8_589_934_592L, null, null, false),
            new HostReport.Disk(
                "/dev/sdc",
                8_589_934_592L,
                Optional.of("LVM2_member"),
                Optional.empty(),
                false,
                Optional.of("LVM2_member")),
            disk("/dev/mapper/vg-data", 1_073_741_824L, "xfs", "/srv/my data", false),
            disk("/dev/nvme0n1", 1000, null, null, true),
            disk("/dev/nvme0n1p1", 900, "swap", null, false));
  }

  @Test
  void interfacesThatHaveAnAddress() throws Exception {
    alice.answers(
        "addresses",
        0,
        """
        1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever
        2: eth0    inet 192.168.137.101/24 brd 192.168.137.255 scope global eth0\\       valid_lft
        2: eth0    inet 192.168.137.201/24 scope global secondary eth0\\       valid_lft forever
        2: eth0    inet6 fd00::101/64 scope global \\       valid_lft forever preferred_lft forever
        2: eth0    inet6 fe80::5054:ff:fe12:3456/64 scope link \\       valid_lft forever
        3: eth1    inet 10.0.0.1/8 scope global eth1
        """);

    assertThat(look().interfaces())
        .containsExactly(
            new HostReport.Interface("eth0", "192.168.137.101", 24),
            new HostReport.Interface("eth0", "fd00::101", 64),
            new HostReport.Interface("eth1", "10.0.0.1", 8));
  }

  @Test
  void howFarItsClockIsOff() throws Exception {
    alice.answers("clock", 0, Long.toString(NOW.getEpochSecond() - 90));

    assertThat(look().clockAhead()).isEqualTo(Duration.ofSeconds(-90));
  }

  @Test
  void whatIsInstalled() throws Exception {
    alice.answers("installed", 0, "corosync 3.1.7-1\npostgresql 15+248\n");

    assertThat(look().installed()).containsExactly("corosync 3.1.7-1", "postgresql 15+248");
  }

  private static HostReport.Disk disk(
      String path, long bytes, String content, String mount, boolean divided) {
    return new HostReport.Disk(
        path, bytes, Optional.ofNullable(content), Optional.ofNullable(mount), divided);
  }
}
