package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// After the rollback of an upgrade, the repository has backups of a later version than the server.
@Tag("backups")
class NewerBackupTest {
  @Test
  void aTableAndADatabaseComeBackIntoTheOlderServer(@TempDir Path home) throws Exception {
    var here =
        new LocalDatabase(
            List.of(),
            "/var/cache/futago/postgresql/15/bin",
            home,
            "700m",
            home + "/nas",
            "echo >login");
    try {
      here.sql("postgres", "CREATE TABLE t AS SELECT 7 AS n");
      here.must(
          """
          futago-backup make ''; $as pg_ctl stop; rm -r $PGDATA/*
          sed -i s,postgresql/15,postgresql/14, usr/local/sbin/futago-backup
          PATH=/var/cache/futago/postgresql/14/bin:$PATH
          $as initdb -N -E UTF8 --locale=C; $as pg_ctl start -l socket/log -o "-k $PGHOST -c listen_addresses="
          """);
      // On a node, both versions are in /usr, which the sandbox shows. These builds also need /proc
      // to find their libraries.
      here.override(
          """
          do_catch_up() { :; }
          eval "usual_$(declare -f system_paths)"
          system_paths() { usual_system_paths; echo /var/cache/futago/postgresql/15; }
          [ -e /proc/self ] || export LD_LIBRARY_PATH=/var/cache/futago/postgresql/15/lib
          """);

      here.restore("last", "tables _x postgres t");
      here.restore("last", "database _x postgres");

      assertThat(here.sql("postgres", "TABLE t")).isEqualTo("7");
      assertThat(here.sql("postgres_x", "TABLE t")).isEqualTo("7");
    } finally {
      here.end();
    }
  }
}
