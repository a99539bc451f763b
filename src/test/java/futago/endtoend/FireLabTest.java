package futago.endtoend;

import static futago.endtoend.WitnessRecord.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.BlankWitness;
import futago.ui.frame.OfficeWindow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Loses all three machines and the control machine's files, twice. The recovery sheet and the
/// off-site copy must give a protected cluster on other addresses: from a disk in the CLI, and then
/// from S3 in the GUI.
@Tag("lifecycle")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class FireLabTest {
  private static final String COPY_NOW =
      "/usr/local/lib/futago-offsite/pgha/futago-offsite.sh copy";
  private static final String WEBHOOK = "http://192.168.137.9:8099";
  private static final String PLUG_IN = "tar -xf - && losetup -f usb";
  private static final List<String> SECOND_SITE = List.of("carol", "dave", "erin");
  private static final List<String> THIRD_SITE = List.of("frank", "grace", "heidi");

  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  @TempDir private static Path scratch;

  /// What the sheet says: the key, the location, and the password if there is one.
  private static List<String> sheet;

  private static List<String> rowHashes;
  private static Set<Long> copiedRows;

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
    CLUSTER.succeeds("backups", "--sheet", scratch.resolve("first.html").toString());
    sheet = read(scratch.resolve("first.html"));
  }

  @Test
  @Order(2)
  void theCommandLineRecoversFromTheDisk() throws Exception {
    copyAllRows(CLUSTER.client(), WITNESS);
    String image =
        machines.run(WITNESS, "systemctl stop futago-offsite-pgha && tar -Scf - usb | base64");
    Path disk = Files.write(scratch.resolve("usb.tar"), Base64.getMimeDecoder().decode(image));
    CLUSTER.application().close();
    for (String node : CLUSTER.nodes()) {
      machines.destroy(node);
    }
    // The lab's webhook server runs at the old witness's address.
    BlankWitness.boot(CLUSTER.lab());
    CLUSTER.lab().addServices();
    List<String> logins = boot(SECOND_SITE);
    machines.run("erin", PLUG_IN, disk);

    Instant start = Instant.now();
    Map<String, String> secrets = Map.of("FUTAGO_BACKUP_KEY", sheet.getFirst());
    String file = scratch.resolve("cluster.json").toString();
    String key = CLUSTER.spec().at("/witness/ssh/identity").asString();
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
        "192.168.137.202",
        "--identity",
        key,
        "--out",
        file);
    succeeds(secrets, "restore", file, "--everything", "--replace-original", "--confirm", "pgha");
    LabCluster.log("measured: recovered from the disk in " + LabCluster.since(start));
    succeeds(Map.of("FUTAGO_ALERT_1", WEBHOOK), "apply", file, "--yes");

    assertProtectedAndComplete("192.168.137.202", SECOND_SITE);
    assertThat(succeeds(Map.of(), "status", file)).contains("All is well");
  }

  @Test
  @Order(3)
  void theWindowRecoversFromS3() throws Exception {
    Path file = scratch.resolve("cluster.json");
    try (var bucket = new LabBucket(CLUSTER.lab(), Files.createDirectory(scratch.resolve("s3")))) {
      bucket.trustOn(machines, "erin");
      var spec = (ObjectNode) JsonMapper.shared().readTree(Files.readString(file));
      spec.withObject("/backup").put("offsite", LabBucket.LOCATION);
      Files.writeString(file, spec.toPrettyString());
      Map<String, String> secrets = Map.of("FUTAGO_OFFSITE_PASSWORD", LabBucket.SECRET);
      assertThat(succeeds(secrets, "apply", file.toString(), "--yes")).doesNotContain("canary");
      succeeds(
          Map.of(),
          "backups",
          file.toString(),
          "--sheet",
          scratch.resolve("second.html").toString());
      sheet = read(scratch.resolve("second.html"));
      ApplicationClient client = clientOf("192.168.137.202");
      client.query("app", "INSERT INTO client_rows (n) VALUES (-1)");
      copyAllRows(client, "erin");
      for (String machine : SECOND_SITE) {
        machines.run(machine, "systemd-run --on-active=5 systemctl poweroff -ff");
      }
      List<String> logins = boot(THIRD_SITE);
      bucket.trustOn(machines, "heidi");

      try (var window =
          new OfficeWindow(
              CLUSTER.lab(), LabCluster.KEPT.resolve("new-laptop-" + System.nanoTime()))) {
        Instant start = Instant.now();
        window.restoreFromSheet(sheet, logins, "192.168.137.203");
        LabCluster.log("measured: recovered from S3 in " + LabCluster.since(start));
        window.applyAgainWithSecrets(List.of(WEBHOOK, sheet.getLast()));
        window.awaitAllIsWell();
      }
      assertProtectedAndComplete("192.168.137.203", THIRD_SITE);
    }
  }

  private static List<String> read(Path page) throws Exception {
    return Pattern.compile("<dd>(.*?)</dd>")
        .matcher(Files.readString(page))
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  /// Notes the rows, and brings the off-site copy up to them.
  private void copyAllRows(ApplicationClient client, String witness) throws Exception {
    rowHashes = client.rowHashes();
    copiedRows = client.writtenRows();
    machines.run(client.servingHost(), "futago-backup flush");
    machines.run(witness, COPY_NOW);
  }

  /// Returns the logins of the new machines.
  private List<String> boot(List<String> names) throws Exception {
    var logins = new ArrayList<String>();
    for (String name : names) {
      logins.add("root@" + machines.addSpare(name).cluster());
    }
    return logins;
  }

  private static String succeeds(Map<String, String> secrets, String... words) throws Exception {
    LabCluster.Result result = CLUSTER.cluster().futagoWith(secrets, words);
    LabCluster.log(result.output());
    assertThat(result.status()).isZero();
    return result.output();
  }

  private static ApplicationClient clientOf(String address) {
    return new ApplicationClient(CLUSTER.lab()::insideCommand, address);
  }

  /// @param site the two nodes and the third machine
  private void assertProtectedAndComplete(String address, List<String> site) throws Exception {
    ApplicationClient client = clientOf(address);
    assertThat(client.rowHashes()).containsExactlyElementsOf(rowHashes);
    assertThat(client.writtenRows()).containsAll(copiedRows);
    LabCluster.log(
        "%d row hashes and %d written rows are intact"
            .formatted(rowHashes.size(), copiedRows.size()));
    for (String node : site.subList(0, 2)) {
      assertThat(machines.run(node, "corosync-quorumtool -s")).containsPattern("Total votes: +3");
      assertThat(machines.run(node, "cat /proc/drbd")).contains("UpToDate/UpToDate");
    }
    assertThat(new WitnessBackups(machines).knownTo(client.servingHost())).hasSizeGreaterThan(1);
    assertThat(
            machines.run(site.getLast(), COPY_NOW + " && cat /srv/futago-backups/kept/pgha/status"))
        .doesNotContain("attempt");
  }
}
