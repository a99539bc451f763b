package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Pauses the active virtual machine, as a snapshot or VM backup does. The peer considers it dead.
/// When it resumes, it is unaware of that and might still send pending acknowledgments.
class PausedNodeLabTest extends DoubleFailure {
  /// The pauses end just before the failover and long after it.
  @ParameterizedTest
  @ValueSource(ints = {12, 60})
  void theActiveNodeIsPaused(int seconds) throws Exception {
    String active = inspector.active();
    try (ClientRun client = startWriting(20)) {
      virtualMachine(active, "stop");
      try {
        TimeUnit.SECONDS.sleep(seconds);
      } finally {
        virtualMachine(active, "cont");
      }
      awaitRecovery("the active node slept for " + seconds + " s", client, Instant.now());
    }
  }

  /// Pauses or resumes a machine, using QMP for QEMU and a signal for User Mode Linux.
  private static void virtualMachine(String node, String command) throws Exception {
    Path userModeLinux = cluster.lab().files().directory().resolve(node).resolve("pid");
    if (Files.exists(userModeLinux)) {
      String signal = command.equals("stop") ? "-STOP" : "-CONT";
      String pid = Files.readString(userModeLinux).strip();
      assertThat(new ProcessBuilder("kill", signal, pid).start().waitFor()).isZero();
      return;
    }
    var address =
        UnixDomainSocketAddress.of(cluster.lab().files().directory().resolve(node + ".qmp"));
    try (SocketChannel channel = SocketChannel.open(address)) {
      for (String each : new String[] {"qmp_capabilities", command}) {
        String line = "{\"execute\": \"" + each + "\"}\n";
        channel.write(ByteBuffer.wrap(line.getBytes(StandardCharsets.UTF_8)));
      }
      var said = ByteBuffer.allocate(4096);
      String all = "";
      while (all.split("\"return\"", -1).length < 3) {
        assertThat(channel.read(said)).as(all).isPositive();
        all = new String(said.array(), 0, said.position(), StandardCharsets.UTF_8);
      }
    }
  }
}
