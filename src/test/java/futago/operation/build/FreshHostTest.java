package futago.operation.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.remote.ScriptedNode;
import futago.spec.NodeSpec;
import futago.spec.SpecReader;
import futago.text.Message;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the inspection makes of hosts as installers and hypervisors leave them.
class FreshHostTest {
  private final ScriptedNode alice =
      new ScriptedNode("alice")
          .answers("is-root", 0, "")
          .answers("os-release", 0, "ID=debian\nVERSION_ID=\"13\"")
          .answers("machine", 0, "x86_64");

  private HostReport inspect() throws Exception {
    return HostInspector.inspect(alice, InstantSource.system());
  }

  private List<String> usable() throws Exception {
    return inspect().disks().stream()
        .filter(HostReport.Disk::isUsable)
        .map(HostReport.Disk::path)
        .toList();
  }

  @Test
  void ubuntusDefaultLayoutHasOnlyFreeSpaceToOffer() throws Exception {
    alice.answers(
        "disks",
        0,
        """
        sda disk 524288000000
        sda1 part 1127219200 /boot/efi vfat
        sda2 part 2147483648 /boot ext4
        sda3 part 520093696000  LVM2_member
        ubuntu--vg-ubuntu--lv lvm 107374182400 / ext4
        """);
    alice.answers(
        "volume-groups",
        0,
        """
          empty     wz--n-    310378496
          partial   wz-pn- 412316860416 data
          shared    wz--ns 412316860416 data
          ubuntu-vg wz--n- 412316860416 ubuntu-lv
          ubuntu-vg wz--n- 412316860416 pgsql
        """);

    assertThat(usable()).isEmpty();
    assertThat(inspect().volumeGroups())
        .containsExactly(
            new VolumeGroup("empty", 310_378_496, Set.of()),
            new VolumeGroup("ubuntu-vg", 384L << 30, Set.of("ubuntu-lv", "pgsql")));
    assertThat(inspect().volumeGroups().getLast().unusedPath()).isEqualTo("/dev/ubuntu-vg/pgsql2");
  }

  @ParameterizedTest
  @CsvSource({
    "LVM2_member, false",
    "linux_raid_member, false",
    "isw_raid_member, false",
    "crypto_LUKS, false",
    "zfs_member, false",
    "mpath_member, false",
    "bcache, false",
    "ext4, true",
    "btrfs, true",
    "swap, true"
  })
  void aPartOfSomethingElseIsNotOffered(String signature, boolean offered) throws Exception {
    alice.answers("disks", 0, "sdb disk 8589934592  " + signature);

    assertThat(usable()).hasSize(offered ? 1 : 0);
  }

  @Test
  void aDeviceInUseIsNotOfferedWhateverItsSignature() throws Exception {
    alice.answers(
        "disks",
        0,
        """
        sdb disk 8589934592
        mpatha mpath 8589934592
        sdc disk 8589934592
        mpatha mpath 8589934592
        sdd disk 8589934592
        plain crypt 8589934592
        sde disk 8589934592 [SWAP] swap
        sdf disk 8589934592 /srv btrfs
        sdg disk 8589934592  btrfs
        nvme0n1 disk 8589934592
        nvme0n11 disk 8589934592
        """);
    alice.answers(
        "disk-relations",
        0,
        """
        sdb  sdb
        mpatha sdb dm-0
        sdc  sdc
        mpatha sdc dm-0
        sdd  sdd
        plain sdd dm-1
        sdf  sdf 5a1e
        sdg  sdg 5a1e
        """);

    assertThat(usable()).containsExactly("/dev/mapper/mpatha", "/dev/nvme0n1", "/dev/nvme0n11");
  }

  @Test
  void aContainerHasNoDisksAndCannotBeANode() throws Exception {
    alice.answers("disks", 0, "sda disk 524288000000\nsda3 part 520093696000");
    assertThat(inspect().canBeNode()).isTrue();

    alice.answers("container", 0, "lxc");
    assertThat(inspect().canBeNode()).isFalse();
    assertThat(inspect().disks()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "inet 10.77.0.11/24 scope global dynamic eth0 valid_lft 3600sec, 10.77.0.11, true",
    "inet 10.77.0.11/24 scope global eth0\\ valid_lft 86sec preferred_lft 86sec, 10.77.0.11, true",
    "inet6 fd00::11/64 scope global dynamic mngtmpaddr \\ valid_lft 9sec, FD00:0::11, true",
    "inet 10.77.0.11/24 scope global noprefixroute eth0\\ valid_lft forever, 10.77.0.11, false",
    "inet 10.77.0.110/24 scope global dynamic eth0 valid_lft 3600sec, 10.77.0.11, false"
  })
  void anAddressExpires(String row, String address, boolean expires) throws Exception {
    alice.answers(
        "addresses",
        0,
        "2: eth0    " + row + "\n3: eth1    inet 10.0.2.15/24 scope global dynamic eth1");

    assertThat(inspect().expiring().contains(address)).isEqualTo(expires);
  }

  @Test
  void theReplicationLinkAndTheWitnessAreWarnedAbout() throws Exception {
    List<NodeSpec> hosts =
        SpecReader.parse(
                """
                {"name": "office", "virtualIp": {"address": "10.77.0.200"},
                 "postgresql": {"version": "17"}, "drbd": {"disk": {"device": "/dev/sdb"}},
                 "witness": {"address": "10.77.0.9", "ssh": {"user": "root"}},
                 "nodes": [
                  {"name": "alice", "address": "10.77.0.11", "interface": "eth0",
                   "replication": {"address": "10.78.0.11", "interface": "eth1"}},
                  {"name": "bob", "address": "10.77.0.12", "interface": "eth0",
                   "replication": {"address": "10.78.0.12", "interface": "eth1"}}]}
                """)
            .hosts();
    var expiring =
        ExpiringAddresses.parse(
            """
            3: eth1    inet 10.78.0.11/24 scope global dynamic eth1
            2: eth0    inet 10.77.0.9/24 scope global dynamic eth0
            """);

    assertThat(hosts.stream().flatMap(host -> expiring.warnings(host).stream()))
        .containsExactly(
            Message.of("host.expiring", "alice", "10.78.0.11"),
            Message.of("host.expiring.witness", "10.77.0.9"));
  }
}
