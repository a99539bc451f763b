package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.Lab;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Builds the recommended cluster on sparse disks of 2 TB. The copy to the standby takes real
/// space, about 40 GB by the end, so the test ends as soon as the database has been used.
@Tag("lifecycle")
class LargeDiskLabTest {
  private static final int TWO_TERABYTES_IN_MIB = 1_907_349;

  @Test
  void theDatabaseIsUsableDuringTheFirstSynchronization() throws Exception {
    var cluster = new LabCluster("large", TWO_TERABYTES_IN_MIB);
    Lab lab = cluster.lab();
    lab.down(false);
    try {
      lab.up();
      Path spec = lab.addServices();

      LabCluster.Result apply =
          cluster.futagoWith(RecommendedCluster.SECRETS, LabCluster.words("apply", spec, "--yes"));

      assertThat(apply.status()).as(apply.output()).isZero();
      assertThat(apply.output()).contains("No failover is possible until then");
      var client = new ApplicationClient(lab::insideCommand, lab.settings().network().virtualIp());
      assertThat(client.query("app", "CREATE TABLE t AS SELECT 7; TABLE t; SHOW max_wal_size"))
          .isEqualTo("7\n1GB");
      String status = cluster.futago("status", spec.toString()).output();
      LabCluster.log(status);
      assertThat(status).containsPattern("is catching up: \\d+ %.* h");
    } catch (AssertionError e) {
      cluster.keepEvidence();
      throw e;
    } finally {
      lab.down(false);
    }
  }
}
