package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Neither the owner's configuration nor the node's layout keeps a backup from being restored.
@Tag("backups")
class RestoreConfigurationTest {
  private LocalDatabase here;

  @BeforeEach
  void startDatabase(@TempDir Path home) throws Exception {
    here = new LocalDatabase(home, "700m");
  }

  @AfterEach
  void stopDatabase() throws Exception {
    here.end();
  }

  @Test
  void newHostsStartWithoutWhatTheConfigurationRefersTo() throws Exception {
    here.must(
        """
        mkdir -p old/conf.d old/log $PGDATA/conf.d; cp $PGDATA/pg_hba.conf $PGDATA/pg_ident.conf old
        : >old/extra.conf; echo 'work_mem = 7MB' >$PGDATA/conf.d/own.conf; chown -R postgres old $PGDATA/conf.d
        cat >>$PGDATA/postgresql.conf <<END
        include '$PWD/old/extra.conf'
        include_dir = '$PWD/old/conf.d'
        include_if_exists '$PWD/old/none.conf'
        INCLUDE_DIR '$PGDATA/conf.d' # the owner's
        hba_file = '$PWD/old/pg_hba.conf'
        ident_file = '$PWD/old/pg_ident.conf'
        external_pid_file = '$PWD/old/pid'
        logging_collector = on
        log_directory = '$PWD/old/log'
        max_prepared_transactions = 2
        END
        """);
    here.restart();
    // These would take effect only at the next start.
    here.must(
        """
        cat >>$PGDATA/postgresql.auto.conf <<END
        shared_preload_libraries = 'pg_stat_statements, uninstalled'
        lc_monetary = 'xx_XX.UTF-8'
        ssl = on
        ssl_cert_file = '$PWD/old/server.crt'
        work_mme = 1
        END
        futago-backup make ''
        psql -c 'BEGIN' -c 'CREATE TABLE t AS SELECT 1 AS n' -c "PREPARE TRANSACTION 'p'" -c "COMMIT PREPARED 'p'"
        """);
    assertThat(here.must("futago-backup drill $(futago-backup row)"))
        .contains("library-missing\tuninstalled", "result: proven");

    here.must(
        """
        $as pg_ctl stop; rm -r old $PGDATA/* disk/futago-backup; $as initdb -N -E UTF8 --locale=C
        printf "listen_addresses=''\\nunix_socket_directories='$PGHOST'\\n" >>$PGDATA/postgresql.conf
        $as pg_ctl start -l socket/log; futago-backup notes
        """);
    assertThat(
            here.restoreEverything("last last").lines().filter(line -> line.contains("setting-")))
        .hasSize(10)
        .anyMatch(line -> line.contains("setting-added\tssl = off"));

    assertThat(
            here.sql(
                "postgres",
                "SELECT n, current_setting('work_mem'), current_setting('shared_preload_libraries')"
                    + " FROM t"))
        .isEqualTo("1|7MB|\"pg_stat_statements\"");
  }

  @Test
  void theSandboxWorksWithSeparateFileSystemsAndNamesANodesOwnFault() throws Exception {
    here.must("futago-backup make ''; futago-backup row >marker");
    assertThat(
            here.must(
                """
                unshare --mount --propagation private sh -ec '
                  mount -t tmpfs -o mode=755 local /usr/local; cp -a usr/local/. /usr/local
                  sed -i "s|$PWD/usr/local|/usr/local|" /usr/local/sbin/futago-backup
                  /usr/local/sbin/futago-backup drill $(cat marker)'
                """))
        .contains("result: proven");

    assertThat(
            here.run(
                    """
                    printf '#!/bin/sh\\necho "error while loading shared libraries" >&2; exit 127\\n' >broken; chmod 755 broken
                    unshare --mount --propagation private sh -ec '
                      mount --bind broken $(command -v postgres); futago-backup drill $(cat marker)'
                    """)
                .words())
        .endsWith("[no-start] error while loading shared libraries");
  }
}
