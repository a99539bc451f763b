package futago.simulator.shell;

import futago.simulator.machine.Listeners;
import futago.simulator.machine.Machine;
import futago.simulator.machine.Network;
import futago.simulator.machine.OpenFile;
import futago.simulator.machine.PacketFilter;
import java.io.ByteArrayInputStream;
import java.nio.file.FileSystemException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/// Bash's `/dev/tcp/HOST/PORT`. Models whether the connection succeeds, and the first reply of
/// corosync-qnetd. What is written goes nowhere.
final class Connecting {
  static final String PLACE = "/dev/tcp/";

  private static final int QNETD_PORT = 5403;

  /// PREINIT_REPLY: TLS is optional, and needs a client certificate.
  private static final String QNETD_REPLY = "00010000000a00020001010003000101";

  private final Machine machine;

  Connecting(Machine machine) {
    this.machine = machine;
  }

  /// Attempts the connection.
  ///
  /// @throws FileSystemException if it is refused
  OpenFile to(String path) throws FileSystemException, InterruptedException {
    String[] words = path.substring(PLACE.length()).split("/", -1);
    int port = Integer.parseInt(words[1]);
    Network network = machine.part(Network.class);
    Optional<Machine> other = network.whoHas(words[0], machine);
    if (other.isEmpty() || network.blocks(port)) {
      // With no response, TCP keeps retrying for longer than any caller waits.
      new CountDownLatch(1).await();
    }
    if (!PacketFilter.lets(other.orElseThrow(), "tcp", port, machine, words[0])) {
      throw new FileSystemException(path, null, "No route to host");
    }
    if (!other.orElseThrow().part(Listeners.class).listens("tcp", port)) {
      throw new FileSystemException(path, null, "Connection refused");
    }
    var reply =
        new ByteArrayInputStream(HexFormat.of().parseHex(port == QNETD_PORT ? QNETD_REPLY : ""));
    return new OpenFile() {
      @Override
      public int read(byte[] bytes, int offset, int length) {
        return reply.read(bytes, offset, length);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) {}
    };
  }
}
