package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A disaster recovery has the indexes checked only if other libraries might have sorted them.
@Tag("backups")
class RestoredCollationsTest {
  private static final String ANNOUNCEMENT = "indexes-to-check";
  private static final String LIBRARY = ". usr/local/lib/futago-backup/collation.sh";

  private LocalDatabase here;
  private String versions;

  @BeforeEach
  void startDatabase(@TempDir Path home) throws Exception {
    here = new LocalDatabase(home, "700m");
    versions =
        here.must("bash -c '%s; collation_versions /usr/lib/postgresql/15/bin'".formatted(LIBRARY));
  }

  @AfterEach
  void stopDatabase() throws Exception {
    here.end();
  }

  @Test
  void theRecordKeepsWhatHeldAtTheRecoveryTarget() throws Exception {
    String icu = versions.lines().toList().getLast();
    record(versions);
    here.must("futago-backup make ''; psql -c 'CREATE TABLE before ()'");
    String beforeTheUpgrade = here.moment();
    record("libc 99\n" + icu);
    here.must("psql -c 'CREATE TABLE after ()' -c 'SELECT pg_switch_wal()'; futago-backup flush");

    assertThat(recoverOnNewHosts("last")).contains(ANNOUNCEMENT);
    assertThat(here.sql("postgres", "SELECT count(*) FROM after")).isEqualTo("0");
    assertThat(restoredRecord()).isEqualTo(icu);

    assertThat(recoverOnNewHosts(beforeTheUpgrade)).doesNotContain(ANNOUNCEMENT);
    assertThat(restoredRecord()).isEqualTo(versions);
  }

  @Test
  void aRecordThatTheCatalogDoesNotConfirmIsEmptied() throws Exception {
    here.must("echo '%s' | $as tee $PGDATA/futago-collations".formatted(versions));
    here.must("futago-backup make ''");

    assertThat(recoverOnNewHosts("last")).contains(ANNOUNCEMENT);
    assertThat(restoredRecord()).isEmpty();
  }

  /// Does what the resource agent does after it has checked the indexes.
  private void record(String lines) throws Exception {
    here.must(
        """
        bash -ec '%s; psql -X -v ON_ERROR_STOP=1 -v "record=$0" <<<"$WRITE_COLLATION_COPY"' '%2$s'
        echo '%2$s' | $as tee $PGDATA/futago-collations
        """
            .formatted(LIBRARY, lines));
  }

  private String recoverOnNewHosts(String target) throws Exception {
    here.must(
        """
        $as pg_ctl stop; rm -r $PGDATA/* disk/futago-backup; $as initdb -N -E UTF8 --locale=C
        $as touch -d tomorrow $PGDATA/futago-collations
        printf "listen_addresses=''\\nunix_socket_directories='$PGHOST'\\n" >>$PGDATA/postgresql.conf
        $as pg_ctl start -l socket/log; futago-backup notes
        """);
    return here.restoreEverything("last " + target);
  }

  private String restoredRecord() throws Exception {
    return here.must("cat $PGDATA/futago-collations");
  }
}
