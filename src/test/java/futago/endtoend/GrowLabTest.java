package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Grows the data disk of real machines while a client writes through the virtual IP. alice has a
/// disk image, and bob a device-mapper device, like a logical volume.
@Tag("upkeep")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class GrowLabTest {
  private static final String MOUNT = "/mnt/pgsql-data";

  @RegisterExtension static final LabFixture FIXTURE = new LabFixture(ClusterKind.BLANK);

  private static UpkeepLab lab;
  private static LabCluster cluster;

  @BeforeAll
  static void buildCluster() throws Exception {
    lab = new UpkeepLab(FIXTURE);
    cluster = lab.cluster;
    cluster.protect(List.of(LabProtection.NETWORK));

    lab.runScript("bob", "prepare-node.sh", "192.168.137.1");
    lab.exitsWith(0, spec(1), "apply", "--yes");
    lab.startClient();
  }

  @AfterAll
  static void stopClient() throws Exception {
    lab.close();
  }

  @Test
  @Order(1)
  void theDiskIsDoubledOnline() throws Exception {
    String started = lab.inspector.sql("SELECT pg_postmaster_start_time()");
    assertThat(lab.exitsWith(0, spec(1), "grow", "--yes")).contains("no added space was found");
    assertThat(lab.exitsWith(3, spec(2), "grow", "--yes")).contains("Enlarge the disk of bob too");
    doubleDeviceOfBob();
    Instant start = Instant.now();

    assertThat(lab.exitsWith(0, spec(2), "grow", "--yes"))
        .contains("there is no complete second copy");

    lab.outagesSince(start);
    assertThat(lab.inspector.sql("SELECT pg_postmaster_start_time()")).isEqualTo(started);
    assertGrownTo(2);
    lab.exitsWith(0, spec(2), "switchover", "--yes");
    assertGrownTo(2);
  }

  @Test
  @Order(2)
  void theDiskIsDoubledWhileItIsFullAndPostgresqlIsDown() throws Exception {
    String active = lab.inspector.active();
    // As root, this also uses up the blocks that ext4 reserves.
    cluster.on(active, "cat /dev/zero >" + MOUNT + "/filler; sync");
    cluster.on(active, "pkill -KILL -u postgres; cat /dev/zero >>" + MOUNT + "/filler");
    LabCluster.await(
        "PostgreSQL fails to start",
        UpkeepLab.LONG,
        () -> cluster.on(active, "crm_mon -1 -r").matches("(?s).*pgsql[ _]start.*"));
    doubleDeviceOfBob();

    assertThat(lab.exitsWith(0, spec(4), "grow", "--yes")).contains("The database is down.");

    assertGrownTo(4);
    assertThat(lab.exitsWith(0, spec(4), "verify-disks")).contains("The two disks are identical.");
  }

  @Test
  @Order(3)
  void theNewImageSizeIsNoLongerAChange() throws Exception {
    lab.exitsWith(0, spec(4), "check");
  }

  /// Writes `cluster.json` with an image of this size for alice.
  private static Path spec(int gib) throws Exception {
    var spec = (ObjectNode) JsonMapper.shared().readTree(Files.readString(cluster.spec()));
    spec.withObject("/drbd/disk").put("device", "/dev/mapper/data");
    spec.withObject("/nodes/0/disk").put("image", "/srv/pgsql-data.img").put("sizeMiB", gib * 1024);
    return Files.writeString(cluster.spec().resolveSibling("grow.json"), spec.toPrettyString());
  }

  /// Appends a segment to the device, as lvextend(8) does.
  private static void doubleDeviceOfBob() throws Exception {
    cluster.runOrFail(
        "bob",
        """
        sectors=$(blockdev --getsz /dev/mapper/data) && truncate --size=$((sectors * 512)) /srv/segment-$sectors &&
        loop=$(losetup --find --show /srv/segment-$sectors) &&
        { dmsetup table data; echo "$sectors $sectors linear $loop 0"; } | dmsetup reload data && dmsetup resume data
        """);
  }

  private static void assertGrownTo(long gib) throws Exception {
    lab.assertHealthyWithoutLoss();
    long bytes =
        Long.parseLong(
            cluster.on(lab.inspector.active(), "echo $(($(stat -f -c '%b * %S' " + MOUNT + ")))"));
    assertThat(bytes).isBetween((gib << 30) * 9 / 10, gib << 30);
  }
}
