package futago.stage.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.LocalShell;
import futago.command.Run;
import futago.stage.StageFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlankDeviceGuardTest {
  @TempDir private Path bin;

  @ParameterizedTest
  @CsvSource({"blkid, util-linux", "wipefs, util-linux", "dumpe2fs, e2fsprogs"})
  void aMissingProgramDoesNotReadLikeData(String program, String itsPackage) throws IOException {
    StageFixture.program(bin, "blkid", "exit 2");
    StageFixture.program(bin, "wipefs", ":");
    StageFixture.program(bin, "dumpe2fs", "echo Bad magic number; exit 1");
    StageFixture.program(bin, "write", "echo written");
    assertThat(guardedWrite().output()).isEqualToIgnoringNewLines("written");
    Files.delete(bin.resolve(program));

    LocalShell.Result result = guardedWrite();

    assertThat(result.status()).isEqualTo(1);
    assertThat(result.output())
        .startsWith(program + " is missing: install the package " + itsPackage)
        .doesNotContain("blank", "written");
  }

  private LocalShell.Result guardedWrite() {
    var argv = new ArrayList<>(BlankDeviceGuard.guard("/dev/sdb", "write").argv());
    argv.set(2, "exec 2>&1; PATH=" + bin + "\n" + argv.get(2));
    return new LocalShell("sh", bin).run(Run.asRoot(argv));
  }
}
