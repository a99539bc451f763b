package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import futago.endtoend.FilmDatabase;
import futago.platform.program.CorruptCopy;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A physically sound backup can be restored whatever the database contains, and only real
/// corruption is called corruption.
@Tag("backups")
class SoundBackupTest {
  private static final String DRILL = "drill $(futago-backup row)";

  private LocalDatabase here;

  @BeforeEach
  void startDatabase(@TempDir Path home) throws Exception {
    here = new LocalDatabase(home, "900m");
  }

  @AfterEach
  void stopDatabase() throws Exception {
    here.end();
  }

  @Test
  void pagilaPassesTheDrillAndEveryKindOfRestore() throws Exception {
    List<String> files =
        FilmDatabase.files().stream().map(file -> file.toAbsolutePath().toString()).toList();
    here.must(
        """
        createdb pagila; cat %s | psql -Xq -v ON_ERROR_STOP=1 pagila
        install -d -o postgres $PGDATA/conf.d; echo "include_dir '$PGDATA/conf.d'" >>$PGDATA/postgresql.conf
        """
            .formatted(Shell.quote(files)));
    here.sql(
        "pagila",
        """
        CREATE EXTENSION unaccent;
        CREATE FUNCTION f_unaccent(text) RETURNS text LANGUAGE sql IMMUTABLE AS 'SELECT unaccent($1)';
        CREATE TABLE c (n text); INSERT INTO c VALUES ('a'); CREATE INDEX ON c (f_unaccent(n));
        CREATE INDEX ON film (f_unaccent(title)); REFRESH MATERIALIZED VIEW rental_by_category\
        """);
    String original = dump("pagila");
    here.must("futago-backup make ''");
    assertThat(here.must("futago-backup " + DRILL))
        .contains("result: proven", "not-checked\tpagila.public.c_f_unaccent_idx\tfunction");
    String moment = here.moment();
    here.sql("pagila", "DROP TABLE c");

    here.restore(moment, "tables _x pagila c film");
    assertThat(here.sql("pagila", "SELECT count(*) FROM film_x")).isEqualTo("1000");
    here.sql("pagila", "DROP TABLE film_x");
    assertThat(dump("pagila")).isEqualTo(original);

    here.restore(moment, "database _x pagila");
    assertThat(dump("pagila_x")).isEqualTo(original);
    assertThat(here.sql("pagila_x", "SELECT count(*) FROM rental_by_category")).isEqualTo("16");

    here.must("echo 'work_mem = 7MB' >$PGDATA/conf.d/later.conf; chmod a+r $PGDATA/conf.d/*");
    here.sql("pagila", "DELETE FROM payment");
    assertThat(here.restoreEverything("last " + moment))
        .contains("counted\tpagila\tpublic.c\t1")
        .doesNotContain("not-checked", "setting-");
    assertThat(dump("pagila")).isEqualTo(original);
    assertThat(here.sql("pagila", "SHOW work_mem")).isEqualTo("7MB");
  }

  /// Each function fails if a superuser runs it.
  @Test
  void functionsThatNeedASearchPathNeverRunAsTheSuperuser() throws Exception {
    here.must("createuser app; createdb -O app shop");
    here.sql(
        "shop",
        """
        SET ROLE app; CREATE SCHEMA util; CREATE SCHEMA sales;
        ALTER DATABASE shop SET search_path = sales, util, public; SET search_path = sales, util, public;
        CREATE FUNCTION util.inner_(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN
          ASSERT NOT (SELECT rolsuper FROM pg_roles WHERE rolname = current_user); RETURN n * 2; END $$;
        CREATE FUNCTION public.twice(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT inner_($1)';
        CREATE DOMAIN public.positive AS int CHECK (twice(VALUE) > 0);
        RESET ROLE;
        CREATE FUNCTION public.by_admin(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT inner_($1)';
        SET ROLE app;
        CREATE TABLE t (n positive PRIMARY KEY CHECK (by_admin(n) < 99), g int GENERATED ALWAYS AS (twice(n)) STORED);
        CREATE INDEX ON t (twice(g)); INSERT INTO t VALUES (1), (2);
        CREATE TABLE child (n int REFERENCES t); INSERT INTO child VALUES (1);
        CREATE TABLE parts (n int) PARTITION BY LIST (twice(n)); CREATE TABLE part PARTITION OF parts FOR VALUES IN (2);
        INSERT INTO parts VALUES (1);
        CREATE FUNCTION total() RETURNS bigint LANGUAGE sql AS 'SELECT sum(twice(n)) FROM t';
        CREATE MATERIALIZED VIEW totals AS SELECT total()\
        """);
    String original = dump("shop");
    here.must("futago-backup make ''");
    String moment = here.moment();

    here.sql("shop", "DROP SCHEMA sales CASCADE");
    assertThat(here.restore(moment, "tables _x shop 'sales.*'"))
        .doesNotContain("key-not-valid", "view-not-refreshed");
    assertThat(dump("shop")).isEqualTo(original);
    assertThat(here.sql("shop", "TABLE totals")).isEqualTo("6");

    here.restore(moment, "database _x shop");
    assertThat(dump("shop_x")).isEqualTo(original);
    assertThat(here.sql("shop_x", "TABLE totals")).isEqualTo("6");
    assertThat(sql("SELECT count(*) FROM pg_roles WHERE rolname ~ 'futago'")).isEqualTo("0");
    assertThat(sql("SELECT datconnlimit FROM pg_database WHERE datname = 'shop_x'"))
        .isEqualTo("-1");
  }

