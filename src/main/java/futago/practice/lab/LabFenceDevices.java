package futago.practice.lab;

import futago.command.Shell;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The nodes' fence devices: one `ipmi_sim` per node, which real fence agents can control. If the
/// host lacks that program, the lab has no fence devices.
///
/// @param files the lab's files
/// @param settings the lab's settings
/// @param namespace the lab's network, in which the devices listen
/// @param progress receives a notice if `ipmi_sim` is not installed
record LabFenceDevices(
    LabFiles files, LabSettings settings, LabNamespace namespace, Consumer<Message> progress) {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(10);
  private static final String CONTROL = "power-switch.sh";

  /// Starts the devices that are not running.
  void startAll() throws LabException, IOException, InterruptedException {
    if (!LocalCommand.run(START_TIMEOUT, List.of("sh", "-c", "command -v ipmi_sim")).succeeded()) {
      progress.accept(Message.of("lab.switches.none"));
      return;
    }
    Path control = files.directory().resolve(CONTROL);
    Resources.write(
        control,
        Resources.fill(
            Resources.read(CONTROL),
            Map.of(
                "directory", Shell.quote(files.directory().toString()),
                "computer", namespace.hostNamespace().toString())),
        "rwx------");
    for (LabNode node : LabNode.of(settings)) {
      if (!isRunning(node)) {
        start(node, control);
      }
    }
  }

  private void start(LabNode node, Path control)
      throws LabException, IOException, InterruptedException {
    Resources.write(
        files.fenceDevice(node, "conf"),
        Resources.fill(
            Resources.read("ipmi.conf"),
            Map.of(
                "name", node.name(),
                "switch", settings.network().fenceDevice(node.index()),
                "control", control.toString())),
        "rw-------");
    Resources.write(files.fenceDevice(node, "emu"), Resources.read("ipmi.emu"), "rw-------");
    // The shell's PID is also that of ipmi_sim, because the shell uses exec.
    String script =
        "cd \"$0\" && mkdir -p $1.switch && echo $$ >$1.switch.pid &&"
            + " exec ip netns exec $2 ipmi_sim -c $1.switch.conf -f $1.switch.emu -s $1.switch -n"
            + " >$1.switch.log 2>&1";
    LocalCommand.require(
        START_TIMEOUT,
        List.of(
            "setsid",
            "--fork",
            "sh",
            "-c",
            script,
            files.directory().toString(),
            node.name(),
            namespace.name()));
  }

  /// Stops all devices.
  void stopAll() throws LabException, InterruptedException {
    for (LabNode node : LabNode.of(settings)) {
      stop(node);
    }
  }

  void stop(LabNode node) throws LabException, InterruptedException {
    if (isRunning(node)) {
      QemuProcesses.kill(pid(node));
    }
  }

  /// Starts a machine's device if it has one that was stopped.
  void restart(LabNode node) throws LabException, IOException, InterruptedException {
    if (Files.exists(files.fenceDevice(node, "pid")) && !isRunning(node)) {
      start(node, files.directory().resolve(CONTROL));
    }
  }

  private boolean isRunning(LabNode node) {
    // Check the command line, because the PID might have been reused.
    try {
      return Files.exists(files.fenceDevice(node, "pid"))
          && Files.readString(Path.of("/proc", String.valueOf(pid(node)), "cmdline"))
              .contains(files.fenceDevice(node, "conf").getFileName().toString());
    } catch (IOException e) {
      return false;
    }
  }

  private long pid(LabNode node) {
    try {
      return Long.parseLong(Files.readString(files.fenceDevice(node, "pid")).strip());
    } catch (IOException | NumberFormatException e) {
      return 0;
    }
  }
}
