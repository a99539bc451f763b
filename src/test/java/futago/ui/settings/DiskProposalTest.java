package futago.ui.settings;

import static org.assertj.core.api.Assertions.assertThat;

import futago.operation.build.HostReport;
import futago.spec.ClusterSpec;
import futago.spec.DiskSpec;
import futago.text.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The wizard's proposal of a logical volume.
class DiskProposalTest {
  private final ConnectModel model = new ConnectModel();

  private void inspect(int node, String group, long freeGiB, HostReport.Disk... disks) {
    String address = "192.168.1.1" + node;
    model.text(FormField.hostAddress(node)).set(address);
    model.text(FormField.ADDRESS).set("192.168.1.50");
    HostReport host = Reports.of("db" + node, address, 13, disks);
    model.checked(node, new NodeCheck.Found(Reports.withLvmAndDhcp(host, group, freeGiB)));
  }

  private List<DiskSpec> disks() {
    ClusterSpec spec = model.spec().get().orElseThrow();
    return spec.nodes().stream().map(spec::diskOf).toList();
  }

  @Test
  void bothGetTheSizeThatLeavesHalfOfTheSmallerGroupFree() {
    inspect(0, "ubuntu-vg", 384);
    inspect(1, "vg0", 61);

    assertThat(disks())
        .containsExactly(
            new DiskSpec.Volume("/dev/ubuntu-vg/pgsql", 30),
            new DiskSpec.Volume("/dev/vg0/pgsql", 30));
    var review = new Review(model.spec().get().orElseThrow(), model);
    Texts english = Texts.in(Locale.ENGLISH);
    assertThat(english.format(review.erased().getFirst().text()))
        .contains("creates the logical volume /dev/ubuntu-vg/pgsql with 30 GiB", "354 GiB free");
    assertThat(review.failures()).anyMatch(line -> line.text().key().equals("host.expiring"));
  }

  @Test
  void aSpareDiskIsPreferredAndThePeersVolumeMatchesIt() {
    inspect(0, "vg0", 900);
    assertThat(model.value(FormField.volumeSize(0))).contains("100");
    inspect(1, "vg0", 900, Reports.empty("/dev/sdb"));

    assertThat(disks())
        .containsExactly(
            new DiskSpec.Volume("/dev/vg0/pgsql", 200), new DiskSpec.Device("/dev/sdb"));
  }

  @Test
  void aTypedSizeStaysAndAppliesOnlyToAVolume() {
    inspect(0, "vg0", 384);
    model.text(FormField.volumeSize(0)).set("300");
    inspect(1, "vg0", 384);
    assertThat(disks().getFirst()).isEqualTo(new DiskSpec.Volume("/dev/vg0/pgsql", 300));

    model.text(FormField.nodeDisk(0)).set("/dev/sdc");
    assertThat(disks().getFirst()).isEqualTo(new DiskSpec.Device("/dev/sdc"));
  }

  @Test
  void theVolumeOfASavedClusterIsKept() {
    inspect(0, "vg0", 384);
    inspect(1, "vg0", 384);
    List<DiskSpec> before = disks();

    model.load(model.spec().get().orElseThrow());
    inspect(0, "vg0", 20);

    assertThat(disks()).isEqualTo(before);
  }

  @Test
  void aVolumeThatTheBuildHasCreatedIsKept() {
    inspect(0, "a-vg", 384);
    inspect(1, "a-vg", 384);
    List<DiskSpec> before = disks();

    String created = "/dev/mapper/a--vg-pgsql";
    inspect(
        0,
        "a-vg",
        284,
        new HostReport.Disk(created, 100L << 30, Optional.of("drbd"), Optional.empty(), false));

    assertThat(disks()).isEqualTo(before);
  }

  @Test
  void aNearlyFullGroupGetsNoVolume() {
    inspect(0, "vg0", 3);

    assertThat(model.value(FormField.nodeDisk(0))).isEmpty();
  }
}
