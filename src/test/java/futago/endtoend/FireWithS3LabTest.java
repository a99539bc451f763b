package futago.endtoend;

import static futago.endtoend.WitnessRecord.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;

import futago.ui.frame.OfficeWindow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Recovers from a [Fire] in the GUI of a new control machine, with the off-site copy on S3.
@Tag("lifecycle")
class FireWithS3LabTest {
  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  @Test
  void theSheetAndTheBucketGiveAProtectedCluster(@TempDir Path scratch) throws Exception {
    try (var bucket = new LabBucket(CLUSTER.lab(), Files.createDirectory(scratch.resolve("s3")))) {
      bucket.trustOn(CLUSTER.machines(), WITNESS);
      CLUSTER.spec().withObject("/backup").put("offsite", LabBucket.LOCATION);
      LabCluster.Result apply =
          CLUSTER.futagoWith(Map.of("FUTAGO_OFFSITE_PASSWORD", LabBucket.SECRET), "apply", "--yes");
      assertThat(apply.status()).as(apply.output()).isZero();
      assertThat(apply.output()).doesNotContain("canary");
      List<String> sheet = Fire.printSheet(CLUSTER, scratch);
      Fire fire = Fire.afterCopying(CLUSTER);
      List<String> logins = fire.replaceAllMachines();
      bucket.trustOn(CLUSTER.machines(), Fire.NEW_WITNESS);

      Path home = LabCluster.KEPT.resolve("new-laptop-" + System.nanoTime());
      try (var window = new OfficeWindow(CLUSTER.lab(), home)) {
        Instant start = Instant.now();
        window.restoreFromSheet(sheet, logins, Fire.NEW_ADDRESS);
        LabCluster.log("measured: recovered from S3 in " + LabCluster.since(start));
        window.applyAgainWithSecrets(List.of(Fire.WEBHOOK, sheet.getLast()));
        window.awaitAllIsWell();
      }
      fire.assertProtectedAndComplete();
    }
  }
}
