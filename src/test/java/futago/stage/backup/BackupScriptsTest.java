package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.BackupExample;
import futago.command.Template;
import futago.command.WriteFile;
import futago.platform.program.BackupProgram;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The decisions of `futago-backup`, with a stand-in for pgBackRest. The tests tagged `backups` use
/// the real one.
@EnabledOnOs(OS.LINUX)
class BackupScriptsTest {
  private static final long DAY = 86_400;
  private static final long NOW = Instant.parse("2026-12-26T12:00:00Z").getEpochSecond();

  @TempDir private Path home;
  private final List<String> backups = new ArrayList<>();

  @Test
  void expiryKeepsTheRetentionPeriod() throws Exception {
    for (int week = 0; week < 8; week++) {
      backup(week + "F", 52 - 7 * week, 1, 10 * week, false);
    }
    assertThat(expiry()).isEqualTo("--repo1-retention-full=6");
  }

  @Test
  void aRehearsalsBackupIsNeverTheOldestThatIsKept() throws Exception {
    backup("1F", 45, 1, 1, false);
    backup("2F", 40, 2, 2, false);
    for (int week = 0; week < 6; week++) {
      backup((3 + week) + "F", 35 - 6 * week, 1, 10 + week, false);
    }
    assertThat(run("read_catalog; catalog_field foreign '' 2")).isEqualTo("2F");
    assertThat(expiry()).isEqualTo("--repo1-retention-full=6");
  }

  @Test
  void noWalExpiresWhileAKeptBackupIsOnAnEarlierTimeline() throws Exception {
    backup("1F", 10, 2, 5, false);
    backup("2F", 5, 1, 9, false);
    backup("3F", 1, 2, 12, false);
    assertThat(expiry()).isEqualTo("--repo1-retention-full=3 --repo1-retention-archive=9999999");
  }

  @Test
  void theLastIntactBackupOutlivesTheRetentionPeriod() throws Exception {
    for (int week = 0; week < 9; week++) {
      backup(week + "F", 60 - 7 * week, 1, 10 * week, week > 1);
    }
    assertThat(expiry()).isEqualTo("--repo1-retention-full=8");
  }

  @Test
  void theFallbackStaysOnTheTimeline() throws Exception {
    backup("1F", 9, 1, 1, false);
    backup("2F", 8, 2, 2, false);
    backup("3F", 7, 2, 3, false);
    backup("4F", 1, 2, 4, false);
    assertThat(
            run("read_catalog; read_target @%d; usable_backups last time".formatted(NOW - 2 * DAY)))
        .isEqualTo("3F\n2F");
  }

  @Test
  void aHoleIsFoundAcrossALogFileBoundary() throws Exception {
    backup("1F", 3, 1, 254, false);
    backup("2F", 1, 1, 259, false);
    String check =
        "last_commit_seconds() { echo %d; }; read_catalog; check_archive >/dev/null; cat holes"
            .formatted(NOW - 2 * DAY);

    archive(254, 255, 256, 257, 258, 259);
    assertThat(run(check)).isEmpty();

    archive(254, 255, 257, 258, 259);
    assertThat(run(check)).isEqualTo("gap %d %d missed".formatted(NOW - 2 * DAY, NOW - DAY));
  }

  @Test
  void aBackupIsDueOnADayWithoutMidnight() throws Exception {
    backup("1F", 112, 1, 1, false);
    long afternoon = Instant.parse("2026-09-06T18:00:00Z").getEpochSecond();
    assertThat(
            run(
                """
                export TZ=America/Santiago; now() { echo %d; }; echo 1F >"$notes/made"
                do_due && echo due\
                """
                    .formatted(afternoon)))
        .isEqualTo("due");
  }

  /// The expected signature is the one that curl 7.88 computes for this request.
  @Test
  void anS3RequestIsSignedWithoutCurl() throws Exception {
    String script =
        Template.render("scripts/s3-signature.sh", Map.of())
            + "printf '%s\\n"
            + "' 'se/cret+\"x' | s3_headers GET 127.0.0.1:9000 /bucket/a.info eu-west-1 KEY"
            + " 20261226T120000Z";
    assertThat(output("sh", script))
        .contains("Signature=e16fcea42068cd6f9a7ee7a2f8a094005f700406d2c0d8127455337d8ead8eb5");
  }

  private void backup(String label, int daysAgo, int timeline, int segment, boolean corrupt) {
    long began = NOW - daysAgo * DAY;
    backups.add(
        """
        {"archive":{"start":"%1$s","stop":"%1$s"},"database":{"id":1},"error":%2$s,"info":{"delta":9,"repository":{"delta":2,"size":2},"size":9},\
        "label":"%3$s","lsn":{"start":"0/2000028","stop":"0/2000100"},"timestamp":{"start":%4$d,"stop":%5$d},"type":"full"}\
        """
            .formatted(segment(timeline, segment), corrupt, label, began, began + 60));
  }

  private static String segment(int timeline, int number) {
    return "%08X%08X%08X".formatted(timeline, number / 256, number % 256);
  }

  private void archive(Integer... numbers) throws Exception {
    Files.writeString(
        home.resolve("listing"),
        List.of(numbers).stream()
            .map(number ->
                "\"15-1/0000000100000000/%s-%s.zst\":{\"type\":\"file\",\"size\":1,\"time\":%d}"
                    .formatted(segment(1, number), "a".repeat(40), NOW - 2 * DAY))
            .collect(Collectors.joining(",", "{", "}")));
  }

  private String expiry() throws Exception {
    return run("read_catalog; expire_backups; echo \"${said#*expire }\"");
  }

  /// Runs shell commands with the functions of `futago-backup` defined.
  private String run(String commands) throws Exception {
    Files.writeString(
        home.resolve("info"),
        """
        [{"archive":[{"id":"15-1","max":null}],"backup":[%s],"db":[{"id":1,"system-id":7}],"status":{"code":0,"lock":{}}}]
        """
            .formatted(String.join(",", backups)));
    Files.writeString(
        home.resolve("pgbackrest"),
        "case $* in *info) cat info ;; *repo-ls*) cat listing ;; *repo-get*) ;; *) echo \"$@\" >&2"
            + " ;; esac");
    var functions = new StringBuilder();
    for (WriteFile file :
        new BackupFiles(BackupExample.spec("{\"to\": \"/nas\"}")).files("/none")) {
      String text = file.content().shown();
      if (file.path().equals(BackupProgram.PATH)) {
        functions.insert(0, text.substring(0, text.indexOf("cd / || exit")));
      } else if (file.path().endsWith(".sh")) {
        functions.append(text);
      }
    }
    return output(
        "bash",
        functions
            + """
            notes=$PWD own=$PWD backrest=(sh pgbackrest)
            now() { echo %d; }
            is_here() { :; }
            has_host() { false; }
            control() { echo 16777216; }
            """
                .formatted(NOW)
            + commands);
  }

  private String output(String shell, String script) throws Exception {
    Path file = Files.writeString(home.resolve("script"), script);
    Process process =
        new ProcessBuilder(shell, file.toString())
            .directory(home.toFile())
            .redirectErrorStream(true)
            .start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }
}
