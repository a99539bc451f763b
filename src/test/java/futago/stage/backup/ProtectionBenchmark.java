package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Times the witness's first protection of an existing repository, and its first off-site copy to a
/// disk, with ten times the data. Needs root and rclone.
@Tag("benchmark")
class ProtectionBenchmark {
  private static final int RUNS = 3;
  private static final int FILES = 2000;
  private static final int FILE_BYTES = 32 << 10;

  /// @param growth by how much the protection has enlarged the repository, as a fraction
  private record Run(double protectionSeconds, double copySeconds, double growth) {}

  @Test
  void tenTimesTheData(@TempDir Path home) throws Exception {
    var small = new ArrayList<Run>();
    var large = new ArrayList<Run>();
    for (int run = 0; run < RUNS; run++) {
      small.add(run(Files.createTempDirectory(home, "small"), FILES));
      large.add(run(Files.createTempDirectory(home, "large"), 10 * FILES));
    }
    for (List<Run> runs : List.of(small, large)) {
      System.out.printf(
          "protection %.2f s, copy %.2f s, growth %.2f %%%n",
          median(runs, Run::protectionSeconds),
          median(runs, Run::copySeconds),
          100 * median(runs, Run::growth));
      assertThat(median(runs, Run::growth)).isLessThan(0.02);
    }
  }

  private static Run run(Path home, int files) throws Exception {
    String label = "B" + files;
    LocalVault.install(home, "pgha", 14, "daemon");
    OffsiteTest.install(home, "disk:" + label);
    sh(
        home,
        """
        mkdir nas; chmod -R a+rx . ..; chown daemon nas; week 1 3; lists first
        node 'head -c %d /dev/urandom | split -b %d -a 5 - archive/pgha/17-1/0001/'
        truncate -s 2g disk1; mkfs.ext4 -q -L %s disk1; plug 1; sync
        """
            .formatted((long) files * FILE_BYTES, FILE_BYTES, label));
    try {
      double before = kibibytes(home);
      double protection = seconds(home, "check");
      sh(home, "echo | offsite login key");
      return new Run(protection, seconds(home, "offsite copy"), kibibytes(home) / before - 1);
    } finally {
      sh(home, "unplug; rm -rf nas disk1");
    }
  }

  private static double kibibytes(Path home) throws Exception {
    return Double.parseDouble(sh(home, "du -sk nas | cut -f 1"));
  }

  private static double seconds(Path home, String script) throws Exception {
    long start = System.nanoTime();
    sh(home, script);
    return (System.nanoTime() - start) / 1e9;
  }

  private static double median(List<Run> runs, ToDoubleFunction<Run> figure) {
    return runs.stream().mapToDouble(figure).sorted().toArray()[RUNS / 2];
  }

  private static String sh(Path home, String script) throws Exception {
    return LocalVault.run(home, OffsiteTest.FUNCTIONS, script);
  }
}
