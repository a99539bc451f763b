package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.Lab;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A lab machine as its hypervisor sees it.
record VirtualMachine(Lab lab, String name) {
  static final String DATA_MOUNT = "/mnt/pgsql-data";

  /// What the hypervisor does meanwhile.
  interface Work {
    void run() throws Exception;
  }

  Path dataDisk() {
    return file(name + "-data.raw");
  }

  Path systemDisk() {
    Path userModeLinux = file(name + ".cow");
    return Files.exists(userModeLinux) ? userModeLinux : file(name + ".qcow2");
  }

  private Path file(String fileName) {
    return lab.files().directory().resolve(fileName);
  }

  /// Freezes a file system as a guest agent does. One session does both, because a login needs a
  /// writable root file system.
  void whileFrozen(String mount, Work work) throws Exception {
    String command =
        "fsfreeze -f %1$s && { echo frozen; read -r _; fsfreeze -u %1$s; }".formatted(mount);
    Process session =
        new ProcessBuilder(lab.sshCommand(name, List.of(command)))
            .redirectErrorStream(true)
            .start();
    try (var _ = session.getOutputStream()) {
      assertThat(session.inputReader().readLine()).isEqualTo("frozen");
      work.run();
    }
    assertThat(session.waitFor()).as("the thaw of " + mount).isZero();
  }

  void whilePaused(Work work) throws Exception {
    pause();
    try {
      work.run();
    } finally {
      resume();
    }
  }

  void pause() throws Exception {
    // User Mode Linux has no PID file for a moment while it reboots.
    LabCluster.await(name + " runs", Duration.ofMinutes(1), () -> lab.isOn(name));
    send("stop");
  }

  void resume() throws Exception {
    send("cont");
  }

  /// Pauses or resumes the machine, using QMP for QEMU and a signal for User Mode Linux.
  private void send(String command) throws Exception {
    Path userModeLinux = file(name).resolve("pid");
    if (Files.exists(userModeLinux)) {
      String signal = command.equals("stop") ? "-STOP" : "-CONT";
      String pid = Files.readString(userModeLinux).strip();
      assertThat(new ProcessBuilder("kill", signal, pid).start().waitFor()).isZero();
      return;
    }
    try (SocketChannel channel =
        SocketChannel.open(UnixDomainSocketAddress.of(file(name + ".qmp")))) {
      for (String each : List.of("qmp_capabilities", command)) {
        String line = "{\"execute\": \"" + each + "\"}\n";
        channel.write(ByteBuffer.wrap(line.getBytes(StandardCharsets.UTF_8)));
      }
      var buffer = ByteBuffer.allocate(4096);
      String replies = "";
      while (replies.split("\"return\"", -1).length < 3) {
        assertThat(channel.read(buffer)).as(replies).isPositive();
        replies = new String(buffer.array(), 0, buffer.position(), StandardCharsets.UTF_8);
      }
    }
  }
}
