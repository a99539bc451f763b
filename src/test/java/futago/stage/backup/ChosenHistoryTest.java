package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.WriteFile;
import futago.platform.ResourceAgent;
import futago.stage.pacemaker.AgentFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The start of a copy that the owner has chosen, with the real resource agent, PostgreSQL and
/// pgBackRest. A copy of the data disk stands in for the other node's disk.
@Tag("backups")
class ChosenHistoryTest {
  private static final String AGENT =
      """
      export OCF_RESKEY_bindir=/usr/lib/postgresql/15/bin OCF_RESKEY_pgdata=$PGDATA
      agent=$PWD%s
      """
          .formatted(ResourceAgent.PROGRAM);

  private static final String WITH_RECORD = "has_one_writer() { :; }";

  @TempDir private Path home;
  private LocalDatabase database;

  @BeforeEach
  void createDatabase() throws Exception {
    database = new LocalDatabase(home, "700m");
    for (WriteFile file : AgentFiles.files()) {
      Path path = Path.of(home + file.path());
      Files.createDirectories(path.getParent());
      Files.writeString(
          path,
          file.content()
              .shown()
              .replace("/var/run/postgresql", home + "/socket")
              .replaceAll("(/run|/usr/local/sbin)/futago-", home + "$0"));
    }
    database.must("mkdir run; chmod -R a+rx usr");
    database.override("replay_patience_seconds() { echo 3; }");
    database.must("echo \"timezone = 'Asia/Tokyo'\" >>$PGDATA/postgresql.conf");
    sql("CREATE TABLE t (i int)");
    database.must("futago-backup make ''");
    sql("INSERT INTO t VALUES (1)");
  }

  @AfterEach
  void removeDatabase() throws Exception {
    database.end();
  }

  @Test
  void aStaleCopyRecoversTheArchiveAndRestoresFollowIt() throws Exception {
    saveDisk("stale");
    archive(2);
    String inTheRecoveredTime = database.moment();
    archive(3);
    sql("INSERT INTO t VALUES (99)");
    saveDisk("abandoned");
    assertThat(database.must("futago-backup outlook")).matches("result: archived\t\\d+");

    useDisk("stale");
    assertThat(choose("replay")).matches("started 2 replayed 20.*Z");

    assertThat(rows()).isEqualTo("1,2,3");
    assertThat(database.run("futago-backup due").status()).isZero();
    archive(4);
    saveDisk("chosen");
    useDisk("abandoned");
    agent("$agent start; futago-backup make '' full");
    useDisk("chosen");
    agent("$agent start");
    assertThat(restoredOnNewHosts()).isEqualTo("1,2,3,4");
    database.must("futago-backup make ''");
    assertThat(restored(inTheRecoveredTime)).isEqualTo("1,2");
    assertThat(database.must("futago-backup copy last last"))
        .containsPattern("until\t[-0-9]+T[0-9:.]+\\+09:00");
    assertThat(database.must("futago-backup state")).doesNotContain("gap", "trouble");
  }

  @Test
  void theLocalWalWinsIfTheArchiveEndsBeforeIt() throws Exception {
    database.must("$as psql -qc \"ALTER SYSTEM SET archive_command = false\"");
    database.restart();
    sql("SELECT pg_switch_wal(); INSERT INTO t VALUES (2)");
    saveDisk("ahead");
    useDisk("ahead");

    assertThat(choose("replay")).startsWith("started 2 current");
    assertThat(rows()).isEqualTo("1,2");
  }

  @Test
  void theWalOfAnotherHistoryIsNotReplayed() throws Exception {
    saveDisk("common");
    archive(2);
    archive(3);
    useDisk("common");
    agent("$agent start");
    sql("INSERT INTO t VALUES (7)");
    agent("$agent stop");
    database.override(WITH_RECORD);

    assertThat(choose("replay")).startsWith("started 2 diverged");
    assertThat(rows()).isEqualTo("1,7");
  }

