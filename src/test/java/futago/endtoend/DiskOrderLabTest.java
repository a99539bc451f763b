package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A real cluster whose data disks change their names, while `cluster.json` keeps the old one. That
/// name then belongs to another cluster's disk on alice, and to a blank disk on bob.
@Tag("faults")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class DiskOrderLabTest {
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final List<String> NODES = List.of("alice", "bob");
  private static final String OLD_NAME = "/dev/mapper/data";
  private static final String NEW_NAME = "/dev/mapper/moved";
  private static final String LAST_WRITE_TO_OTHER_DISK = "sync; stat -c %y /other.img";

  @RegisterExtension static final FaultLab LAB = new FaultLab();

  private static LabCluster cluster;
  private static LabInspector inspector;
  private static Path spec;
  private static List<String> otherDisks;

  @BeforeAll
  static void useLab() throws Exception {
    cluster = LAB.cluster();
    inspector = new LabInspector(cluster);
    spec = LAB.spec();
  }

  @Test
  @Order(1)
  void aRunningClusterGetsTheProtectionWithoutADetach() throws Exception {
    cluster.runOnBothOrFail("rm /var/lib/futago/data-disk");
    applyWithoutInterruption();
    assertThat(onBoth("cat /var/lib/futago/data-disk"))
        .allMatch(line -> line.matches("\\p{XDigit}{16} dm " + OLD_NAME))
        .doesNotHaveDuplicates();
  }

  @Test
  @Order(2)
  void theDatabaseStartsWithTheDisksSwappedOnBothNodes() throws Exception {
    inspector.sql("CREATE TABLE precious AS SELECT generate_series(1, 1000) AS n");
    cluster.runOrFail("alice", script("swap-disks.sh", "drbd"));
    cluster.runOrFail("bob", script("swap-disks.sh", "blank"));
    otherDisks = onBoth(LAST_WRITE_TO_OTHER_DISK);
    for (String node : NODES) {
      cluster.lab().powerOff(node);
    }
    cluster.lab().up();

    inspector.awaitHealthy(LONG);
    assertThat(inspector.sql("SELECT sum(n) FROM precious")).isEqualTo("500500");
    assertThat(onBoth("drbdadm sh-ll-dev pgsql")).containsOnly(NEW_NAME);
  }

  @Test
  @Order(3)
  void theUnchangedFileStillMeansTheDataDisk() throws Exception {
    applyWithoutInterruption();
    // This makes apply write the resource file again.
    cluster.runOnBothOrFail("echo '# edited' >>/etc/drbd.d/pgsql.res");
    applyWithoutInterruption();

    assertThat(onBoth("cat /etc/drbd.d/pgsql.res")).noneMatch(text -> text.contains("# edited"));
    assertThat(onBoth(LAST_WRITE_TO_OTHER_DISK)).isEqualTo(otherDisks);
  }

  @Test
  @Order(4)
  void aBlankDiskIsTakenOnlyWhenTheDataDiskIsGone() throws Exception {
    if (!inspector.active().equals("alice")) {
      succeeds("switchover", "--yes", "--to", "alice");
    }
    cluster.runOrFail("bob", "drbdadm detach pgsql");
    succeeds("apply", "--yes", "--until", "drbd");
    inspector.awaitHealthy(LONG);
    assertThat(onBoth(LAST_WRITE_TO_OTHER_DISK)).isEqualTo(otherDisks);

    cluster.runOrFail("bob", "drbdadm detach pgsql && dmsetup remove --retry moved");
    succeeds("apply", "--yes", "--until", "drbd");
    inspector.awaitHealthy(LONG);
    assertThat(onBoth("drbdadm sh-ll-dev pgsql")).containsExactly(NEW_NAME, OLD_NAME);
  }

  @Test
  @Order(5)
  void removalErasesOnlyTheDataDisk() throws Exception {
    succeeds("remove", "--yes", "--erase-data", "--confirm", "pgha");

    assertThat(cluster.on("alice", "wipefs " + NEW_NAME)).isEmpty();
    assertThat(cluster.on("bob", "wipefs " + OLD_NAME)).isEmpty();
    assertThat(cluster.on("alice", LAST_WRITE_TO_OTHER_DISK)).isEqualTo(otherDisks.getFirst());
  }

  private static void applyWithoutInterruption() throws Exception {
    String countAttaches = "dmesg | grep -c 'Diskless -> Attaching'";
    List<String> attaches = onBoth(countAttaches);
    String started = inspector.sql("SELECT pg_postmaster_start_time()");
    succeeds("apply", "--yes");
    assertThat(onBoth(countAttaches)).isEqualTo(attaches).doesNotContain("0");
    assertThat(inspector.sql("SELECT pg_postmaster_start_time()")).isEqualTo(started);
  }

  private static void succeeds(String command, String... options) throws Exception {
    LabCluster.Result result = cluster.futago(LabCluster.words(command, spec, options));
    assertThat(result.status()).as(result.output()).isZero();
  }

  private static List<String> onBoth(String command) throws Exception {
    return List.of(cluster.on("alice", command), cluster.on("bob", command));
  }

  private static String script(String name, String argument) throws Exception {
    String text = Files.readString(Path.of("src/test/resources/endtoend", name));
    return Shell.quote(List.of("sh", "-c", text, name, argument));
  }
}
