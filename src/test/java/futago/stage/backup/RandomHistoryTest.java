package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.Backups;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Random writes, failovers, clock steps, backups and repository faults, and then restores to
/// random real times. `-Dfutago.restore.seed` and `-Dfutago.restore.times` run other sequences.
@Tag("backups")
class RandomHistoryTest {
  private static final long SEED = Long.getLong("futago.restore.seed", 111);
  private static final int TIMES = Integer.getInteger("futago.restore.times", 50);
  private static final List<Duration> ERRORS =
      List.of(
          Duration.ofSeconds(7), Duration.ofMinutes(20), Duration.ofDays(3), Duration.ofDays(900));
  private static final String LAST_SEGMENT =
      "futago-backup flush; file=$(ls nas/archive/pgha/*/*/*.zst | tail -n 1); ";
  private static final List<String> FAULTS =
      List.of(
          LAST_SEGMENT + "rm $file",
          LAST_SEGMENT + "printf damaged | dd bs=1 seek=100 conv=notrunc of=$file",
          "truncate -s -16 $(ls nas/backup/pgha/*/bundle/1 | tail -n 1)");

  private final Random random = new Random(SEED);

  /// The real times at which the table had one row, two rows, and so on.
  private final List<Instant> times = new ArrayList<>();

  private NodeClock clock;
  private LocalDatabase here;

  @AfterEach
  void stop() throws Exception {
    here.end();
  }

  @Test
  void eachRestoreHasExactlyItsRowsOrWasNotListed(@TempDir Path home) throws Exception {
    clock = NodeClock.start(home);
    here = clock.database();
    here.sql("postgres", "CREATE TABLE t (n serial)");
    here.must("futago-backup make ''");
    while (times.size() < 2 * TIMES) {
      write();
      switch (random.nextInt(8)) {
        case 0 -> clock.failOver(Duration.ZERO);
        case 1, 2 -> setClockAndBack();
        case 3, 4 -> here.must("futago-backup make ''");
        case 5 -> here.must(pick(FAULTS));
        default -> here.must("futago-backup flush");
      }
    }
    here.must("futago-backup flush");
    here.readRepository();

    Backups listed = here.state();
    var targets = new ArrayList<>(times);
    Collections.shuffle(targets, random);
    int restored = 0;
    for (Instant time : targets.subList(0, TIMES)) {
      restored += restoresExactly(time, listed) ? 1 : 0;
    }
    assertThat(restored).isGreaterThan(TIMES / 2);
  }

  private void write() throws Exception {
    for (int rows = 1 + random.nextInt(5); rows > 0; rows--) {
      here.sql("postgres", "INSERT INTO t DEFAULT VALUES");
      times.add(Instant.now().plusMillis(150));
      here.must("sleep 0.3");
    }
  }

  private void setClockAndBack() throws Exception {
    Duration error = pick(ERRORS).multipliedBy(random.nextBoolean() ? 1 : -1);
    clock.set(error, "SELECT txid_current()");
    write();
    // A clock that is behind can refuse the backup.
    here.run(pick(List.of("futago-backup make ''", "futago-backup flush", ":")));
    clock.set(Duration.ZERO, "SELECT txid_current()");
  }

  private boolean restoresExactly(Instant time, Backups listed) throws Exception {
    String story =
        "seed %d, %s in %s%n%s"
            .formatted(
                SEED,
                time,
                listed.recoveryRanges(),
                here.must("cat disk/futago-backup/time-index"));
    String label = listed.labelFor(time).orElse("last");
    LocalDatabase.Said said =
        here.run("futago-backup copy %s %s".formatted(label, NodeClock.target(time, "")));
    if (said.status() != 0) {
      assertThat(listed.canTryRestoreTo(time, 0)).as("%s: %s", story, said.words()).isFalse();
      return false;
    }
    assertThat(here.queryCopy("SELECT count(*) FROM t"))
        .as(story)
        .isEqualTo(Integer.toString(times.indexOf(time) + 1));
    return true;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
