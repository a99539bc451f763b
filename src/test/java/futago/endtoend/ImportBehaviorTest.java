package futago.endtoend;

import static futago.endtoend.ImportHost.URI;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// After an import, applications get the source's answers, or were told beforehand what they lose.
@Tag("import")
class ImportBehaviorTest {
  private static final String SHOP = "CREATE DATABASE shop;\n\\connect shop\n";
  @TempDir private Path home;
  private ImportHost host;

  @BeforeEach
  void startHost() throws IOException {
    host = new ImportHost(home);
  }

  @AfterEach
  void stopHost() throws IOException {
    host.close();
  }

  private String dump() throws Exception {
    Path file = home.resolve("shop.dump");
    host.sh("/usr/lib/postgresql/15/bin/pg_dump -h /srv/old -U postgres -Fc shop -f " + file);
    return file.toString();
  }

  @ParameterizedTest
  @CsvSource({"path-dependent.sql, 1|yes|9|t|1", "maps-and-vectors.sql, 4|7"})
  void aServerAndItsDumpGiveTheSameAnswers(String file, String answers) throws Exception {
    host.startSource("15", SHOP + Files.readString(LabMachines.RESOURCES.resolve(file)));
    assertThat(host.onSource("shop", "TABLE answers")).isEqualTo(answers);
    host.sh("mount -t tmpfs -o size=40m,uid=postgres none /var/lib/futago-import");

    // A file is replayed in its own order, in which only a NOT VALID check can read a later table.
    String check =
        "ALTER TABLE IF EXISTS addresses DROP CONSTRAINT in_zone, ADD CONSTRAINT in_zone CHECK"
            + " (is_zone(zone))";
    host.onSource("shop", check + " NOT VALID");
    host.imports(dump(), "--as", "from_file");
    host.onSource("shop", check);
    assertThat(host.imports(URI)).doesNotContain("not been tried").contains("Not compared");

    assertThat(host.onCluster("from_file", "TABLE answers")).isEqualTo(answers);
    assertThat(host.onCluster("shop", "TABLE answers")).isEqualTo(answers);
    assertThat(host.fingerprint()).doesNotContain("futago");
    assertThat(host.sh("ls /mnt/pgsql-data/futago-scratch")).isEmpty();
  }

  @Test
  void theTrialNamesEveryObjectBeforeAnyWriterIsStoppedAndASchemaCanBeLeftOut() throws Exception {
    host.startSource(
        "12",
        SHOP
            + """
            CREATE TABLE orders (n serial);
            CREATE EXTENSION pg_stat_statements; REVOKE ALL ON pg_stat_statements FROM PUBLIC;
            CREATE SCHEMA "Tuning"; CREATE TABLE "Tuning".notes (id serial PRIMARY KEY); INSERT INTO "Tuning".notes VALUES (1);
            CREATE VIEW "Tuning".slow AS SELECT total_time FROM pg_stat_statements;
            CREATE VIEW "Tuning".quick AS SELECT min_time FROM pg_stat_statements;
            """);
    host.startWriter("INSERT INTO orders DEFAULT VALUES RETURNING n");
    String file = dump();

    assertThat(host.refuses(URI)).contains("VIEW slow", "total_time", "VIEW quick");
    assertThat(host.refuses(file, "--check")).contains("\"Tuning\".slow", "\"Tuning\".quick");
    assertThat(host.sh("cat /run/writer.errors")).isEmpty();

    host.imports(
        file,
        "--as",
        "from_file",
        "--exclude-schema=Tuning",
        "--exclude-extension=pg_stat_statements");
    host.imports(URI, "--exclude-schema=Tuning", "--exclude-extension=pg_stat_statements");
    for (String database : List.of("shop", "from_file")) {
      assertThat(
              host.onCluster(
                  database,
                  "SELECT relname FROM pg_class WHERE oid >= 16384 AND relkind IN ('r', 'v')"))
          .isEqualTo("orders");
    }
  }

