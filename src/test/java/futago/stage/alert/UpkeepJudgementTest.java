package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.BackupFindings;
import futago.cluster.health.StorageFindings;
import futago.cluster.model.Finding;
import futago.cluster.reading.BackupExample;
import futago.cluster.reading.BackupStatusQuery;
import futago.cluster.reading.Captures;
import futago.cluster.reading.Example;
import futago.cluster.reading.Situation;
import futago.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/// Holds `status` and the alert program to the same tables for backups and disks.
@Tag("slow")
class UpkeepJudgementTest {
  private static final Texts TEXTS = Texts.forWindow(Locale.ENGLISH);
  private static final int BLOCK_BYTES = 4096;

  @TempDir private Path directory;

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/cluster/backups.csv", delimiter = '|', quoteCharacter = '`')
  void bothJudgeBackupsAlike(String name, long hoursLater, String lines, String key)
      throws Exception {
    Instant now = BackupExample.NOW.plus(Duration.ofHours(hoursLater));
    String state =
        BackupExample.ofActiveNode(Objects.toString(lines, "ample").replace("; ", "\n"))
            .replace("now " + BackupExample.NOW.getEpochSecond(), "now " + now.getEpochSecond());
    String output = state.contains("waiting 1") ? state.replace("waiting 0 \n", "") : state;
    AlertNode node = install(now);
    node.write("state", output);
    program(node, "futago-backup", "cat " + node.file("state"));

    List<Finding> findings =
        BackupFindings.of(BackupStatusQuery.read("/mnt/nas", false, Map.of("alice", output)), now);

    assertAlike(findings, node, "check_backups", key);
  }

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/cluster/disks.csv", delimiter = '|', quoteCharacter = '`')
  void bothJudgeDisksAlike(String name, long freeMib, long differingKib, String disk, String key)
      throws Exception {
    long blocks = (freeMib << 20) / BLOCK_BYTES;
    Situation situation =
        Situation.of(
            List.of(
                Captures.DEBIAN_12 + " healthy",
                "alice: ds:UpToDate/ -> ds:%s/".formatted(disk),
                "alice: data-disk = space %d 25600 %d\\nverified\\t1790000000\\t%d"
                    .formatted(BLOCK_BYTES, blocks, differingKib)));
    AlertNode node = install(Example.NOW);
    node.shows(situation);
    node.define(
        "stat() { [[ $3 == *S ]] && echo '%d * %d' || echo 25600 %1$d %1$d; }"
            .formatted(blocks, BLOCK_BYTES));
    program(node, "futago-storage", "echo " + differingKib);

    assertAlike(
        StorageFindings.of(situation.status()),
        node,
        "check_data_disk; replicating=false; observe_drbd; check_drbd_disk",
        key);
  }

  /// The words must agree too, apart from times and sizes.
  private static void assertAlike(List<Finding> findings, AlertNode node, String check, String key)
      throws Exception {
    assertThat(findings.stream().map(finding -> finding.what().key()))
        .containsExactlyElementsOf(Stream.ofNullable(key).toList());
    String said =
        node.run(
            "{ %s; } | while IFS=$TAB read -r -a f; do ((f[1] == 0)) || say \"${f[@]:3}\"; done"
                .formatted(check));
    assertThat(said.lines().map(UpkeepJudgementTest::withoutFigures))
        .containsExactlyElementsOf(
            findings.stream()
                .map(finding -> withoutFigures(TEXTS.format(finding.what())))
                .toList());
  }

  private static String withoutFigures(String text) {
    return text.replaceAll("\\d+([ :.,-]\\d+)*( UTC| [MG]iB)?", "N");
  }

  private AlertNode install(Instant now) throws Exception {
    Files.writeString(directory.resolve("now"), Long.toString(now.getEpochSecond()));
    return new AlertNode(directory, "alice")
        .install(AlertExample.spec(AlertCluster.WEBHOOK + ", \"backup\": {\"to\": \"/mnt/nas\"}"));
  }

  private static void program(AlertNode node, String name, String command) throws IOException {
    node.write("usr/local/sbin/" + name, "#!/bin/sh\n" + command + "\n");
    assertThat(node.file("usr/local/sbin/" + name).toFile().setExecutable(true)).isTrue();
  }
}
