package futago.practice.lab;

import futago.command.Shell;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The backup server, the alert inbox and the old database server on a lab's third machine.
record LabServices(
    LabSettings settings, LabFiles files, SshAccess ssh, Consumer<Message> progress) {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /// Sets up both services on the running machine, and writes the spec that uses them.
  Path setUp() throws LabException, IOException, InterruptedException {
    progress.accept(Message.of("lab.services.installing"));
    runScript("services.sh", Lab.INBOX, settings.suite().codename());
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
    progress.accept(Message.of("lab.services.old-server"));
    runScript("old-server.sh", settings.network().cidr(), Lab.OLD_SERVER_PASSWORD);
    return settings.network().oldServer();
  }

  private void runScript(String name, String... arguments)
      throws LabException, InterruptedException {
    var words = new ArrayList<>(List.of("sh", "-c", Resources.read(name), name));
    words.addAll(List.of(arguments));
    LabNode machine = LabNode.witness(settings);
    LocalCommand.Result result =
        LocalCommand.run(TIMEOUT, ssh.command(machine, List.of(Shell.quote(words))));
    String output = LocalCommand.tail(result.output());
    if (result.status() == LocalCommand.TIMED_OUT) {
      throw new LabException(
          Message.of("lab.services.timed-out", TIMEOUT.toMinutes(), output),
          Message.of("lab.services.timed-out.cure", files.console(machine).toString()));
    }
    if (!result.succeeded()) {
      throw new LabException(
          Message.of("lab.commandFailed", name, result.status(), output),
          Message.of("lab.commandFailed.cure"));
    }
  }
}
