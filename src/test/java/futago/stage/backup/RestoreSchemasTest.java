package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import futago.platform.program.BackupCause;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that tables, schemas and databases are restored exactly, or that the restore is refused
/// with a reason.
@Tag("backups")
class RestoreSchemasTest {
  private LocalDatabase here;

  @BeforeEach
  void aDatabaseWithABackup(@TempDir Path home) throws Exception {
    here = new LocalDatabase(home, "700m");
    here.must("futago-backup make ''");
  }

  @AfterEach
  void nothingStays() throws Exception {
    here.end();
  }

  private String sql(String sql) throws Exception {
    return here.sql("postgres", sql);
  }

  @Test
  void aDatabaseComesBackAlthoughItsDropIsTheNextCommit() throws Exception {
    sql("CREATE ROLE shop");
    sql("CREATE DATABASE shop OWNER shop");
    here.sql(
        "shop",
        "CREATE TABLE orders AS SELECT generate_series(1, 100) n; CREATE UNLOGGED TABLE cart ()");
    here.must("futago-backup make ''");
    assertThat(here.state().unlogged()).containsExactly("shop.public.cart");
    here.sql("shop", "INSERT INTO orders VALUES (101)");
    String moment = here.moment();
    sql("DROP DATABASE shop");
    sql("DROP ROLE shop");

    here.must("futago-backup copy last " + moment);
    assertThat(here.failure("database _x shop")).isEqualTo(new BackupCause("missing", "role shop"));
    sql("CREATE ROLE shop");
    assertThat(here.must("futago-backup database _x shop"))
        .contains("rows\tpublic.orders\t101\t101", "unlogged\tpublic.cart");
    assertThat(here.sql("shop", "SELECT count(*) FROM orders")).isEqualTo("101");
    assertThat(here.must("futago-backup prepare last " + moment))
        .contains("counted\tshop\tpublic.orders\t101");
  }

  @Test
  void aLoginThatHasBeenDroppedSinceBlocksNoRestore() throws Exception {
    sql("CREATE ROLE shop; CREATE ROLE \"Former clerk\"; CREATE ROLE clerk");
    sql("CREATE DATABASE shop OWNER shop");
    here.sql(
        "shop",
        """
        REVOKE ALL ON FUNCTION lo_create FROM PUBLIC; GRANT EXECUTE ON FUNCTION lo_create TO shop, "Former clerk";
        ALTER ROLE "Former clerk" IN DATABASE shop SET default_transaction_read_only = on;
        SET ROLE shop; GRANT CONNECT ON DATABASE shop TO "Former clerk";
        ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO "Former clerk", clerk;
        CREATE TABLE orders AS SELECT 1 n; CREATE TABLE items AS SELECT 2 n\
        """);
    here.must("futago-backup make ''");
    here.sql("shop", "INSERT INTO orders VALUES (3)");
    String moment = here.moment();
    here.sql(
        "shop", "DROP TABLE orders; DROP OWNED BY \"Former clerk\"; DROP ROLE \"Former clerk\"");

    for (String restore : List.of("tables _x shop orders items", "database _x shop")) {
      assertThat(here.restore(moment, restore)).contains("roles-left-out\t\"Former clerk\"");
    }

    for (String database : List.of("shop", "shop_x")) {
      assertThat(here.sql(database, "SET ROLE clerk; SELECT sum(n) FROM orders")).isEqualTo("4");
    }
    assertThat(here.sql("shop", "SELECT obj_description('items_x'::regclass)"))
        .isEqualTo("Rows that Futago restored from table items");
  }

  @Test
  void tablesHaveTheirOriginalPrivilegesAndNoOthers() throws Exception {
    sql(
        """
        CREATE ROLE reader; CREATE ROLE clerk; CREATE SCHEMA hr; GRANT USAGE ON SCHEMA hr TO reader;
        ALTER DEFAULT PRIVILEGES IN SCHEMA hr GRANT SELECT ON TABLES TO reader;
        CREATE TABLE hr.salary (n int); REVOKE ALL ON hr.salary FROM reader; GRANT INSERT (n) ON hr.salary TO clerk;
        CREATE TABLE hr.tenant (who name); ALTER TABLE hr.tenant ENABLE ROW LEVEL SECURITY\
        """);
    String moment = here.moment();
    sql("DROP TABLE hr.salary");

    here.restore(moment, "tables _x postgres hr.salary hr.tenant");

    assertThat(
            sql(
                """
                SELECT has_table_privilege('reader', 'hr.salary', 'SELECT'),
                  has_table_privilege('reader', 'hr.tenant_x', 'SELECT'),
                  has_column_privilege('clerk', 'hr.salary', 'n', 'INSERT'),
                  (SELECT count(*) FROM pg_roles WHERE rolname ~ '^futago')\
                """))
        .isEqualTo("f|f|t|0");
  }

