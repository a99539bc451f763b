package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Content;
import futago.command.Run;
import futago.operation.upgrade.UpgradeProgram;
import futago.platform.Platforms;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A cluster with a real Pacemaker that runs PostgreSQL 15 and also has 18, and whose databases
/// sort with ICU.
abstract class UpgradeFixture {
  static final String DATA = "/mnt/pgsql-data/data";
  private static final String HASH = "SELECT md5(string_agg(name, ',' ORDER BY id)) FROM person";

  static TwoHosts hosts;
  static Futago futago;
  static UpgradeProgram program;
  private static String hash;

  @BeforeAll
  static void buildCluster() throws Exception {
    var json =
        (ObjectNode)
            JsonMapper.shared()
                .readTree(SpecWriter.write(ExampleSpec.template(PlatformName.DEBIAN_COROSYNC)));
    json.withObject("/postgresql").put("sortLanguage", "de");
    ClusterSpec spec = SpecReader.parse(json.toString());
    hosts = new TwoHosts();
    futago = new Futago(hosts, spec);
    program = new UpgradeProgram(spec, Platforms.planned(PlatformName.DEBIAN_COROSYNC, spec));
    futago.build();
    for (String host : hosts.on()) {
      hosts.host(host).sh(TwoHosts.script("second-version.sh"));
      hosts.host(host).sh("set -- 18\n" + TwoHosts.script("pause-upgrade.sh"));
    }
    futago.awaitHealthy();
    futago.sql("CREATE ROLE app LOGIN PASSWORD 'app'");
    futago.sql("CREATE DATABASE app OWNER app");
    futago.sql("ALTER SYSTEM SET work_mem = '5MB'");
    asClient(
        """
        CREATE EXTENSION pg_trgm;
        CREATE TABLE person (id serial PRIMARY KEY, name text UNIQUE, code text COLLATE "C" UNIQUE);
        INSERT INTO person (name) SELECT md5(n::text) FROM generate_series(1, 1000) n;
        CREATE UNLOGGED TABLE cache AS SELECT 1 AS id;
        CREATE MATERIALIZED VIEW people AS SELECT count(*) FROM person;
        CREATE FUNCTION shout(text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN upper($1); END';
        CREATE INDEX ON person (shout(name));
        CREATE TABLE harmless (relation regclass);
        SELECT lo_from_bytea(0, 'large');
        """);
    activeHost()
        .sh(
            "cd %s && install -d -o postgres conf.d && echo \"application_name = 'kept'\" >conf.d/own.conf && echo \"include_dir 'conf.d'\" >>postgresql.conf"
                .formatted(DATA));
    asClient(
        """
        CREATE TABLE notes AS SELECT U&'\\00D6sterreich' AS word;
        CREATE INDEX ON notes USING gin (to_tsvector('simple', word));
        CREATE TABLE events (n int) PARTITION BY LIST (n); CREATE TABLE first_events PARTITION OF events FOR VALUES IN (1);
        INSERT INTO events VALUES (1);
        CREATE TABLE unused (name text); CREATE INDEX untried ON unused (shout(name));
        """);
    futago.sql("CREATE ROLE manager CREATEROLE");
    hash = asClient(HASH);
  }

  @AfterAll
  static void stopHosts() throws Exception {
    hosts.close();
  }

  @BeforeEach
  void clusterIsHealthy() throws Exception {
    futago.awaitHealthy();
    activeHost().sh("crm_resource --wait --timeout=60s");
  }

  static void assertServes(String version) throws Exception {
    futago.awaitCondition("a client gets an answer", () -> tryAsClient("SELECT 1").status() == 0);
    assertThat(asClient("SHOW server_version")).startsWith(version + ".");
    assertThat(asClient(HASH)).isEqualTo(hash);
  }

  static KernelNode activeHost() throws Exception {
    return hosts.host(futago.active());
  }

  static String asClient(String statement) throws Exception {
    KernelNode.Result result = tryAsClient(statement);
    assertThat(result.status()).as(result.output()).isZero();
    assertThat(result.error()).as("warnings, such as that of a collation mismatch").isEmpty();
    return result.answer().strip();
  }

  static KernelNode.Result tryAsClient(String statement) throws Exception {
    String target =
        "host=%s user=app dbname=app password=app connect_timeout=5".formatted(futago.address());
    return hosts
        .network()
        .run(Run.asRoot("/usr/lib/postgresql/15/bin/psql", "-XAtq", target, "-c", statement));
  }

  static String asSuperuser(String database, String statements) throws Exception {
    KernelNode.Result result =
        activeHost()
            .run(
                Run.as("postgres", "psql", "-XAtq", "-v", "ON_ERROR_STOP=1", database)
                    .withInput(new Content.Text(statements)));
    assertThat(result.status()).as(result.output()).isZero();
    return result.answer().strip();
  }
}
