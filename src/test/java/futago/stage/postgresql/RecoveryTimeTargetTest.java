package futago.stage.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Facts;
import futago.command.LocalShell;
import futago.command.Run;
import futago.remote.LocalNode;
import futago.remote.ProbeRunner;
import futago.spec.FailoverSpec;
import futago.stage.Change;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryTimeTargetTest {
  @TempDir private Path data;

  /// The line is the file's last and has no line break, as some editors save it.
  @ParameterizedTest
  @CsvSource({
    "max_wal_size = 1GB, false",
    "#max_wal_size = 8GB, false",
    "max_wal_size = 128MB # Futago set 128MB, false",
    "max_wal_size = 512MB # Futago set 128MB, true",
    "max_wal_size = 1GB # on purpose, true",
    "max_wal_size = 8GB, true",
    "max_wal_size=8GB, true",
    "MAX_WAL_SIZE 8GB, true"
  })
  void recognizesTheOwnersValue(String line, boolean edited) throws IOException {
    Files.writeString(data.resolve("postgresql.conf"), "port = 5432\n" + line);
    var target = new RecoveryTimeTarget(FailoverSpec.DEFAULT, data.toString(), Optional.empty());

    int status =
        new LocalShell("sh", data).run(Run.script(target.editedByUser().script())).status();

    assertThat(status).isEqualTo(edited ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({"1, 128MB", "10, 512MB", "20, 1024MB", "2048, 1024MB"})
  void theDefaultGrowsWithTheDisk(long gibibytes, String size) {
    assertThat(
            new RecoveryTimeTarget(FailoverSpec.DEFAULT, "/data", Optional.of(gibibytes << 30))
                .size())
        .isEqualTo(size);
  }

  @ParameterizedTest
  @CsvSource({"128MB # Futago set 128MB, 128MB", "1024MB # Futago set 1024MB,", "1GB,", "128MB,"})
  void onlyAChangeOfTheDefaultIsAnnounced(String value, String before) throws Exception {
    Files.writeString(data.resolve("postgresql.conf"), "max_wal_size = " + value + "\n");
    var target =
        new RecoveryTimeTarget(FailoverSpec.DEFAULT, data.toString(), Optional.of(1L << 40));

    Facts facts =
        ProbeRunner.runOrFail(target.probes(), new LocalNode("alice", new LocalShell("sh", data)));

    assertThat(target.changeOfDefault(facts).flatMap(Change::before))
        .isEqualTo(Optional.ofNullable(before));
  }
}
