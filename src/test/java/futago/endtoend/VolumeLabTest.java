package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Builds, grows and removes a cluster on logical volumes that Futago creates. The groups have
/// different names, and their free extents hold an old file system.
@Tag("upkeep")
class VolumeLabTest {
  private static final List<String> NODES = List.of("alice", "bob");

  @RegisterExtension static final LabFixture FIXTURE = new LabFixture(ClusterKind.BLANK);

  private final UpkeepLab lab = new UpkeepLab(FIXTURE);

  @Test
  void theVolumeIsCreatedExtendedAndDeleted() throws Exception {
    for (String node : NODES) {
      lab.cluster.runOrFail(
          node,
          """
          set -e
          apt-get -q update
          DEBIAN_FRONTEND=noninteractive apt-get -q -y --no-install-recommends install lvm2 e2fsprogs
          truncate --size=2100M /srv/pv
          vgcreate %1$s-vg "$(losetup --find --show /srv/pv)"
          lvcreate --yes --size 1g --name old %1$s-vg
          mkfs.ext4 -q /dev/%1$s-vg/old
          udevadm settle
          lvremove --yes %1$s-vg/old
          """
              .formatted(node));
    }
    assertThat(lab.exitsWith(3, spec(3), "check")).contains("has only 2 GiB free");
    lab.exitsWith(0, spec(1), "check");
    assertVolumes("");

    lab.exitsWith(0, spec(1), "apply", "--yes");
    assertVolumes("pgsql 1.00g");

    lab.startClient();
    try {
      assertThat(lab.exitsWith(3, spec(3), "grow", "--yes")).contains("The volume group on");
      lab.exitsWith(0, spec(2), "grow", "--yes");
      assertVolumes("pgsql 2.00g");
      lab.assertHealthyWithoutLoss();
    } finally {
      lab.close();
    }

    lab.exitsWith(0, spec(2), "remove", "--yes", "--erase-data", "--confirm", "pgha");
    assertVolumes("");
  }

  private void assertVolumes(String expected) throws Exception {
    for (String node : NODES) {
      assertThat(lab.cluster.on(node, "lvs --noheadings --options lv_name,lv_size 2>/dev/null"))
          .isEqualToIgnoringWhitespace(expected);
    }
  }

  private Path spec(int gib) throws Exception {
    var spec = (ObjectNode) JsonMapper.shared().readTree(Files.readString(lab.cluster.spec()));
    for (String node : NODES) {
      spec.withObject("/nodes/" + NODES.indexOf(node))
          .putObject("disk")
          .put("device", "/dev/" + node + "-vg/pgsql")
          .put("volumeGiB", gib);
    }
    return Files.writeString(lab.cluster.spec().resolveSibling("lvm.json"), spec.toPrettyString());
  }
}