  @Test
  void aCheckNamesWhatTheApplicationWouldLose() throws Exception {
    host.startSource(
        "15",
        """
        ALTER SYSTEM SET max_connections = 300; ALTER SYSTEM SET work_mem = '9MB'; ALTER SYSTEM SET max_prepared_transactions = 50;
        ALTER SYSTEM SET shared_preload_libraries = pg_cron; ALTER SYSTEM SET temp_buffers = '8MB';
        CREATE ROLE clerk LOGIN; CREATE DATABASE shop OWNER clerk;
        ALTER ROLE postgres IN DATABASE shop SET lock_timeout = 0;
        \\connect shop
        CREATE TABLE users (email text); CREATE UNIQUE INDEX one_email ON users (email);
        UPDATE pg_index SET indisvalid = false WHERE indexrelid = 'one_email'::regclass;
        CREATE UNLOGGED SEQUENCE tickets; CREATE EXTENSION postgres_fdw;
        CREATE SERVER sister FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '192.168.137.50', dbname 'shop');
        CREATE USER MAPPING FOR postgres SERVER sister OPTIONS (password 'canary');
        CREATE FOREIGN TABLE remote (email text) SERVER sister OPTIONS (table_name 'users');
        CREATE MATERIALIZED VIEW mirrored AS TABLE remote;
        SET ROLE clerk; CREATE EXTENSION pg_trgm;
        """);
    host.sh(
        """
        echo 'host sameuser all 10.0.0.0/8 md5' >>/srv/old/data/pg_hba.conf
        echo "app.company = 'canary-7'" >>/srv/old/data/postgresql.conf
        runuser -u postgres -- /usr/lib/postgresql/15/bin/pg_ctl restart -s -D /srv/old/data -l /srv/old/log
        echo 'SELECT pg_sleep(600)' >/run/wait.sql
        setsid -f pgbench -h /srv/old -U clerk -n -c 110 -f /run/wait.sql shop >/dev/null 2>&1
        """);
    host.onSource(
        "postgres",
        "CREATE EXTENSION pg_cron; SELECT cron.schedule_in_database('close', '0 3 * * *', 'SELECT"
            + " canary', 'shop')");
    String clients = " FROM pg_stat_activity WHERE usename = 'clerk'";
    LabCluster.await(
        "the clients are connected",
        Duration.ofMinutes(1),
        () -> host.onSource("shop", "SELECT count(*)" + clients).equals("110"));

    assertThat(host.refuses(URI, "--check", "--exclude-schema=typo"))
        .contains(
            "110 clients",
            "\"max_connections\":\"300\"",
            "\"max_prepared_transactions\":\"50\"",
            "\"work_mem\":\"9MB\"",
            "host sameuser all",
            "close (0 3 * * *, shop)",
            "seems to log in as postgres",
            "not copied: lock_timeout",
            "at least: clerk",
            "sister (host=",
            "pg_trgm (clerk)",
            "public.tickets",
            "public.one_email",
            "public.mirrored",
            "has typo")
        .doesNotContain("canary", "temp_buffers", "listen_addresses");

    host.onSource(
        "shop",
        "SELECT pg_terminate_backend(pid)"
            + clients
            + "; REINDEX INDEX one_email; DROP MATERIALIZED VIEW mirrored");
    host.imports(URI);
    assertThat(host.onCluster("shop", "SHOW app.company")).isEqualTo("canary-7");
  }

  @Test
  void theEventTriggerOfAProviderGoesToPostgres() throws Exception {
    host.startSource(
        "15",
        """
        CREATE ROLE dba SUPERUSER; CREATE ROLE tenant LOGIN PASSWORD 'secret'; CREATE DATABASE shop OWNER tenant;
        \\connect shop
        SET ROLE dba; CREATE FUNCTION e() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN END';
        CREATE EVENT TRIGGER watch ON ddl_command_end EXECUTE FUNCTION e();
        """);

    assertThat(host.imports(dump(), "--as", "from_file")).contains("in the cluster: watch");
    assertThat(host.imports(URI.replace("postgres@", "tenant:secret@") + "/shop"))
        .contains("in the cluster: watch");

    assertThat(host.onCluster("shop", "SELECT evtowner::regrole FROM pg_event_trigger"))
        .isEqualTo("postgres");
  }

  @Test
  void fiveThousandTablesFitTheDefaultLockTable() throws Exception {
    host.startSource(
        "15",
        SHOP
            + "SELECT format('CREATE TABLE t%s (id int PRIMARY KEY, a int UNIQUE, b int UNIQUE)',"
            + " n) FROM generate_series(1, 5000) n \\gexec");
    host.sh(
        "sed -i 's/^max_wal_size = 128MB/& # Futago set 128MB/'"
            + " /mnt/pgsql-data/data/postgresql.conf");

    assertThat(host.imports(URI)).contains("Tables: 5000").doesNotContain("not been tried");

    assertThat(host.sh("cat /run/postgresql/log")).contains("parameter \"max_wal_size\" changed");
    assertThat(host.onCluster("shop", "SHOW max_wal_size")).isEqualTo("128MB");
  }
}
