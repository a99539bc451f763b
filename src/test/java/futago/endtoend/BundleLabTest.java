package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The diagnostic bundle of real nodes whose logs contain row data.
@Tag("lifecycle")
class BundleLabTest {
  /// The row resembles the log entries that the bundle keeps.
  private static final String ROW =
      "drbd I/O error planted-row\n"
          + "2027-01-01T00:00:00 pacemaker-controld[1]:  notice: Result of planted-row";

  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  @Test
  void theBundleHasNoSecretAndNoRow(@TempDir Path directory) throws Exception {
    LabMachines machines = CLUSTER.machines();
    String active = CLUSTER.client().servingHost();
    CLUSTER.asSuperuser("DO $$ BEGIN RAISE LOG '" + ROW + "'; END $$");
    machines.run(
        active,
        "logger -t pacemaker-controld ' notice: Result of start operation for x on y: error"
            + " (planted-row)'");
    assertThat(machines.run(active, "grep planted-row /var/log/ha-log")).contains("I/O error");
    String drbdSecret = machines.run(active, "sed 's/.* //; s/;//' /etc/drbd.d/pgsql.key");
    var secrets = new ArrayList<>(RecommendedCluster.SECRETS.values());
    // A cluster that an older release has built has no tunnel.
    machines
        .outputOf(active, "grep -sh . /etc/drbd.d/futago.tunnel.key")
        .lines()
        .forEach(secrets::add);
    Path file = directory.resolve("bundle.txt");

    CLUSTER.succeeds("report", "--bundle", "--out", file.toString());

    assertThat(Files.readString(file))
        .contains("UpToDate/UpToDate", "NRestarts=", "operation for x on y: error", "== witness")
        .doesNotContain(secrets)
        .doesNotContainIgnoringCase("planted", drbdSecret, "alice", "192.168.137.");
  }
}
