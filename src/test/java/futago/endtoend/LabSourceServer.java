package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/// An older PostgreSQL on this machine, in the lab's network, with the role `app` and its MD5
/// password.
final class LabSourceServer implements AutoCloseable {
  private static final String VERSION = "14";

  private final LabCluster cluster;
  private final Path home;

  LabSourceServer(LabCluster cluster) throws Exception {
    this.cluster = cluster;
    this.home = Files.createTempDirectory("futago-source");
    succeed(
        "env",
        "SERVER_USER=nobody",
        "bash",
        OldPostgresql.SCRIPT.toString(),
        OldPostgresql.programs(VERSION),
        home.toString(),
        address() + ",127.0.0.1",
        "5432");
    query(
        "postgres",
        "SET password_encryption = md5; CREATE ROLE app LOGIN PASSWORD '%s'"
            .formatted(LabCluster.PASSWORD.replace("'", "''")));
    query("postgres", "CREATE DATABASE app OWNER app");
  }

  String address() {
    return cluster.lab().settings().network().host();
  }

  String uri() {
    return "postgresql://postgres@" + address();
  }

  ApplicationClient client() {
    return new ApplicationClient(cluster.lab()::insideCommand, address());
  }

  /// Starts an application that writes to this server.
  ClientRun startWriter() throws Exception {
    ClientRun writer =
        ClientRun.start(
            cluster.lab()::insideCommand, home, address(), LabCluster.PASSWORD, "app", 50, 3);
    LabCluster.await(
        "the application writes to the source",
        Duration.ofMinutes(1),
        () -> !writer.acknowledged().isEmpty());
    return writer;
  }

  /// Runs a file in the database `app`, as the superuser.
  void load(Path file) throws Exception {
    psql("app", "-f", file.toAbsolutePath().toString());
  }

  /// Runs a statement as the superuser.
  String query(String database, String statement) throws Exception {
    return psql(database, "-c", statement);
  }

  private String psql(String database, String option, String value) throws Exception {
    return succeed(
        "psql",
        "-XAtq",
        "-v",
        "ON_ERROR_STOP=1",
        "-h",
        home.toString(),
        "-U",
        "postgres",
        "-d",
        database,
        option,
        value);
  }

  private String succeed(String... command) throws Exception {
    LabCluster.Result result = cluster.inside(command);
    assertThat(result.status()).as(result.output()).isZero();
    return result.output().strip();
  }

  @Override
  public void close() throws IOException {
    long pid = Long.parseLong(Files.readAllLines(home.resolve("data/postmaster.pid")).getFirst());
    ProcessHandle.of(pid)
        .ifPresent(server -> {
          server.descendants().forEach(ProcessHandle::destroyForcibly);
          server.destroyForcibly();
          server.onExit().join();
        });
    try (Stream<Path> files = Files.walk(home)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }
}
