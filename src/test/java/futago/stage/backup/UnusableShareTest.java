package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.BackupExample;
import futago.command.LocalShell;
import futago.command.Run;
import futago.platform.program.BackupCause;
import futago.platform.program.BackupProgram;
import futago.text.Texts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a share as the user that `postgres` will be. Each check has its own mount namespace, with
/// an empty share and without a user `postgres`.
@Tag("tools")
class UnusableShareTest {
  private static final String HOST =
      """
      for each in passwd group; do grep -v ^postgres: /etc/$each >"$1/$each"; mount --bind "$1/$each" /etc/$each; done
      mount -t tmpfs -o mode=755 tmpfs /mnt; mkdir -p /mnt/nas/backup
      mount -t tmpfs -o mode=755,size=1m tmpfs /mnt/nas/backup; cd /mnt/nas/backup
      add_postgres() { echo postgres:x:926:926::/:/bin/sh >>/etc/passwd; echo postgres:x:926: >>/etc/group; }
      backups_of() { mkdir -p archive/$1 backup/$1; echo x >archive/$1/archive.info; chown -R 926:926 .; }
      eval "$2"; shift 2; before=$(find .)
      "$@" && status=0 || status=$?
      [ "$(find .)" = "$before" ] || echo a file was left behind >&2
      exit $status
      """;

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        ":",
        "chmod 700 .",
        "chmod 776 .",
        "chown 1026:100 .; chmod 775 .",
        "chown 65534:65534 .",
        "chmod 777 .; chmod 750 ..",
        "chmod 777 .; mkdir archive",
        "chmod 777 .; mkdir -m 777 archive backup; mkdir backup/pgha",
        "backups_of other; chmod 777 ."
      })
  void aShareThatOnlyItsOwnerCanUseIsRefusedBeforePostgresExists(String share) throws Exception {
    assertThat(Texts.in(Locale.ENGLISH).format(failure(share, "try").on("alice")))
        .contains("postgres, which the build creates", "/mnt/nas/backup", "all_squash");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "chmod 777 .",
        "chmod 1777 .; chmod 711 ..; mkdir -m 700 lost+found",
        "backups_of other; chmod 777 . archive backup",
        "add_postgres; chown 926 .; chmod 700 ."
      })
  void aShareThatPostgresCanWriteToPasses(String share) throws Exception {
    LocalShell.Result result = check(share, "try");

    assertThat(result.error()).isEmpty();
    assertThat(result.output()).matches("free \\d+\nempty\n");
  }

  @Test
  void theOwnerOfThisClustersBackupsStandsInForPostgres() throws Exception {
    assertThat(check("backups_of pgha; chmod -R o= .", "try").output()).endsWith("locked\n");
  }

  @Test
  void aShareThatPostgresCannotEnterIsNotTakenForAnotherShare() throws Exception {
    assertThat(failure("add_postgres; chmod 700 .", "find").name()).isEqualTo("denied");
    assertThat(failure("chmod 777 .", "find").name()).isEqualTo("not-shared");
  }

  @Test
  void aFullOrReadOnlyShareIsNotBlamedOnTheUser() throws Exception {
    assertThat(failure("chmod 777 .; head -c 1M /dev/zero >filler", "try").name())
        .isEqualTo("full");
    assertThat(failure("chmod 777 .; mount -o remount,ro /mnt/nas/backup", "try").details())
        .contains("Read-only file system");
  }

  private BackupCause failure(String share, String mode) throws Exception {
    LocalShell.Result result = check(share, mode);
    assertThat(result.status()).as(result.output()).isOne();
    assertThat(result.error()).hasLineCount(1);
    return BackupCause.of(BackupProgram.errorMessage(result.error()).orElseThrow());
  }

  private LocalShell.Result check(String share, String mode) throws Exception {
    Run check =
        new BackupFiles(BackupExample.spec("{\"to\": \"/mnt/nas/backup\"}"))
            .checkRepository(BackupSecrets.NONE, mode, "trial", RepositoryCheck.TIMEOUT);
    var argv =
        new ArrayList<>(
            List.of("unshare", "-m", "sh", "-ec", HOST, "-", directory.toString(), share));
    argv.addAll(check.argv());
    return new LocalShell("sh", directory).run(Run.asRoot(argv).withInput(check.input()));
  }
}
