package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.stage.IsolatedHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `futago-backup` with a real SFTP server. During a restore, pgBackRest leaves every file
/// open on the server, which limits their number.
@Tag("integrations")
class SftpRepositoryTest {
  private static final String PROGRAMS = "/var/cache/futago/postgresql/18/bin";
  private static final int USUAL_OPEN_FILES = 1024;
  private static final int FEW_OPEN_FILES = 16;

  @TempDir private Path directory;
  private IsolatedHost host;
  private LocalDatabase here;

  @BeforeEach
  void startHost() throws Exception {
    host = IsolatedHost.debian13(directory);
  }

  @AfterEach
  void stopHost() throws Exception {
    host.close();
  }

  @Test
  void blockIncrementsEndAfterAMoveToSftpAndEarlierOnesAreRestored() throws Exception {
    startDatabase(USUAL_OPEN_FILES);
    createTables(1200, 1);
    here.must("touch etc/futago-backup/block-incremental");
    here.override("uses_block_increments() { true; }");
    here.must("futago-backup make ''");
    assertThat(blockIncrementalFiles()).isGreaterThan(USUAL_OPEN_FILES);
    here.override("");

    here.sql("shop", "UPDATE t1200 SET n = 7");
    assertThat(here.must("futago-backup make ''")).endsWith("D");
    here.restore("last", "tables _old shop t1 t1200");
    assertThat(here.sql("shop", "SELECT a.n, b.n FROM t1_old a, t1200_old b")).isEqualTo("1|7");

    here.must("futago-backup make '' full");
    assertThat(blockIncrementalFiles()).isZero();
  }

  @Test
  void moreLargeTablesThanTheServerCanOpenAreRestored() throws Exception {
    startDatabase(FEW_OPEN_FILES);
    // Files of more than 2 MiB are not bundled. Up to four processes share them.
    int tables = 4 * FEW_OPEN_FILES;
    createTables(tables, 2000);
    here.must("futago-backup make ''");

    assertThat(here.must("futago-backup drill $(futago-backup row)")).contains("result: proven");

    String before = here.moment();
    here.sql("shop", "TRUNCATE t1, t" + tables);
    here.restoreEverything("last " + before);
    assertThat(
            here.sql(
                "shop", "SELECT count(*) FROM (TABLE t1 UNION ALL TABLE t%d) t".formatted(tables)))
        .isEqualTo("4000");
  }

  @Test
  void aFileThatCanNeverBeOpenedEndsTheRestore() throws Exception {
    startDatabase(USUAL_OPEN_FILES);
    here.must("futago-backup make ''; chmod 0 nas/backup/*/*F/bundle/1");

    assertThat(here.failure("copy last last").details()).contains("bundle/1", "sftp error [3]");
  }

  private void startDatabase(int openFiles) throws Exception {
    Path home = Files.createDirectory(directory.resolve("node"));
    host.script("ssh-keygen -q -t ed25519 -N '' -f \"$1\"", home + "/login");
    host.startServer("sftp", home + "/login.pub", Integer.toString(openFiles));
    var prefix = new ArrayList<>(host.commandPrefix());
    // conda-forge's programs locate their libraries through /proc, which the restore sandbox lacks.
    prefix.addAll(List.of("env", "LD_ORIGIN_PATH=" + PROGRAMS));
    here =
        new LocalDatabase(
            prefix,
            PROGRAMS,
            home,
            "1500m",
            "sftp://postgres@127.0.0.1" + home + "/nas",
            "futago-backup meet 127.0.0.1 22");
    here.sql("postgres", "CREATE DATABASE shop");
  }

  /// Creates `t1`, `t2` and so on. Each has an index, and rows of about 1 KiB.
  private void createTables(int tables, int rows) throws Exception {
    here.sql(
        "shop",
        """
        DO $$ BEGIN FOR number IN 1..%d LOOP
          EXECUTE format('CREATE TABLE t%%s (n int PRIMARY KEY, filler char(1100))', number);
          EXECUTE format('INSERT INTO t%%s SELECT generate_series(1, %d), 0', number);
          COMMIT;
        END LOOP; END $$\
        """
            .formatted(tables, rows));
  }

  /// Counts the files that the last backup's manifest lists with a block size.
  private int blockIncrementalFiles() throws Exception {
    return Integer.parseInt(
        here.must(
            """
            manifest=$(cd nas; ls backup/*/*/backup.manifest | tail -n 1)
            futago-backup pgbackrest repo-get "$manifest" >manifest
            grep -c '"bi":' manifest || :
            """));
  }
}
