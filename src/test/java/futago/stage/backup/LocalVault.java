package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Installs the witness's [Vault] program for the repository `nas` in a test directory.
final class LocalVault {
  static final String PROGRAM = "bash vault/" + Vault.MAIN;

  /// `node` runs a script in the repository as the nodes' account. `week N DAYS` adds a full backup
  /// of that age, and `digest` describes the repository's contents.
  static final String FUNCTIONS =
      """
      check() { %s check; }
      node() { setpriv --reuid daemon --regid daemon --clear-groups env -C nas sh -ec "$1"; }
      digest() { (cd nas && find archive backup -type f -exec cksum {} + | sort -k 3); }
      week() {
        node "mkdir -p backup/pgha/$1F/bundle archive/pgha/17-1/0001
          echo rows $1 >'backup/pgha/$1F/bundle/a file'; echo manifest >backup/pgha/$1F/backup.manifest
          echo wal >archive/pgha/17-1/0001/000$1-abc.zst
          touch -d '-$2 days -1 hour' backup/pgha/$1F/backup.manifest
          touch -d '-$2 days' archive/pgha/17-1/0001/000$1-abc.zst"
      }
      lists() {
        node "for file in archive/pgha/archive.info backup/pgha/backup.info; do
          printf 'Salted__%%-24s' $1 | tee \\$file >\\$file.copy; done"
      }
      """
          .formatted(PROGRAM);

  private LocalVault() {}

  /// Returns a command that adds running time to a ledger of `ages.sh`.
  static String passDays(String ledger, int days) {
    return """
    lines=$(awk 'NR == 1 { $0 = sprintf("%%-79s", $1 " " $2 " " $3 + %d * 86400) } 1' %2$s)
    echo "$lines" >%2$s
    """
        .formatted(days, ledger);
  }

  /// Runs a script that must succeed, and returns its output.
  static String run(Path home, String functions, String script) throws Exception {
    Path errors = home.resolve("errors");
    Process process =
        new ProcessBuilder("bash", "-ec", functions + script)
            .directory(home.toFile())
            .redirectError(errors.toFile())
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(process.exitValue()).as("%s: %s", script, Files.readString(errors)).isZero();
    return output.strip();
  }

  /// @param account the user that stands for the nodes
  static void install(Path home, String cluster, int keepDays, String account) throws IOException {
    Map<String, Object> values =
        Vault.settings(cluster, keepDays, account, home + "/nas", home + "/vault/work");
    Path directory = Files.createDirectories(home.resolve("vault"));
    for (String part : Vault.PARTS) {
      Files.writeString(directory.resolve(part), Vault.render(part, values));
    }
  }
}
