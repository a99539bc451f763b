package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Verifies that `apply` never mistakes a disk for empty because a probe failed. After `futago
/// remove`, which keeps the data, the test breaks each program that reads the disk.
/// `UnansweredTest` breaks all other programs in simulation. Whatever `apply` then does, all rows
/// must survive.
class FailedProbeLabTest extends DoubleFailure {
  private static final List<String> PROGRAMS =
      List.of("blkid", "wipefs", "lsblk", "drbdadm", "drbdmeta");

  /// Scripts that replace a program, by description.
  private static final Map<String, String> TROUBLES =
      Map.of("fails", "echo it does not work >&2; exit 2", "is silent", "exit 0");

  /// A `dd` that rejects direct reads, as Ubuntu 26.04's does on virtual disks.
  private static final String DD_WITHOUT_DIRECT_IO =
      "case \"$*\" in *iflag=direct*) echo \"dd: IO error: Invalid input\" >&2; exit 1 ;; esac;"
          + " exec /root/dd \"$@\"";

  @RegisterExtension static final LabFixture LAB = new LabFixture(ClusterKind.UNPROTECTED);

  FailedProbeLabTest() {
    super(LAB);
  }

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

  private void assertRefusedOrIntact(String program, String trouble, String does) throws Exception {
    int status = applyWith(program, does);
    log("measured: %s %s: apply ends with %d".formatted(program, trouble, status));
    if (status == 0) {
      cluster.runOrFail(inspector.active(), "test -s /mnt/pgsql-data/data/PG_VERSION");
      succeeds("remove", "--yes");
    }
  }

  private int applyWith(String program, String does) throws Exception {
    cluster.runOnBothOrFail(
        "printf '#!/bin/sh\\n%s\\n' '"
            + does.replace("'", "'\\''")
            + "' >/root/fake;"
            + " chmod 755 /root/fake; mount --bind /root/fake \"$(readlink -f \"$(command -v "
            + program
            + ")\")\"");
    try {
      return cluster.futago("apply", cluster.spec().toString(), "--until", "drbd").status();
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
