package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

/// A database with a language locale in a [RecommendedCluster]. A system upgrade must rebuild its
/// text index, but not its other one. That index is partial, because `amcheck` would prove a plain
/// one to be in order, and the node would keep it.
record LocaleDatabase(RecommendedCluster cluster) {
  private static final String NAME = "names";
  private static final String FILES =
      "SELECT pg_relation_filenode('person_name_key'), pg_relation_filenode('person_pkey')";

  /// The files of the two indexes. A rebuilt index has another file.
  record IndexFiles(String text, String number) {}

  /// Creates the database unless it exists. Its time zone is one that Debian 13 packages
  /// separately.
  void create() throws Exception {
    String exists = "SELECT count(*) FROM pg_database WHERE datname = '%s'".formatted(NAME);
    if (cluster.client().query("app", exists).equals("1")) {
      return;
    }
    LabMachines.inParallel(cluster.nodes(), this::generateLocale);
    cluster.asSuperuser(
        "CREATE DATABASE %s OWNER app TEMPLATE template0 LOCALE 'de_DE.UTF-8' LOCALE_PROVIDER libc"
            .formatted(NAME));
    query(
        """
        ALTER DATABASE %s SET timezone = 'Japan';
        CREATE TABLE person (id integer PRIMARY KEY, name text);
        CREATE UNIQUE INDEX person_name_key ON person (name) WHERE name IS NOT NULL;
        INSERT INTO person SELECT n, translate(md5(n::text), '012ab', 'Ää -Z') FROM generate_series(1, 5000) n;
        """
            .formatted(NAME));
  }

  void generateLocale(String node) throws Exception {
    cluster
        .machines()
        .run(
            node,
            "echo 'de_DE.UTF-8 UTF-8' >>/etc/locale.gen && localedef --no-archive -i de_DE -f UTF-8"
                + " de_DE.UTF-8 && sync");
  }

  IndexFiles indexFiles() throws Exception {
    String[] files = query(FILES).split("\\|", -1);
    return new IndexFiles(files[0], files[1]);
  }

  /// Asserts that every row is found through the index. The answer would also contain PostgreSQL's
  /// warning about a collation mismatch.
  void assertSound() throws Exception {
    assertThat(
            query(
                """
                SET enable_hashjoin = off; SET enable_mergejoin = off;
                SELECT count(*), bool_and(indisvalid) FROM person one JOIN person other USING (name), pg_index
                WHERE indexrelid = 'person_name_key'::regclass
                """))
        .isEqualTo("5000|t");
  }

  private String query(String statements) throws Exception {
    return cluster.client().query(NAME, statements);
  }
}
