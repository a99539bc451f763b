package futago.practice.lab;

import futago.command.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The backup server, the alert inbox and the old database server on a lab's third machine.
record LabServices(LabSettings settings, LabFiles files, SshAccess ssh) {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /// Sets up both services on the running machine, and writes the spec that uses them.
  Path setUp() throws LabException, IOException, InterruptedException {
    String script =
        Shell.quote(
            List.of(
                "sh",
                "-c",
                Resources.read("services.sh"),
                "services",
                Lab.INBOX,
                settings.suite().codename()));
    LocalCommand.require(TIMEOUT, ssh.command(LabNode.witness(settings), List.of(script)));
    var specs = new ClusterJson(settings, files, SshPorts.of(files));
    Resources.write(files.servicesJson(), specs.withServices(), "rw-r--r--");
    // The user might have edited it.
    if (!Files.exists(files.recommendedJson())) {
      Resources.write(files.recommendedJson(), specs.recommended(), "rw-r--r--");
    }
    return files.servicesJson();
  }

  /// Sets up the old database server on the running machine, and returns its URI.
  String setUpOldServer() throws LabException, IOException, InterruptedException {
    String script =
        Shell.quote(
            List.of(
                "sh",
                "-c",
                Resources.read("old-server.sh"),
                "old-server",
                settings.network().cidr(),
                Lab.OLD_SERVER_PASSWORD));
    LocalCommand.require(TIMEOUT, ssh.command(LabNode.witness(settings), List.of(script)));
    return settings.network().oldServer();
  }
}
