package futago.operation.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cluster.catalog.ActiveServer;
import futago.cluster.client.ClientDriver;
import futago.cluster.client.ConnectionTarget;
import futago.cluster.reading.CapturedCluster;
import futago.command.Content;
import futago.command.Run;
import futago.endtoend.RealDrivers;
import futago.endtoend.Utf8Command;
import futago.remote.CommandResult;
import futago.remote.FreeLock;
import futago.remote.OutputListener;
import futago.remote.PassingNode;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import futago.stage.postgresql.DatabaseNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A healthy cluster whose status is captured, and whose active node has a real PostgreSQL. It has
/// the database `app`, which is open to all logins. Needs root.
public final class NativeCluster implements AutoCloseable {
  public static final String PASSWORD = "it's \"秘密\" :x \\q canary";

  private final DatabaseNode node;
  private final Map<String, RemoteNode> captured = new CapturedCluster("healthy").nodes();
  private final ClusterSpec spec;
  private final Path file;
  private final TestCli cli;

  public NativeCluster(Path home, String version) throws Exception {
    node = new DatabaseNode(version);
    node.sql("CREATE DATABASE app OWNER app");
    var json = (ObjectNode) JsonMapper.shared().readTree(SpecWriter.write(CapturedCluster.spec()));
    json.withObject("/postgresql")
        .put("version", version)
        .put("database", "app")
        .put("owner", "app");
    json.withObject("/postgresql").put("tls", "required");
    file = Files.writeString(home.resolve("cluster.json"), json.toString());
    spec = SpecReader.read(file);
    String address = spec.virtualIp().address();
    run(Run.asRoot("ip", "address", "add", address + "/24", "dev", "lo"), OutputListener.NONE);
    node.asOwner(
        """
        openssl req -new -x509 -key server.key -subj /CN=pgha -addext subjectAltName=IP:%1$s,DNS:%1$s -out server.crt &&
          echo 'hostssl all all %1$s/24 scram-sha-256' >>pg_hba.conf &&
          printf '%%s\\n' "log_destination = stderr" "log_statement = all" "pg_stat_statements.track_utility = on" \\
            "max_prepared_transactions = 1" "fsync = off" >>postgresql.conf
        """
            .formatted(address));
    assertThat(node.restarts()).isTrue();
    cli = new TestCli(home);
    cli.environment.put("FUTAGO_LOGIN_PASSWORD", PASSWORD);
    cli.environment.put("XDG_STATE_HOME", home.resolve("state").toString());
    cli.connector = (host, _, _) -> nodes().get(host.name());
  }

  public ClusterSpec spec() {
    return spec;
  }

  public DatabaseNode node() {
    return node;
  }

  TestCli cli() {
    return cli;
  }

  public Map<String, RemoteNode> nodes() {
    return Map.of("alice", connection("alice"), "bob", connection("bob"));
  }

  private RemoteNode connection(String name) {
    return FreeLock.on(
        new PassingNode(captured.get(name)) {
          @Override
          public CommandResult run(Run run, OutputListener output)
              throws RemoteException, InterruptedException {
            String script = String.join(" ", run.argv());
            if (Stream.of("postmaster.opts", "busyTicks", "--block-size=1")
                .noneMatch(script::contains)) {
              return this.node.run(run, output);
            }
            return name.equals("alice")
                ? NativeCluster.this.run(run, output)
                : new CommandResult(2, "", "PostgreSQL is not running");
          }
        });
  }

  private CommandResult run(Run run, OutputListener output) throws InterruptedException {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Process process = new ProcessBuilder("sh", "-c", Utf8Command.of(node.argv(run))).start();
      var text = new ByteArrayOutputStream();
      Future<?> copied =
          threads.submit(() -> {
            try (var out = process.getInputStream()) {
              return out.transferTo(output.rawOutput().orElse(text));
            }
          });
      Future<byte[]> error = threads.submit(process.getErrorStream()::readAllBytes);
      // A program that fails does not read all of its input.
      var _ =
          threads.submit(() -> {
            try (var input = process.getOutputStream()) {
              input.write(run.input().bytes());
              return true;
            }
          });
      copied.get();
      var result =
          new CommandResult(
              process.waitFor(), text.toString(UTF_8), new String(error.get(), UTF_8));
      result.output().lines().forEach(line -> output.line(OutputListener.Stream.OUT, line));
      result.error().lines().forEach(line -> output.line(OutputListener.Stream.ERR, line));
      return result;
    } catch (IOException | ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Runs a command, with `cluster.json` after its name.
  TestCli.Result futago(String command, String... arguments) {
    var words = new ArrayList<>(List.of(command.split(" ")));
    words.add(file.toString());
    words.addAll(List.of(arguments));
    return cli.run(words.toArray(String[]::new));
  }

  /// Runs a command that must succeed, and returns its output.
  public String succeeds(String command, String... arguments) {
    TestCli.Result result = futago(command, arguments);
    assertThat(result.status()).as(result.out() + result.err()).isZero();
    return result.out();
  }

  /// Runs a command that must end with this status, and returns all that it has printed.
  String fails(int status, String command, String... arguments) {
    TestCli.Result result = futago(command, arguments);
    assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
    return result.out() + result.err();
  }

  /// Runs a script as the superuser, which must succeed.
  public String sql(String database, String script) throws InterruptedException {
    CommandResult result =
        run(
            Run.as(
                    "postgres",
                    "env",
                    "--chdir=/",
                    "psql",
                    "-XAtq",
                    "-v",
                    "ON_ERROR_STOP=1",
                    ActiveServer.uri(database) + "?client_encoding=UTF8")
                .withInput(new Content.Text(script)),
            OutputListener.NONE);
    assertThat(result.status()).as(result.error()).isZero();
    return result.output().strip();
  }

  public RealDrivers drivers() {
    return new RealDrivers(command -> node.argv(Run.asRoot(command)));
  }

  /// Logs in over the network, and returns the output and the errors of a script.
  public String as(String login, String database, String script) throws Exception {
    return drivers()
        .query(ClientDriver.LIBPQ, connection(login, database), passwordOf(login), script);
  }

  /// Opens a session that runs a script, and then stays connected.
  public Process open(String login, String database, String script) throws IOException {
    return drivers()
        .start(ClientDriver.LIBPQ, connection(login, database), passwordOf(login), script);
  }

  private String connection(String login, String database) {
    return ClientDriver.LIBPQ.connection(
        new ConnectionTarget(
            spec.virtualIp().address(), 5432, database, Optional.of(login), Optional.empty()));
  }

  private static String passwordOf(String login) {
    return login.equals("app") ? "secret" : PASSWORD;
  }

  /// Waits for a session that meets a condition, and returns its process ID.
  public String awaitSession(String condition) throws InterruptedException {
    Instant deadline = Instant.now().plusSeconds(30);
    while (true) {
      String pid =
          sql(
              "postgres",
              "SELECT pid FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND " + condition);
      if (!pid.isEmpty()) {
        return pid;
      }
      assertThat(Instant.now()).as(condition).isBefore(deadline);
      Thread.sleep(50);
    }
  }

  @Override
  public void close() throws IOException {
    node.close();
  }
}