  @Test
  void objectsThatCannotBeCheckedAreNamedAndDoNotStopARestore() throws Exception {
    here.must("createdb closed; createdb foreign_locale");
    here.sql("closed", "CREATE TABLE t AS SELECT 5 AS n");
    sql(
        """
        CREATE EXTENSION file_fdw; CREATE SERVER files FOREIGN DATA WRAPPER file_fdw;
        CREATE FOREIGN TABLE outside (n int) SERVER files OPTIONS (filename '/nonexistent');
        CREATE EXTENSION ltree; CREATE TABLE paths AS SELECT 'a.b'::ltree;
        UPDATE pg_proc SET probin = '$libdir/uninstalled' WHERE proname = 'ltree_out';
        UPDATE pg_database SET datcollate = 'xx_XX.UTF-8' WHERE datname = 'foreign_locale';
        ALTER DATABASE closed ALLOW_CONNECTIONS false; ALTER DATABASE closed SET session_preload_libraries = gone\
        """);
    here.must("futago-backup make ''");
    String moment = here.moment();

    assertThat(here.must("futago-backup " + DRILL).lines().filter(line -> line.contains("not-ch")))
        .satisfiesExactly(
            line -> assertThat(line).contains("\tforeign_locale\t", "locale is incompatible"),
            line -> assertThat(line).contains("\tpostgres.public.paths\t", "uninstalled"));
    here.must("futago-backup copy last " + moment);
    assertThat(here.cause("tables _x closed t")).isEqualTo("closed");
    assertThat(here.must("futago-backup database _x closed")).contains("rows\tpublic.t\t1\t1");
    String allowed = "SELECT bool_or(datallowconn) FROM pg_database WHERE datname ~ '^closed'";
    assertThat(sql(allowed)).isEqualTo("f");
    assertThat(here.restoreEverything("last " + moment)).contains("counted\tclosed\tpublic.t\t1");
    assertThat(sql(allowed)).isEqualTo("f");
  }

  @ParameterizedTest
  @CsvSource({
    "default,  pg_database SET datcollversion = '1' WHERE datname = 'names'",
    "de-x-icu, pg_collation SET collversion = '1' WHERE collname = 'de-x-icu'"
  })
  void anotherCollationVersionExplainsAWrongOrderButNotADamagedPage(
      String collation, String otherVersion) throws Exception {
    here.must("createdb -T template0 -E UTF8 --locale-provider=icu --icu-locale=de names");
    here.sql(
        "names",
        """
        CREATE TABLE person AS SELECT unnest(ARRAY['a', 'B', 'c', 'D']) AS name;
        CREATE INDEX by_name ON person (name COLLATE "C");
        UPDATE pg_index SET indcollation = (SELECT oid FROM pg_collation WHERE collname = '%s')::text::oidvector
          WHERE indexrelid = 'by_name'::regclass\
        """
            .formatted(collation));
    here.must("futago-backup make ''");
    assertThat(here.cause(DRILL)).isEqualTo("corrupt");

    here.sql("names", "UPDATE " + otherVersion);

    assertThat(here.must("futago-backup " + DRILL))
        .contains("other-collation\tnames.public.by_name", "proven");

    here.must(
        """
        file=$PGDATA/$(psql -XAt names -c "SELECT pg_relation_filepath('by_name')"); $as pg_ctl stop
        dd if=/dev/zero bs=8192 seek=1 count=1 conv=notrunc of=$file; $as pg_ctl start -l socket/log
        futago-backup make '' full
        """);
    assertThat(here.cause(DRILL)).isEqualTo("corrupt");
  }

