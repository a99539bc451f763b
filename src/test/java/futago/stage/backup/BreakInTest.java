package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the witness's [Vault] with the real pgBackRest and PostgreSQL.
@Tag("backups")
class BreakInTest {
  private static final String CHECK = LocalVault.PROGRAM + " check";
  private static final String REPORT = CHECK + "; futago-backup ask_vault";
  private static final String ASKS = "vault_status=kept/pgha/status\n";

  private LocalDatabase here;

  @BeforeEach
  void aProtectedRepository(@TempDir Path home) throws Exception {
    here = new LocalDatabase(home, "700m");
    LocalVault.install(home, "pgha", 7, "postgres");
    here.override(ASKS);
    here.sql("postgres", "CREATE TABLE orders AS SELECT generate_series(1, 1000) n");
    here.must(CHECK + "; futago-backup make ''; " + REPORT);
  }

  @AfterEach
  void stop() throws Exception {
    here.end();
  }

  @Test
  void everyRowSurvivesWhateverTheNodeDeletesOverwritesOrExpires() throws Exception {
    here.sql("postgres", "INSERT INTO orders SELECT generate_series(1001, 2000)");
    String before = here.moment();
    here.must("futago-backup make '' full; " + REPORT);
    assertThat(here.state().vault().attempt()).isEmpty();

    here.must("futago-backup pgbackrest expire --repo1-retention-full=1; " + REPORT);
    assertThat(here.state().vault().attempt()).isPresent();
    here.must(
        """
        $as find nas -type f -writable -exec shred {} +
        %1$s
        $as rm -rf nas/archive nas/backup
        %1$s
        """
            .formatted(CHECK));
    here.sql("postgres", "DROP TABLE orders");

    here.restoreEverything("last " + before);

    assertThat(here.sql("postgres", "SELECT count(*) FROM orders")).isEqualTo("2000");
    assertThat(here.must("futago-backup make ''")).contains("result: made");
  }

  @Test
  void theNodesOwnExpiryIsNoAttemptAndFreesTheSpace() throws Exception {
    String first = here.state().made().getFirst().label();
    ageTwoBackups();
    here.override(
        ASKS + "oldest_backup_to_keep() { catalog_field backup '' 2 | tail -n 2 | head -n 1; }");

    here.must("futago-backup make '' full; " + REPORT);

    assertThat(here.state().vault().attempt()).isEmpty();
    assertThat(here.must("find nas -type d -name " + first)).isEmpty();
  }

  @Test
  void backupsResumeOnADiskThatOldOnesHaveFilled() throws Exception {
    String first = here.state().made().getFirst().label();
    ageTwoBackups();
    here.must(
        """
        mount -o remount,size=60m nas; cat /dev/zero >nas/filler 2>/dev/null || :
        %s
        """
            .formatted(REPORT));
    here.override(ASKS + "keep_days=0");

    here.must("futago-backup make '' 2>/dev/null || :; %s; futago-backup make ''".formatted(CHECK));
    here.must(REPORT);

    assertThat(here.state().made()).isNotEmpty().noneMatch(each -> each.label().equals(first));
    assertThat(here.state().vault().attempt()).isEmpty();
    here.restoreEverything("last " + here.moment());
    assertThat(here.sql("postgres", "SELECT count(*) FROM orders")).isEqualTo("1000");
  }

  /// Takes a second backup. Renaming the generations makes both older than the retention.
  private void ageTwoBackups() throws Exception {
    here.must("futago-backup make '' full; " + CHECK);
    here.must(
        """
        cd nas/kept/pgha/generations
        for each in [1-9]*; do mv $each $((each - 8 * 86400)); done
        rm ../ages
        """);
  }

  @Test
  void aServiceThatHasStoppedIsNoticedButNotABlackout() throws Exception {
    here.must(askAfter(3600));
    assertThat(here.state().vault().stoppedSince()).isEmpty();

    here.must(askAfter(4200) + askAfter(4800));
    assertThat(here.state().vault().stoppedSince()).isPresent();

    here.must("sleep 1; " + CHECK + "; " + askAfter(5100));
    assertThat(here.state().vault().stoppedSince()).isEmpty();
  }

  private static String askAfter(int seconds) {
    return """
    echo 'now() { echo $(($(date +%%s) + %d)); }' >>usr/local/lib/futago-backup/z.sh
    futago-backup ask_vault
    """
        .formatted(seconds);
  }
}