  @Test
  void partitionsChildrenAndSchemasComeBack() throws Exception {
    sql(
        """
        CREATE TABLE log (n int); CREATE TABLE log_2026 () INHERITS (log);
        INSERT INTO log_2026 SELECT generate_series(1, 100);
        CREATE TABLE ev (id int, d int, PRIMARY KEY (id, d)) PARTITION BY LIST (d); CREATE INDEX ON ev (d);
        CREATE TABLE ev_11 PARTITION OF ev FOR VALUES IN (11); CREATE TABLE ev_rest PARTITION OF ev DEFAULT;
        INSERT INTO ev VALUES (1, 11), (2, 12);
        CREATE ROLE seller; CREATE SCHEMA sales; GRANT USAGE ON SCHEMA sales TO seller;
        CREATE TYPE sales.state AS ENUM ('open'); CREATE TABLE sales.orders (id serial PRIMARY KEY, s sales.state);
        INSERT INTO sales.orders (s) VALUES ('open'); CREATE VIEW sales.open AS TABLE sales.orders;
        CREATE TABLE sales.parts (n int) PARTITION BY LIST (n); CREATE TABLE part PARTITION OF sales.parts DEFAULT;
        INSERT INTO part VALUES (3); CREATE EXTENSION citext SCHEMA sales; ALTER TABLE sales.orders ADD who sales.citext;
        CREATE MATERIALIZED VIEW sales.totals AS SELECT count(*) FROM sales.orders;
        CREATE TABLE remarks (id int, d int, FOREIGN KEY (id, d) REFERENCES ev); INSERT INTO remarks VALUES (1, 11);
        CREATE SCHEMA old; GRANT USAGE ON SCHEMA old TO seller; CREATE TABLE old.notes AS SELECT 5 AS n;
        CREATE TABLE ren (id serial PRIMARY KEY); INSERT INTO ren DEFAULT VALUES\
        """);
    // After any recovery, a sequence may be up to 32 ahead.
    String dump = "pg_dump --exclude-table='ren*' | grep -Ev 'restrict |setval'";
    here.must(dump + " >before");
    String moment = here.moment();
    sql(
        "DROP TABLE remarks; DROP TABLE log, ev_11 CASCADE; DROP SCHEMA sales, old CASCADE; ALTER"
            + " TABLE ren RENAME TO ren_old");

    assertThat(here.restore(moment, "tables _x postgres log ev_11 'sales.*' old.notes ren remarks"))
        .contains("rows\tpublic.log_2026\t100\t100", "restored\tsales.*");

    assertThat(here.run(dump + " | diff before -").words()).isEmpty();
    assertThat(sql("INSERT INTO ren DEFAULT VALUES RETURNING id > 1")).isEqualTo("t");
  }

  @Test
  void rowsBesideATableAreExactAndIncludeAPartitionThatComesBackToo() throws Exception {
    sql(
        """
        ALTER DATABASE postgres SET DateStyle = 'SQL, DMY'; ALTER DATABASE postgres SET extra_float_digits = -5;
        ALTER DATABASE postgres SET IntervalStyle = sql_standard;
        CREATE TABLE sale (year int, "it's
        odd" text, day date, span interval, price float8) PARTITION BY LIST (year);
        CREATE TABLE sale_1 (price float8, span interval, day date, "it's
        odd" text, year int);
        ALTER TABLE sale ATTACH PARTITION sale_1 FOR VALUES IN (1);
        CREATE TABLE sale_2 PARTITION OF sale FOR VALUES IN (2);
        CREATE TABLE nothing (n int) PARTITION BY LIST (n);
        INSERT INTO sale VALUES (1, chr(92) || '.', '2027-02-03', '-1 day +2 hours', 1 / 3.0),
          (2, concat(chr(10), chr(92), '.', chr(10), 'COMMIT;'), NULL, NULL, 1e-300);
        CREATE TABLE expected AS TABLE sale\
        """);
    String moment = here.moment();
    sql("DROP TABLE sale_2");

    assertThat(here.restore(moment, "tables _x postgres sale sale_2 nothing"))
        .contains("rows\tpublic.sale_x\t2\t2", "rows\tpublic.nothing_x\t0\t0");

    for (String table : List.of("sale", "sale_x")) {
      assertThat(sql("SELECT count(*) FROM (TABLE %s INTERSECT TABLE expected) t".formatted(table)))
          .isEqualTo("2");
    }
  }