  @Test
  void aWriteThatNeverReachedThePeerGivesWayToTheArchiveIfThereIsARecord() throws Exception {
    saveDisk("peer");
    sql("INSERT INTO t VALUES (99)");
    failOverToPeer();

    assertThat(choose("replay")).startsWith("started 2 replayed");
    assertThat(rows()).isEqualTo("1,2,3");

    // Without the record, it might be a committed write of a split brain.
    useDisk("failed");
    database.override("has_one_writer() { false; }");
    assertThat(choose("replay")).startsWith("started 3 diverged");
    assertThat(rows()).isEqualTo("1,99");
  }

  @Test
  void aWriteThatReachedThePeerInPartGivesWayToTheArchive() throws Exception {
    String end = sql("SELECT pg_logical_emit_message(false, 'long', repeat('x', 30000))");
    // A commit would add a record after the message.
    database.must(
        "timeout 30 sh -c 'until psql -XAtc \"$0\" | grep -q t; do sleep 0.1; done' \"%s\""
            .formatted("SELECT pg_current_wal_flush_lsn() >= '%s'".formatted(end)));
    String lastPage =
        sql(
            """
            SELECT format('of=peer/data/pg_wal/%%s seek=%%s', file_name, file_offset / 8192)
            FROM pg_walfile_name_offset('%s')
            """
                .formatted(end));
    saveDisk("peer");
    database.must("dd if=/dev/zero bs=8192 count=2 conv=notrunc " + lastPage);
    failOverToPeer();

    assertThat(choose("replay")).startsWith("started 2 replayed");
    assertThat(rows()).isEqualTo("1,2,3");
  }

  /// The peer takes over and archives two rows. Then only the failed node's disk is left.
  private void failOverToPeer() throws Exception {
    saveDisk("failed");
    useDisk("peer");
    agent("$agent start");
    archive(2);
    archive(3);
    useDisk("failed");
    database.override(WITH_RECORD);
  }

  @Test
  void aStaleCopyFollowsAnEarlierChoiceOfThePeer() throws Exception {
    saveDisk("stale");
    archive(2);
    agent("$agent stop");
    assertThat(choose("replay")).startsWith("started 2 current");
    archive(3);
    useDisk("stale");

    assertThat(choose("replay")).startsWith("started 3 replayed");
    assertThat(rows()).isEqualTo("1,2,3");
  }

  @Test
  void aFailingArchiveFailsTheStartAndTheNextStartContinues() throws Exception {
    saveDisk("stale");
    archive(2);
    archive(3);
    String last = sql("SELECT last_archived_wal FROM pg_stat_archiver");
    useDisk("stale");
    database.must("chmod 0 nas/archive/*/*/*/%s-*".formatted(last));

    assertThat(agent(note("replay") + "$agent start || cat run/futago-pgsql/timeline"))
        .contains("failed futago-backup: the archive does not deliver " + last);
    database.must("rm -r run/*; chmod 640 nas/archive/*/*/*/%s-*".formatted(last));

    assertThat(agent("$agent start; cat run/futago-pgsql/timeline"))
        .startsWith("started 2 replayed");
    assertThat(rows()).isEqualTo("1,2,3");
  }

  @Test
  void anOwnerWhoDoesWithoutTheRestOfTheArchiveIsToldSo() throws Exception {
    saveDisk("stale");
    archive(2);
    archive(3);
    String last = sql("SELECT last_archived_wal FROM pg_stat_archiver");
    useDisk("stale");
    database.must("chmod 0 nas/archive/*/*/*/%s-*".formatted(last));

    assertThat(choose("try")).startsWith("started 2 short");
    assertThat(rows()).isEqualTo("1,2");
  }

