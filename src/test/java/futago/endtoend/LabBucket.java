package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// An S3 server on the lab's gateway, which outlasts the lab's machines.
final class LabBucket implements AutoCloseable {
  static final String LOCATION = "s3://futago@192.168.137.1:8333/backups/office";
  static final String SECRET = "se/cret+canary";

  private final Path directory;
  private final Process server;

  LabBucket(Lab lab, Path directory) throws Exception {
    this.directory = directory;
    Path script = LabMachines.RESOURCES.resolve("s3-server.sh").toAbsolutePath();
    server =
        new ProcessBuilder(
                lab.insideCommand(List.of("bash", script.toString(), "192.168.137.1", SECRET)))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start();
    LabCluster.await(
        "the S3 server is ready",
        Duration.ofMinutes(3),
        () -> !server.isAlive() || Files.exists(directory.resolve("ready")));
    assertThat(server.isAlive()).as(Files.readString(directory.resolve("log"))).isTrue();
  }

  /// A public service has a certificate that every machine trusts.
  void trustOn(LabMachines machines, String machine) throws Exception {
    machines.run(
        machine,
        "mkdir -p /etc/ssl/certs && cat >/etc/ssl/certs/lab-bucket.pem",
        directory.resolve("certificate"));
  }

  @Override
  public void close() {
    server.descendants().forEach(ProcessHandle::destroyForcibly);
    server.destroyForcibly();
  }
}
