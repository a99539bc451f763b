package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.command.Content;
import futago.command.Run;
import futago.command.Shell;
import futago.operation.ScriptedHosts;
import futago.remote.CommandResult;
import futago.remote.FreeLock;
import futago.remote.OutputListener;
import futago.remote.PassingNode;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ScriptedNode;
import futago.spec.SpecWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A host in namespaces, with the cluster's PostgreSQL and with old servers. It plays both nodes:
/// all commands of an import run for real, and only the status of DRBD and Pacemaker is replayed.
final class ImportHost implements AutoCloseable {
  static final String SOURCE_ADDRESS = "192.168.137.50";
  static final String URI = "postgresql://postgres@" + SOURCE_ADDRESS;

  private static final String VIRTUAL_IP = "192.168.137.201";
  private static final String SOURCE_HOME = "/srv/old";
  private static final String PSQL = "/usr/lib/postgresql/15/bin/psql -XAtq -v ON_ERROR_STOP=1";
  private static final Set<String> REAL_PROBES =
      Set.of("missing-locales", "missing-extensions", "unavailable");
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  final TestCli cli;

  private final Path home;
  private final KernelNode node;

  /// Sees each real command before it runs.
  private volatile Interceptor interceptor = _ -> {};

  interface Interceptor {
    void before(Run command) throws Exception;
  }

  /// @param diskSize the size of the data disk, such as `600m`, or `unlimited` for a real disk
  ImportHost(Path home, String diskSize) throws IOException {
    this.home = home;
    String script = LabMachines.RESOURCES.resolve("import-host.sh").toAbsolutePath().toString();
    this.node =
        KernelNode.named(
            "alice", "exec bash " + Shell.quote(script) + " \"$@\"", diskSize, home.toString());
    this.cli = new TestCli(home);
    ScriptedHosts replayed = ScriptedHosts.in("healthy");
    cli.connector = (host, _, _) -> new Connection(replayed.connect(host));
    var spec = (ObjectNode) JsonMapper.shared().readTree(SpecWriter.write(replayed.spec()));
    spec.withObject("/postgresql")
        .put("version", "15")
        .put("database", "app")
        .put("superuser", "local");
    Files.writeString(home.resolve("cluster.json"), spec.toString());
  }

  ImportHost(Path home) throws IOException {
    this(home, "2g");
  }

  /// Starts the old server, and runs a script on it. The start script is passed as text, because
  /// this host cannot see a checkout in `/srv` or `/mnt`.
  void startSource(String version, String script) throws Exception {
    String japanese = script.contains("ja_JP") || script.contains("Japanese") ? "yes" : "";
    sh(
        "JAPANESE=%s unshare --mount bash -c %s old-server %s %s %s 5432"
            .formatted(
                japanese,
                Shell.quote(Files.readString(OldPostgresql.SCRIPT)),
                OldPostgresql.programs(version),
                SOURCE_HOME,
                SOURCE_ADDRESS));
    onSource("postgres", script);
  }

  /// Runs statements on the old server as `postgres`.
  String onSource(String database, String statements) throws Exception {
    return succeed(tryOnSource(database, "postgres", statements));
  }

  KernelNode.Result tryOnSource(String database, String role, String statements) throws Exception {
    return psql(
        "PGHOST=%s PGUSER=%s".formatted(SOURCE_HOME, Shell.quote(role)), database, statements);
  }

  /// Runs statements on the cluster as `postgres`.
  String onCluster(String database, String statements) throws Exception {
    return succeed(psql("runuser -u postgres -- env", database, statements));
  }

  /// Runs statements through the virtual IP.
  KernelNode.Result asClient(String database, String role, String password, String statements)
      throws Exception {
    return psql(
        "PGHOST=%s PGUSER=%s PGPASSWORD=%s"
            .formatted(VIRTUAL_IP, Shell.quote(role), Shell.quote(password)),
        database,
        statements);
  }

  /// The script goes through standard input, because Java passes non-ASCII arguments only in some
  /// locales.
  private KernelNode.Result psql(String prefix, String database, String statements)
      throws Exception {
    return run(
        "printf %%s %s | %s PGCLIENTENCODING=UTF8 PGDATABASE=%s %s -v dir=%s/tablespace"
            .formatted(Shell.quote(statements), prefix, Shell.quote(database), PSQL, SOURCE_HOME));
  }