  @Test
  void otherEncodingsLongNamesAndEventTriggersChangeNothing() throws Exception {
    String stem = "顧客別月次売上集計明細データ履歴顧客別月次売上集計_";
    sql("CREATE DATABASE legacy ENCODING 'EUC_JP' TEMPLATE template0");
    here.sql(
        "legacy",
        """
        CREATE TABLE %1$s東 AS SELECT convert_from('\\xadf08ff4ac', 'EUC_JP') AS c; CREATE TABLE %1$s西 AS SELECT 2 AS n;
        CREATE TABLE "o'\\" (n int PRIMARY KEY); CREATE SCHEMA rep; CREATE VIEW rep.v AS TABLE "o'\\";
        CREATE TABLE ddl_log (tag text);
        CREATE FUNCTION audit() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO ddl_log VALUES (tg_tag); END';
        CREATE EVENT TRIGGER audit ON ddl_command_end EXECUTE FUNCTION audit()\
        """
            .formatted(stem));
    String moment = here.moment();
    here.sql("legacy", "DROP SCHEMA rep CASCADE; DROP TABLE \"o'\\\"");

    List<String> names =
        here.restore(
                moment,
                "tables _20261224_101500 legacy %1$s東 %1$s西 'rep.*' %2$s"
                    .formatted(stem, Shell.quote("o'\\")))
            .lines()
            .filter(line -> line.startsWith("result: restored\tpublic.\"顧客"))
            .map(line -> line.split("\t", 2)[1])
            .toList();
    here.restore(moment, "database _x legacy");

    String bytes = "SELECT convert_to(c, 'EUC_JP') FROM ";
    assertThat(here.sql("legacy", bytes + names.getFirst())).isEqualTo("\\xadf08ff4ac");
    assertThat(here.sql("legacy", "TABLE " + names.getLast())).isEqualTo("2");
    assertThat(here.sql("legacy", "SELECT count(*) FROM rep.v")).isEqualTo("0");
    assertThat(here.sql("legacy_x", bytes + stem + "東")).isEqualTo("\\xadf08ff4ac");
    here.must("futago-backup drill $(futago-backup row)");
  }

  @Test
  void whatCannotComeBackIsNamed() throws Exception {
    sql(
        """
        CREATE UNLOGGED TABLE cart AS SELECT 1 AS n; CREATE VIEW carts AS SELECT 1;
        CREATE ROLE gone; CREATE TYPE mood AS ENUM ('calm');
        CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
        CREATE TABLE diary (m mood); INSERT INTO diary VALUES ('calm'); ALTER TABLE diary OWNER TO gone;
        CREATE TRIGGER audit BEFORE INSERT ON diary FOR EACH ROW EXECUTE FUNCTION audit();
        CREATE TABLE doc (body oid); CREATE TABLE sent (id int PRIMARY KEY); CREATE PUBLICATION p FOR TABLE sent;
        CREATE TABLE cust (id int PRIMARY KEY); CREATE TABLE inv (c int REFERENCES cust);
        INSERT INTO cust VALUES (2); INSERT INTO inv VALUES (2)\
        """);
    String moment = here.moment();
    sql(
        """
        DROP TABLE cart, diary, doc, sent, inv; DROP VIEW carts; DROP TYPE mood; DROP FUNCTION audit;
        DROP ROLE gone; DELETE FROM cust\
        """);
    here.must("futago-backup copy last " + moment);

    assertThat(here.failure("tables _x postgres cart"))
        .isEqualTo(new BackupCause("unlogged", "public.cart"));
    assertThat(here.cause("tables _x postgres carts")).isEqualTo("not-a-table");
    assertThat(here.failure("tables _x postgres diary"))
        .isEqualTo(
            new BackupCause("missing", "function public.audit(), role gone, type public.mood"));

    here.must("futago-backup rows _x postgres diary");
    assertThat(sql("TABLE diary_x")).isEqualTo("calm");
    assertThat(here.restore(moment, "tables _x postgres doc sent inv"))
        .contains(
            "large-objects\tpublic.doc",
            "unpublished\tpublic.sent",
            "key-not-valid\tALTER TABLE public.inv VALIDATE");
    assertThat(sql("TABLE inv")).isEqualTo("2");
  }

  @ParameterizedTest
  @CsvSource({"path-dependent.sql, 1|yes|9|t|1", "maps-and-vectors.sql, 4|7"})
  void aRestoredDatabaseGivesTheSameAnswers(String file, String answers) throws Exception {
    Path script = Path.of("src/test/resources/endtoend", file).toAbsolutePath();
    here.must("createdb shop; psql -Xq -v ON_ERROR_STOP=1 shop <" + Shell.quote(script.toString()));

    assertThat(here.restore(here.moment(), "database _x shop"))
        .doesNotContain("behavior-changed", "view-not-refreshed");

    assertThat(here.sql("shop_x", "TABLE answers")).isEqualTo(answers);
  }

  @Test
  void aTableKeepsItsOperatorsAndALostIndexIsNamed() throws Exception {
    sql(
        """
        CREATE EXTENSION citext; CREATE TABLE t (code citext CHECK (nullif(code, 'k1') IS NULL)); INSERT INTO t VALUES ('K1');
        CREATE TABLE u (n int); CREATE UNIQUE INDEX lost ON u (n); UPDATE pg_index SET indisvalid = false WHERE indexrelid = 'lost'::regclass
        """);
    String moment = here.moment();
    sql("DROP TABLE t");

    here.restore(moment, "tables _x postgres t");

    assertThat(sql("INSERT INTO t VALUES ('K1') RETURNING code")).isEqualTo("K1");
    assertThat(here.restore(moment, "database _x postgres"))
        .contains("behavior-changed\tinvalid-index public.lost");
  }
}
