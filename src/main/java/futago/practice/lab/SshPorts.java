package futago.practice.lab;

import futago.text.Message;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.zip.CRC32;

/// The SSH endpoints of the nodes. A rootless lab uses ports on 127.0.0.1, both inside and outside
/// its namespaces: slirp4netns forwards them to QEMU, which forwards them to the nodes.
///
/// @param files the lab's files
/// @param control the slirp4netns API socket, which does not exist in a lab run by root
record SshPorts(LabFiles files, Path control) {
  /// Exists only inside a rootless lab.
  private static final Path CONTROL = Path.of("/run/futago-lab");

  private static final String LOOPBACK = "127.0.0.1";

  /// Both nodes and the witness.
  private static final int MACHINES = 3;

  static SshPorts of(LabFiles files) {
    return new SshPorts(files, CONTROL);
  }

  /// Whether this is a rootless lab.
  boolean isRootless() {
    return Files.exists(control, LinkOption.NOFOLLOW_LINKS);
  }

  String host(LabNode node) {
    return isRootless() ? LOOPBACK : node.address();
  }

  int port(LabNode node) throws LabException {
    return isRootless() ? port(node.index()) : 22;
  }

  /// Returns the SSH port forwarding option for QEMU's user-mode network; empty unless the lab is
  /// rootless.
  String forwarding(LabNode node) throws LabException {
    return isRootless() ? ",hostfwd=tcp::" + port(node) + "-:22" : "";
  }

  /// Asks slirp4netns to forward the SSH ports from the host.
  void open() throws LabException {
    for (int index = 0; index < MACHINES; index++) {
      int port = port(index);
      String answer =
          send(
              """
              {"execute": "add_hostfwd", "arguments":
                {"proto": "tcp", "host_addr": "%s", "host_port": %d, "guest_port": %d}}
              """
                  .formatted(LOOPBACK, port, port));
      if (!answer.contains("\"return\"")) {
        throw new LabException(
            Message.of("lab.port.closed", port, answer.strip()),
            Message.of("lab.port.closed.cure"));
      }
    }
  }

  private String send(String request) {
    try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      channel.connect(UnixDomainSocketAddress.of(control));
      channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.UTF_8)));
      channel.shutdownOutput();
      return new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /// Derives the port from the lab's key, so that another lab does not reuse a port for which a
  /// different host key is already known.
  private int port(int index) throws LabException {
    try {
      var checksum = new CRC32();
      checksum.update(Files.readAllBytes(LabFiles.publicKey(files.identity())));
      return 20000 + MACHINES * (int) (checksum.getValue() % 4000) + index;
    } catch (IOException e) {
      throw LabException.ofFile(files.directory(), e);
    }
  }
}
