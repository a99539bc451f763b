package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static futago.endtoend.LargeDisks.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import futago.endtoend.LargeDisks.Disk;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Measures how soon the recommended cluster is protected on large disks. `-Dfutago.large.runs=N`
/// sets the runs.
@Tag("benchmark")
class LargeDiskBenchmark {
  private static final int RUNS = Integer.getInteger("futago.large.runs", 3);
  private static final int HUNDRED_GIGABYTES_IN_GIB = 93;
  private static final int TWO_TERABYTES_IN_GIB = 1862;
  private static final String A_GIGABYTE_OF_ROWS =
      "CREATE TABLE filler AS SELECT repeat(md5(n::text), 29) FROM generate_series(1, 1000000) n";

  private LargeDisks disks;

  @AfterEach
  void stopTheLab() throws Exception {
    disks.stop();
  }

  @Test
  void fromApplyToAFailover() throws Exception {
    List<Disk> kinds =
        List.of(
            new Disk(1, 0, false),
            new Disk(TWO_TERABYTES_IN_GIB, 0, true),
            new Disk(TWO_TERABYTES_IN_GIB, 0, false));
    var results = new LinkedHashMap<Disk, Samples>();
    for (int run = 0; run < RUNS; run++) {
      for (Disk disk : kinds) {
        results.computeIfAbsent(disk, _ -> new Samples()).add(secondsToAFailover(disk));
        log("measured: " + disk + ": " + results.get(disk));
      }
    }
  }

  /// The active node loses power as soon as `apply` has ended.
  private double secondsToAFailover(Disk disk) throws Exception {
    disks = new LargeDisks(disk);
    Instant start = Instant.now();
    disks.succeeds("apply", "--yes");
    disks.lab().powerOff("alice");
    LabCluster.await("clients can connect", LONG, disks.client()::canConnect);
    return secondsSince(start);
  }

  @Test
  void replacingANode() throws Exception {
    disks = new LargeDisks(new Disk(HUNDRED_GIGABYTES_IN_GIB, 0, true));
    disks.succeeds("apply", "--yes");
    disks.awaitCompleteFileSystem("alice");
    disks.client().query("app", A_GIGABYTE_OF_ROWS);
    disks.inspector().sql("CHECKPOINT");
    var seconds = new Samples();
    var mebibytes = new Samples();
    for (int run = 0; run < RUNS; run++) {
      disks.reinstall("bob");
      long sentBefore = disks.sentMib("alice");
      Instant start = Instant.now();
      disks.succeeds("replace-node", "--confirm", "bob");
      seconds.add(secondsSince(start));
      mebibytes.add((double) (disks.sentMib("alice") - sentBefore));
      log("measured: replacement: %s s, %s MiB".formatted(seconds, mebibytes));
    }
    disks.succeeds("switchover", "--yes", "--wait", "5m");
    assertThat(disks.client().query("app", "SELECT count(*) FROM filler")).isEqualTo("1000000");
  }

  private static double secondsSince(Instant start) {
    return Duration.between(start, Instant.now()).toMillis() / 1000.0;
  }
}