  /// Runs a script as root, which must succeed.
  String sh(String script) throws Exception {
    return succeed(run(script));
  }

  private KernelNode.Result run(String script) throws Exception {
    return node.run(
        Run.script("cd / && eval \"$(cat)\"").withInput(new Content.Text(script)).within(TIMEOUT));
  }

  private static String succeed(KernelNode.Result result) {
    assertThat(result.status()).as(result.output()).isZero();
    return result.answer().strip();
  }

  /// Starts a superuser's client on the old server's database `shop`, which reconnects for each
  /// write.
  ///
  /// @param statements they must print the number of the row
  void startWriter(String statements) throws Exception {
    String loop =
        "while :; do n=$(%s -h %s -U postgres -d shop -c %s) && echo $n; done"
            .formatted(PSQL, SOURCE_ADDRESS, Shell.quote(statements));
    sh(
        "setsid sh -c %s >/run/writer.rows 2>/run/writer.errors </dev/null &"
            .formatted(Shell.quote(loop)));
    LabCluster.await("the client writes", Duration.ofMinutes(1), () -> !acknowledged().isEmpty());
  }

  /// Returns the rows that the old server has acknowledged to that client.
  List<String> acknowledged() throws Exception {
    return sh("cat /run/writer.rows").lines().toList();
  }

  /// Describes the cluster's databases and roles, to show that nothing has changed.
  String fingerprint() throws Exception {
    return onCluster(
        "postgres",
        "SELECT oid, datname, datconnlimit FROM pg_database ORDER BY 1; SELECT * FROM pg_authid"
            + " ORDER BY 1");
  }

  /// Stops the cluster's server without a shutdown, and starts it again.
  void crash() throws Exception {
    sh(
        "runuser -u postgres -- /usr/lib/postgresql/15/bin/pg_ctl restart -s -m immediate -D"
            + " /mnt/pgsql-data/data -l /run/postgresql/log");
  }

  void intercept(Interceptor other) {
    interceptor = other;
  }

  /// Runs `futago import`, and confirms whatever it asks.
  TestCli.Result importFrom(String source, String... options) {
    return futago(
        "import",
        Stream.concat(Stream.of("--from", source, "--confirm", "pgha"), Stream.of(options))
            .toArray(String[]::new));
  }

  TestCli.Result futago(String command, String... options) {
    return cli.run(LabCluster.words(command, home.resolve("cluster.json"), options));
  }

  /// Runs an import that must succeed, and returns its output.
  String imports(String source, String... options) {
    TestCli.Result result = importFrom(source, options);
    assertThat(result.status()).as(result.out() + result.err()).isZero();
    return result.out() + result.err();
  }

  /// Runs an import that must not succeed, and must leave the cluster unchanged. Returns its
  /// output.
  String refuses(String source, String... options) throws Exception {
    String before = fingerprint();
    TestCli.Result result = importFrom(source, options);
    assertThat(result.status()).as(result.out() + result.err()).isIn(1, 3);
    assertThat(fingerprint()).isEqualTo(before);
    return result.out() + result.err();
  }

  @Override
  public void close() throws IOException {
    node.close();
  }

  private final class Connection extends PassingNode {
    Connection(RemoteNode replayed) {
      super(replayed);
    }

    @Override
    public CommandResult run(Run run, OutputListener output)
        throws RemoteException, InterruptedException {
      List<String> probes = ScriptedNode.questions(run);
      if (FreeLock.answer(run).isPresent()
          || (!probes.isEmpty() && Collections.disjoint(probes, REAL_PROBES))) {
        return node.run(run, output);
      }
      try {
        interceptor.before(run);
        // Both nodes are this one host.
        synchronized (ImportHost.this) {
          KernelNode.Result result = ImportHost.this.node.run(run);
          result.answer().lines().forEach(line -> output.line(OutputListener.Stream.OUT, line));
          return new CommandResult(result.status(), result.answer(), result.error());
        }
      } catch (RemoteException | InterruptedException e) {
        throw e;
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
