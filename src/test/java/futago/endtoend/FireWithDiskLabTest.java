package futago.endtoend;

import static futago.endtoend.WitnessRecord.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Recovers from a [Fire] in the CLI, with the off-site copy on a disk.
@Tag("lifecycle")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class FireWithDiskLabTest {
  private static final String PLUG_IN = "tar -xf - && losetup -f usb";

  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  @TempDir private Path scratch;

  private final LabMachines machines = CLUSTER.machines();

  @Test
  @Order(1)
  void aDiskGetsACopyThatTheDrillRestores() throws Exception {
    List<String> earlier = new WitnessBackups(machines).knownTo(CLUSTER.client().servingHost());
    Process format =
        new ProcessBuilder("sh", "-c", "mkfs.ext4 -q -L FUTAGO usb 300m && tar -Scf usb.tar usb")
            .directory(scratch.toFile())
            .start();
    assertThat(format.waitFor()).isZero();
    machines.run(WITNESS, PLUG_IN, scratch.resolve("usb.tar"));
    CLUSTER.spec().withObject("/backup").put("offsite", "disk:FUTAGO");

    assertThat(CLUSTER.succeeds("apply", "--yes")).contains("--sheet");
    LabCluster.Result drill = CLUSTER.drill("restore");

    assertThat(drill.status()).isZero();
    assertThat(drill.output()).contains("backup.offsite-drill");
    assertThat(CLUSTER.succeeds("backups"))
        .contains("The last off-site copy was made")
        .contains(earlier);
    assertThat(machines.run(WITNESS, "ls /srv/futago-backups/kept")).isEqualTo("pgha");
  }

  @Test
  @Order(2)
  void theSheetAndTheDiskGiveAProtectedCluster() throws Exception {
    List<String> sheet = Fire.printSheet(CLUSTER, scratch);
    Fire fire = Fire.afterCopying(CLUSTER);
    String image =
        machines.run(WITNESS, "systemctl stop futago-offsite-pgha && tar -Scf - usb | base64");
    Path disk = Files.write(scratch.resolve("usb.tar"), Base64.getMimeDecoder().decode(image));
    List<String> logins = fire.replaceAllMachines();
    machines.run(Fire.NEW_WITNESS, PLUG_IN, disk);

    Instant start = Instant.now();
    Map<String, String> secrets = Map.of("FUTAGO_BACKUP_KEY", sheet.getFirst());
    String file = scratch.resolve("cluster.json").toString();
    succeeds(
        secrets,
        "recover-spec",
        logins.get(2),
        "--from",
        sheet.get(1),
        "--node",
        logins.get(0),
        "--node",
        logins.get(1),
        "--virtual-ip",
        Fire.NEW_ADDRESS,
        "--identity",
        CLUSTER.spec().at("/witness/ssh/identity").asString(),
        "--out",
        file);
    succeeds(secrets, "restore", file, "--everything", "--replace-original", "--confirm", "pgha");
    LabCluster.log("measured: recovered from the disk in " + LabCluster.since(start));
    succeeds(Map.of("FUTAGO_ALERT_1", Fire.WEBHOOK), "apply", file, "--yes");

    fire.assertProtectedAndComplete();
    assertThat(succeeds(Map.of(), "status", file)).contains("All is well");
  }

  private static String succeeds(Map<String, String> secrets, String... words) throws Exception {
    LabCluster.Result result = CLUSTER.cluster().futagoWith(secrets, words);
    LabCluster.log(result.output());
    assertThat(result.status()).isZero();
    return result.output();
  }
}
