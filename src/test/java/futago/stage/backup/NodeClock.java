package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/// A [LocalDatabase] whose programs have a clock that can be set. The repository keeps the real
/// time. Needs gcc.
record NodeClock(LocalDatabase database, Path file) {
  private static final String SOURCE = "src/test/resources/native/wrong-clock.c";
  private static final DateTimeFormatter TARGET =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSSxx").withZone(ZoneOffset.UTC);

  /// What `futago-health` has last seen.
  private static final String SAMPLE =
      """
      uptime() { awk '{ printf "%.0f", $1 * 1000 }' /proc/uptime; }
      asked=$(uptime)
      sample="$(psql -XAtF ' ' -c "SELECT floor(extract(epoch FROM clock_timestamp()) * 1000),
        pg_current_wal_insert_lsn() - '0/0'") $asked $(uptime)"
      """;

  static NodeClock start(Path home) throws Exception {
    Path file = Files.writeString(home.resolve("clock"), "+0\n");
    String library = home.resolve("wrong-clock.so").toString();
    Process compiler =
        new ProcessBuilder("gcc", "-shared", "-fPIC", "-o", library, SOURCE).inheritIO().start();
    assertThat(compiler.waitFor()).isZero();
    List<String> environment = List.of("env", "LD_PRELOAD=" + library, "CLOCK_ERROR_FILE=" + file);
    var database =
        new LocalDatabase(
            environment, "/usr/lib/postgresql/15/bin", home, "900m", home + "/nas", "echo >login");
    // The sandbox does not show the library.
    database.must(
        "sed -i 's/^launch_servers() {$/& unset LD_PRELOAD/'"
            + " usr/local/lib/futago-backup/launcher.sh");
    return new NodeClock(database, file);
  }

  /// Returns a recovery target as an argument for the shell.
  static String target(Instant time, String suffix) {
    return "'" + TARGET.format(time) + suffix + "'";
  }

  /// Sets the clock's error. `futago-health` notices that, but only after the statement has run.
  void set(Duration error, String statement) throws Exception {
    database.must(
        "%s%s; psql -Xqc \"%s\"; futago-backup note_clock $sample"
            .formatted(SAMPLE, write(error), statement));
  }

  /// Like [#set], on a node so busy that the step is noted only when the returned script runs.
  String setAndNoteLater(Duration error, String statement) throws Exception {
    return database.must(
        "%s%s; psql -Xqc \"%s\"; echo \"futago-backup note_clock $sample\""
            .formatted(SAMPLE, write(error), statement));
  }

  /// Sets the clock's error as under a release without the time index.
  void setUnnoticed(Duration error) throws Exception {
    database.must(write(error));
  }

  private String write(Duration error) {
    return "echo %+d >%2$s.new; mv %2$s.new %2$s".formatted(error.toSeconds(), file);
  }

  /// Lets the server crash and come back as on another node, whose clock has that error.
  void failOver(Duration error) throws Exception {
    database.must(
        """
        futago-backup note_clock; $as pg_ctl stop -m immediate; %s
        sed -i "s/^[^ ]*/$(cat /proc/sys/kernel/random/uuid)/" disk/futago-backup/clock-seen
        $as pg_ctl start -l socket/log; futago-backup note_clock
        """
            .formatted(write(error)));
  }
}
