package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.engine.StepState;
import futago.spec.ClusterSpec;
import futago.spec.DiskSpec;
import futago.spec.FieldAssembly;
import futago.spec.InvalidSpecException;
import futago.spec.PlatformName;
import futago.spec.SpecFields;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A logical volume in `cluster.json`, and in the step that prepares the disk.
class LogicalVolumeTest {
  private static final PlanInput INPUT =
      StageFixture.withDisk(
          PlatformName.DEBIAN_COROSYNC, "\"device\": \"/dev/ubuntu-vg/pgsql\", \"volumeGiB\": 2");

  @Test
  void itSurvivesSavingAndRecovery() throws Exception {
    var volume = new DiskSpec.Volume("/dev/ubuntu-vg/pgsql", 2);
    ClusterSpec saved = SpecReader.parse(SpecWriter.writeForEditing(INPUT.spec()));
    ClusterSpec recovered = FieldAssembly.of(SpecFields.of(saved));

    assertThat(saved.diskOf(saved.firstNode())).isEqualTo(volume);
    assertThat(recovered.diskOf(recovered.secondNode())).isEqualTo(volume);
    assertThat(SpecFields.of(saved)).containsEntry("nodes[0].disk", volume.device());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'device': '/dev/sdb', 'volumeGiB': 2",
        "'device': '/dev/mapper/vg-pgsql', 'volumeGiB': 2",
        "'device': '/dev/vg/-f', 'volumeGiB': 2",
        "'device': '/dev/vg/snapshot1', 'volumeGiB': 2",
        "'device': '/dev/vg/pgsql', 'volumeGiB': 0",
        "'volumeGiB': 2",
        "'image': '/srv/a.img', 'sizeMiB': 1024, 'volumeGiB': 2"
      })
  void whatCannotBeCreatedIsRejected(String disk) {
    String json =
        SpecWriter.writeForEditing(INPUT.spec())
            .replaceAll(
                "\"disk\"\\s*:\\s*\\{[^}]*}", "\"disk\": {" + disk.replace('\'', '"') + "}");

    assertThatThrownBy(() -> SpecReader.parse(json)).isInstanceOf(InvalidSpecException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "free 2147483648, 0 there is no such device, missing volume.missing",
    "free 2147483648, 2, missing volume.missing",
    "free 2147483647, 2, conflict",
    "no-group, 2, conflict",
    "no-group vg0 data, 2, conflict",
    "unusable wz-pn-, 2, conflict",
    "inactive pgsql, 0 there is no such device, conflict",
    "foreign pgsql.part, 0 there is no such device, conflict",
    "exists, 0 blank, satisfied",
    "exists, 0 ours attached, satisfied",
    "exists, 0 holds ext4, conflict alice:/dev/ubuntu-vg/pgsql",
    "exists, 0 mounted at /srv, conflict"
  })
  void theStepJudgesIt(String volume, String disk, String expected) {
    StepState state =
        StageFixture.check(
            TalkFixture.step(INPUT, "drbd.disk"),
            StageFixture.ALICE,
            Map.of("volume", "0 " + volume, "disk:", disk, "disk-identity", "0 2147483648"));

    assertThat(StageFixture.described(state)).isEqualTo(expected);
  }
}
