package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Verifies that `apply` never mistakes a disk for empty because a probe failed. After `futago
/// remove`, which keeps the data, the test breaks each program that the check depends on. Whatever
/// `apply` then does, all rows must survive.
class FailedProbeLabTest extends DoubleFailure {
  private static final List<String> PROGRAMS =
      List.of(
          "blkid",
          "wipefs",
          "lsblk",
          "blockdev",
          "drbdadm",
          "drbdmeta",
          "dumpe2fs",
          "readlink",
          "grep",
          "sed");

  /// Scripts that replace a program, by description.
  private static final Map<String, String> TROUBLES =
      Map.of("fails", "echo it does not work >&2; exit 2", "is silent", "exit 0");

  /// A `dd` that rejects direct reads, as Ubuntu 26.04's does on virtual disks.
  private static final String DD_WITHOUT_DIRECT_IO =
      "case \"$*\" in *iflag=direct*) echo \"dd: IO error: Invalid input\" >&2; exit 1 ;; esac;"
          + " exec /root/dd \"$@\"";

  @Test
  void aKeptDatabaseSurvivesFailingProbes() throws Exception {
    inspector.sql("CREATE TABLE kept AS SELECT generate_series(1, 1000) AS number");
    succeeds("remove", "--yes");
    for (String program : PROGRAMS) {
      for (var trouble : TROUBLES.entrySet()) {
        assertRefusedOrIntact(program, trouble.getKey(), trouble.getValue());
      }
    }
    cluster.runOnBothOrFail("cp \"$(command -v dd)\" /root/dd");
    assertRefusedOrIntact("dd", "cannot read past the cache", DD_WITHOUT_DIRECT_IO);

    succeeds("apply");

    assertThat(inspector.sql("SELECT count(*) FROM kept")).isEqualTo("1000");
    succeeds("switchover", "--wait", "5m");
    assertThat(inspector.sql("SELECT count(*) FROM kept")).isEqualTo("1000");
    inspector.sql("DROP TABLE kept");
  }

  private static void assertRefusedOrIntact(String program, String trouble, String does)
      throws Exception {
    int status = applyWith(program, does);
    log("measured: %s %s: apply ends with %d".formatted(program, trouble, status));
    if (status == 0) {
      assertThat(inspector.sql("SELECT count(*) FROM kept")).isEqualTo("1000");
      succeeds("remove", "--yes");
    }
  }

  private static int applyWith(String program, String does) throws Exception {
    cluster.runOnBothOrFail(
        "printf '#!/bin/sh\\n%s\\n' '"
            + does.replace("'", "'\\''")
            + "' >/root/fake;"
            + " chmod 755 /root/fake; mount --bind /root/fake \"$(readlink -f \"$(command -v "
            + program
            + ")\")\"");
    try {
      return cluster.futago("apply", cluster.spec().toString()).status();
    } finally {
      // Use only shell builtins and umount, because other programs might be broken.
      cluster.runOnBothOrFail(
          "while read -r from at rest; do case $at in */"
              + program
              + ") umount $at ;; esac; done"
              + " </proc/mounts");
    }
  }
}