  @Test
  void aDamagedPageIsReportedAndTheOwnerCanStillUseTheCopy() throws Exception {
    damageATable();
    assertThat(here.cause("make ''")).isEqualTo("corrupt");
    assertThat(here.cause(DRILL)).isEqualTo("corrupt");
    String point = "last " + here.moment();
    sql("DROP TABLE u");

    assertThat(here.cause("prepare " + point)).isEqualTo("corrupt-copy");
    CorruptCopy copy = here.state().corruptCopy().orElseThrow();
    assertThat(copy.findings()).startsWith("postgres.public.t: invalid page in block 1");
    assertThat(here.cause("prepared " + point)).isEqualTo("no-copy");
    assertThat(here.cause("accept corrupt-00000000")).isEqualTo("no-copy");

    here.must("futago-backup accept " + copy.token());
    assertThat(here.restoreEverything(point)).contains("corruption-kept\tpostgres.public.t");
    assertThat(sql("TABLE u")).isEqualTo("7");
    assertThat(here.must("futago-backup make ''")).contains("from-corrupt", "result: made");
    assertThat(here.cause("make '' full")).isEqualTo("corrupt");
  }

  @Test
  void anAcceptedCopyOfTheLatestStateIncludesWhatWasWrittenSince() throws Exception {
    damageATable();
    assertThat(here.cause("make ''")).isEqualTo("corrupt");
    assertThat(here.cause("prepare last last")).isEqualTo("corrupt-copy");
    sql("INSERT INTO u VALUES (8)");

    here.must("futago-backup accept " + here.state().corruptCopy().orElseThrow().token());
    assertThat(here.restoreEverything("last last")).contains("corruption-kept");
    assertThat(sql("SELECT sum(n) FROM u")).isEqualTo("15");
  }

  @Test
  void datesInIndexesAndGeneratedColumnsFollowTheOwnersStyle() throws Exception {
    here.must("createdb europe");
    sql("ALTER DATABASE europe SET datestyle = 'SQL, DMY'");
    here.sql(
        "europe",
        """
        CREATE FUNCTION day(text) RETURNS date IMMUTABLE LANGUAGE sql AS 'SELECT $1::date';
        CREATE TABLE t (written text, entered date, parsed date GENERATED ALWAYS AS (day(written)) STORED);
        CREATE INDEX ON t (day(written)); INSERT INTO t VALUES ('01/02/2020', '2021-03-04')\
        """);
    String original = dump("europe");
    here.must("futago-backup make ''");
    assertThat(here.must("futago-backup " + DRILL)).contains("result: proven");
    String moment = here.moment();

    here.restore(moment, "database _x europe");
    here.restore(moment, "tables _x europe t");
    String dates = "SELECT entered = '2021-03-04' AND parsed = '2020-02-01' FROM ";
    assertThat(here.sql("europe_x", dates + "t")).isEqualTo("t");
    assertThat(here.sql("europe", dates + "t_x")).isEqualTo("t");
    assertThat(dump("europe_x")).isEqualTo(original);
  }

  /// The text form of 540 MiB of `bytea` exceeds PostgreSQL's limit for an allocation.
  @Test
  void aValueThatIsTooLargeForCopyIsNotCorruption() throws Exception {
    sql("CREATE TABLE scans AS SELECT repeat('x', 540 << 20)::bytea AS image");
    here.must("futago-backup make ''");
    assertThat(here.must("futago-backup " + DRILL))
        .contains("result: proven", "not-checked\tpostgres.public.scans\tinvalid memory alloc");
  }

  private void damageATable() throws Exception {
    sql("CREATE TABLE t AS SELECT generate_series(1, 5000) n; CREATE TABLE u AS SELECT 7 AS n");
    here.must(
        """
        file=$PGDATA/$(psql -XAtc "SELECT pg_relation_filepath('t')"); $as pg_ctl stop
        printf 0123456789abcdef | dd bs=1 seek=12000 conv=notrunc of=$file; $as pg_ctl start -l socket/log
        """);
  }

  private String sql(String sql) throws Exception {
    return here.sql("postgres", sql);
  }

  /// Returns the definitions, and a digest of the rows.
  private String dump(String database) throws Exception {
    return here.must(
        """
        dump() { pg_dump "$@" %s 2>/dev/null | grep -Ev '^.(un)?restrict '; }
        dump --schema-only; dump --data-only | sort | md5sum
        """
            .formatted(database));
  }
}