  @Test
  void withAnUnreadableArchiveTheTimelineAvoidsThoseOfThePeer() throws Exception {
    saveDisk("stale");
    agent("$agent stop");
    choose("keep");
    archive(2);
    useDisk("stale");
    database.must("chmod 0 nas");

    String[] outcome = choose("try").split(" ", -1);

    assertThat(outcome[2]).isEqualTo("unreadable");
    int timeline = Integer.parseInt(outcome[1]);
    assertThat(timeline).isGreaterThan(16);
    database.must("chmod 755 nas; $as psql -qc 'SELECT pg_reload_conf()'");
    archive(5);
    assertThat(restoredOnNewHosts()).isEqualTo("1,5");
    database.restoreEverything("last last");
    assertThat(sql("SELECT timeline_id FROM pg_control_checkpoint()"))
        .isEqualTo(Integer.toString(timeline + 1));
  }

  @Test
  void theKeptCopyOfASplitBrainArchivesAgainAndKeepsItsUnloggedRows() throws Exception {
    saveDisk("common");
    archive(2);
    archive(3);
    useDisk("common");
    agent("$agent start");
    sql("CREATE UNLOGGED TABLE u AS SELECT 8 i; INSERT INTO t VALUES (7)");
    assertThat(database.cause("make ''")).isEqualTo("parted");

    String outcome =
        agent(
            """
            echo 'case $4 in bindir) echo '$OCF_RESKEY_bindir';; pgdata) echo '$PGDATA';; esac' \\
              >usr/local/sbin/crm_resource; chmod +x usr/local/sbin/crm_resource
            $agent new-timeline; OCF_RESKEY_CRM_meta_interval=1000 $agent monitor
            cat run/futago-pgsql/timeline
            """);

    assertThat(outcome).startsWith("started 2 kept");
    assertThat(rows()).isEqualTo("1,7");
    assertThat(sql("TABLE u")).isEqualTo("8");
    database.must("futago-backup make ''");
    assertThat(restoredOnNewHosts()).isEqualTo("1,7");
  }

  @Test
  void aClusterWithoutBackupsStartsANewTimelineOnlyForAFreshChoice() throws Exception {
    agent("$agent stop; mv usr/local/sbin/futago-backup .");
    agent("echo -600 replay >run/futago-forced; $agent start; $agent stop");

    assertThat(choose("try")).startsWith("started 2 none");
    assertThat(rows()).isEqualTo("1");
  }

  private static String note(String mode) {
    return "echo \"$(cut -d . -f 1 /proc/uptime) %s\" >run/futago-forced\n".formatted(mode);
  }

  /// Starts the database as the owner's choice, and returns the agent's outcome.
  private String choose(String mode) throws Exception {
    return agent(
        note(mode)
            + """
            $agent start || { cat $PGDATA/futago-timeline.log; exit 1; }
            test ! -e run/futago-forced; cat run/futago-pgsql/timeline
            """);
  }

  private String agent(String script) throws Exception {
    return database.must(AGENT + script);
  }

  private void archive(int row) throws Exception {
    sql("INSERT INTO t VALUES (%d)".formatted(row));
    database.must("futago-backup flush");
  }

  /// Keeps the data disk as a power cut would leave it. The server continues.
  private void saveDisk(String name) throws Exception {
    database.must(
        """
        processes=$(head -n 1 $PGDATA/postmaster.pid); processes="$processes $(pgrep -P $processes)"
        kill -STOP $processes; cp -a disk %s; kill -CONT $processes
        """
            .formatted(name));
  }

  private void useDisk(String name) throws Exception {
    database.must("$as pg_ctl stop -m immediate; rm -r disk/*; cp -a %s/. disk".formatted(name));
  }

  private String restored(String moment) throws Exception {
    return database.must(
        """
        futago-backup copy last %s >/dev/null
        $as psql -XAtq -h $PWD/var/lib/futago-backup/copy -c "SELECT string_agg(i::text, ',' ORDER BY i) FROM t"
        """
            .formatted(moment));
  }

  /// New hosts know nothing but the repository.
  private String restoredOnNewHosts() throws Exception {
    database.override("last_archived_segment() { :; }");
    String rows = restored("last");
    database.override("");
    return rows;
  }

  private String rows() throws Exception {
    return sql("SELECT string_agg(i::text, ',' ORDER BY i) FROM t");
  }

  private String sql(String statements) throws Exception {
    return database.sql("postgres", statements);
  }
}
