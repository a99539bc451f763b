package futago.operation.grow;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.Example;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.spec.DiskSpec;
import futago.text.Texts;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// Plans the growth of a 1 GiB disk from captured cluster states, in which alice is the active
/// node.
class GrowPlannerTest {
  private static final Texts ENGLISH = Texts.in(Locale.ENGLISH);
  private static final long GIB = 1L << 30;
  private static final long DRBD = GIB - 69_632;

  private static NodeDisk disk(String node, long backing, long drbd) {
    return NodeDisk.parse(
        node,
        new DiskSpec.Device("/dev/vg/data"),
        "backing %d\ndrbd %d\n%scommand lvextend\nend"
            .formatted(backing, drbd, node.equals("alice") ? "file-system " + DRBD + "\n" : ""));
  }

  private static Proposal propose(String state, NodeDisk alice, NodeDisk bob) {
    var cluster =
        new ClusterContext(
            Example.SPEC,
            new ClusterNodes(
                Example.SPEC,
                _ ->
                    () -> {
                      throw new AssertionError("planning contacts no node");
                    }),
            InstantSource.system(),
            1);
    return new GrowPlanner(cluster, Example.status(state), new DiskSpace(List.of(alice, bob)))
        .propose();
  }

  private static String text(Proposal proposal) {
    return switch (proposal) {
      case Proposal.Refused refused -> "refused: " + ENGLISH.format(refused.why().what());
      case Proposal.Overridable refused -> "overridable: " + ENGLISH.format(refused.why().what());
      case Proposal.NothingToDo nothing -> "nothing: " + ENGLISH.format(nothing.message());
      case Proposal.Ready ready ->
          ready.plan().steps().stream().map(Step::id).toList()
              + " "
              + ready.announcement().stream().map(ENGLISH::format).toList();
    };
  }

  @Test
  void theSmallerDiskDeterminesTheSizeAndTheTimeWithoutASecondCopy() {
    assertThat(
            text(propose("healthy", disk("alice", 101 * GIB, DRBD), disk("bob", 200 * GIB, DRBD))))
        .contains(
            "grow.drbd, grow.metadata, grow.file-system, grow.postgresql, grow.resync",
            "to about 101",
            "bob cannot take over",
            "about 43 minutes");
  }

  @Test
  void aVolumeGrowsToItsSizeInTheSpecAndNeverShrinks() {
    var volume = new DiskSpec.Volume("/dev/vg/data", 3);
    NodeDisk small = NodeDisk.parse("bob", volume, "backing %d\ngroup-free %d".formatted(GIB, GIB));
    NodeDisk large = NodeDisk.parse("bob", volume, "backing " + 4 * GIB);

    assertThat(List.of(small.target(), small.shortfall())).containsExactly(3 * GIB, GIB);
    assertThat(List.of(large.target(), large.shortfall())).containsExactly(4 * GIB, 0L);
  }

  @Test
  void metadataIsNotMistakenForAddedSpace() {
    long large = 4096 * GIB;
    var space =
        new DiskSpace(
            List.of(disk("alice", large, large - large / 32768 - 36_864), disk("bob", large, 0)));

    assertThat(space.addedBytes()).isZero();
    assertThat(text(propose("healthy", disk("alice", GIB, DRBD), disk("bob", GIB, DRBD))))
        .startsWith("nothing: ")
        .contains("lvextend");
  }

  @Test
  void growingOnlyOneDiskIsRefused() {
    assertThat(text(propose("healthy", disk("alice", GIB, DRBD), disk("bob", 2 * GIB, DRBD))))
        .startsWith("refused: Only the disk of bob has grown");
  }

  @Test
  void duringAResynchronizationOnlyTheFileSystemCanGrow() {
    assertThat(
            text(propose("drbd-syncing", disk("alice", 2 * GIB, DRBD), disk("bob", 2 * GIB, DRBD))))
        .startsWith("refused: DRBD can grow only while");
    assertThat(
            text(
                propose(
                    "drbd-syncing",
                    disk("alice", 2 * GIB, GIB + DRBD),
                    disk("bob", 2 * GIB, GIB + DRBD))))
        .startsWith("[grow.metadata, grow.file-system,");
  }

  @Test
  void aRunThatWasInterruptedAfterTheFileSystemStillWaitsForTheSecondCopy() {
    assertThat(text(propose("drbd-syncing", disk("alice", GIB, DRBD), disk("bob", GIB, DRBD))))
        .contains("grow.postgresql, grow.resync]");
  }

  @Test
  void anImageThatDoesNotFitIsRefused() {
    NodeDisk image =
        NodeDisk.parse(
            "bob",
            new DiskSpec.Image("/srv/data.img", 4096),
            "image %1$d\nimage-free %1$d\nbacking %1$d\ndrbd %2$d\nend".formatted(GIB, DRBD));

    assertThat(text(propose("healthy", disk("alice", 4 * GIB, DRBD), image)))
        .startsWith("refused: ")
        .contains("on bob lacks 2");
  }
}
