package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Measures the overhead of backups with pgbench(1), for docs/benchmarks.md. All files are on
/// tmpfs, so the results show only the CPU cost.
@Tag("benchmark")
class BackupBenchmark {
  private static final String CLIENT = "pgbench -n -T 8 | sed -n 's/^tps = \\([0-9]*\\).*/\\1/p'";

  @Test
  void costs(@TempDir Path home) throws Exception {
    var here = new LocalDatabase(home, "3g");
    try {
      here.must("pgbench -i -s 20; futago-backup flush");
      timed(here, "make ''");
      timed(here, "copy last " + here.moment());
      timed(here, "drill " + here.must("futago-backup discard; futago-backup row"));
      timed(here, "make ''");
      here.must(CLIENT);
      timed(here, "make ''");
      assertThat(here.state().made()).hasSize(3).allSatisfy(System.out::println);
      for (int round = 0; round < 6; round++) {
        // PostgreSQL's `archive_command` does nothing if the program is not executable.
        String mode = round % 2 == 0 ? "a-x" : "a+x";
        System.out.println(
            mode
                + ": transactions a second "
                + here.must("psql -qc CHECKPOINT; chmod " + mode + " usr/local/sbin/*; " + CLIENT));
      }
    } finally {
      here.end();
    }
  }

  private static void timed(LocalDatabase here, String words) throws Exception {
    long start = System.nanoTime();
    here.must("futago-backup " + words);
    System.out.printf("%s: %.1f s%n", words, (System.nanoTime() - start) / 1e9);
  }

  /// A system disk of 4 MiB shows that nothing there grows with the data.
  @ParameterizedTest
  @ValueSource(ints = {10, 100})
  void growthWithTheData(int scale, @TempDir Path home) throws Exception {
    var here = new LocalDatabase(home, "9g");
    try {
      here.limitSystemDisk("4m");
      here.must(
          "pgbench -i -I dtGvp -s %d; psql -c CHECKPOINT; futago-backup flush".formatted(scale));
      timed(here, "make ''");
      timed(here, "copy last last postgres; futago-backup tables _old postgres pgbench_accounts");
      assertThat(here.sql("postgres", "SELECT count(*) FROM pgbench_accounts_old"))
          .isEqualTo(scale + "00000");
    } finally {
      here.end();
    }
  }
}
