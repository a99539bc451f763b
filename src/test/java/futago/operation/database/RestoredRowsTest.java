package futago.operation.database;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.context.ExitStatus;
import futago.cluster.sql.Sql;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/// Finishing a table restore on a real PostgreSQL. The copies are made as `backup/staging.sh` does.
class RestoredRowsTest extends NativeTest {
  private void restored(String table, String setup, String afterward) throws Exception {
    String copy = Sql.name(table + "_old");
    cluster.sql(
        "app",
        "SET ROLE app; %s; CREATE TABLE %s AS TABLE %s; COMMENT ON TABLE %2$s IS %s; %s"
            .formatted(
                setup,
                copy,
                Sql.name(table),
                Sql.literal("Rows that Futago restored from table " + table),
                afterward));
  }

  private String succeeds(String command, String table) {
    String[] arguments = {table + "_old", "--database", "app", "--yes"};
    return cluster.succeeds(
        "database " + command, Arrays.copyOf(arguments, command.equals("compare") ? 3 : 4));
  }

  @Test
  void onlyTheMissingRowsComeBack() throws Exception {
    String table = Sql.name(ODD);
    restored(
        ODD,
        """
        CREATE TABLE %1$s (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, "Doc" json, code char(3), gone int,
          twice int GENERATED ALWAYS AS (id * 2) STORED, old text, live point);
        INSERT INTO %1$s ("Doc", code) SELECT to_json(n), 'abc' FROM generate_series(1, 1000) n
        """
            .formatted(table),
        """
        DELETE FROM %1$s WHERE id > 900; UPDATE %1$s SET code = NULL WHERE id <= 7;
        ALTER TABLE %1$s DROP gone, ADD added int NOT NULL DEFAULT 1, ALTER "Doc" TYPE jsonb, ALTER id RESTART
        """
            .formatted(table));
    assertThat(succeeds("compare", ODD))
        .contains("1,000 rows", "Missing now: 100. Different now: 7.");

    assertThat(succeeds("put-back", ODD))
        .contains("INSERT INTO", "Missing now: 0. Different now: 7.");

    assertThat(
            cluster.as("app", "app", "INSERT INTO %s DEFAULT VALUES RETURNING id".formatted(table)))
        .isEqualTo("1001");
    assertThat(cluster.sql("app", "SELECT count(*) FROM %s WHERE code = 'abc'".formatted(table)))
        .isEqualTo("993");
    cluster.fails(
        ExitStatus.REFUSED, "database drop-copy", ODD + "_old", "--database", "app", "--yes");
    cluster.succeeds(
        "database drop-copy",
        ODD + "_old",
        "--database",
        "app",
        "--confirm",
        "public." + Sql.name(ODD + "_old"));
    assertThat(cluster.succeeds("database tables", "app").lines())
        .containsExactly("public." + table);
  }

  @Test
  void equalRowsWithoutAKeyCountOneByOne() throws Exception {
    restored(
        "log",
        "CREATE TABLE log (word text); INSERT INTO log VALUES ('a'), ('a'), ('a'), (NULL), ('')",
        "DELETE FROM log WHERE ctid <> '(0,1)' AND word IS DISTINCT FROM ''");

    assertThat(succeeds("put-back", "log"))
        .contains("Missing or different now: 3.", "Missing or different now: 0.");

    assertThat(cluster.sql("app", "SELECT count(*), count(word) FROM log")).isEqualTo("5|4");
    succeeds("drop-copy", "log");
  }

  @Test
  void oneBadRowPutsNothingBack() throws Exception {
    restored(
        "items",
        """
        CREATE TABLE orders (id int PRIMARY KEY); INSERT INTO orders VALUES (1), (2);
        CREATE TABLE items (id int PRIMARY KEY, parent int REFERENCES orders ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED);
        INSERT INTO items VALUES (1, 1), (2, 2)
        """,
        "DELETE FROM items; DELETE FROM orders WHERE id = 2");

    assertThat(
            cluster.fails(
                ExitStatus.FAILED, "database put-back", "items_old", "--database", "app", "--yes"))
        .contains("No row was put back", "items_parent_fkey");

    assertThat(cluster.sql("app", "SELECT count(*) FROM items")).isEqualTo("0");
    assertThat(cluster.sql("app", "SELECT nspname FROM pg_namespace WHERE nspname ~ 'futago'"))
        .isEmpty();
  }

  @Test
  void triggersRunAsTheOwnerAndCannotBecomeTheSuperuser() throws Exception {
    restored(
        "orders",
        "CREATE TABLE orders (id int PRIMARY KEY); INSERT INTO orders VALUES (1); CREATE TABLE"
            + " audit (who name)",
        """
        DELETE FROM orders;
        CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN
          BEGIN RESET ROLE; RESET SESSION AUTHORIZATION; EXCEPTION WHEN insufficient_privilege THEN END;
          INSERT INTO audit VALUES (current_user); RETURN NEW; END$$;
        CREATE CONSTRAINT TRIGGER note AFTER INSERT ON orders DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note()
        """);

    succeeds("put-back", "orders");

    assertThat(cluster.sql("app", "TABLE audit")).isEqualTo("app");
  }

  @Test
  void aNewScaleChangesNoRowButADroppedColumnKeepsTheCopyValuable() throws Exception {
    restored(
        "prices",
        "CREATE TABLE prices AS SELECT 5::numeric(9, 0) AS yen, 'tea' AS item",
        "ALTER TABLE prices ALTER yen TYPE numeric(9, 2), DROP item");

    assertThat(
            cluster.fails(
                ExitStatus.REFUSED,
                "database drop-copy",
                "prices_old",
                "--database",
                "app",
                "--yes"))
        .contains("Missing or different now: 0.", "only in the restored table: item");
  }

  @Test
  void neitherALikeNameNorACopyInServiceIsListed() throws Exception {
    restored(
        "orders",
        "CREATE TABLE orders (id int)",
        "DROP TABLE orders; ALTER TABLE orders_old RENAME TO orders");
    cluster.sql("app", "CREATE TABLE orders_20261224_101500 ()");
    assertThat(cluster.succeeds("database list")).doesNotContain("orders");

    assertThat(
            cluster.fails(
                ExitStatus.BAD_INPUT,
                "database drop-copy",
                "orders_20261224_101500",
                "--database",
                "app",
                "--yes"))
        .contains("no restored table");
  }
}
