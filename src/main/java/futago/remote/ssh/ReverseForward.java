package futago.remote.ssh;

import futago.remote.Forward;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import net.schmizz.sshj.connection.channel.Channel;
import net.schmizz.sshj.connection.channel.forwarded.RemotePortForwarder;
import net.schmizz.sshj.connection.channel.forwarded.SocketForwardingConnectListener;

/// Forwards a loopback port of a node to a destination that this computer can reach.
final class ReverseForward implements Forward {
  private final RemotePortForwarder forwarder;
  private final RemotePortForwarder.Forward binding;
  private volatile Optional<Exception> lastError = Optional.empty();

  /// @throws IOException if the node does not allow remote port forwarding
  ReverseForward(RemotePortForwarder forwarder, String host, int port) throws IOException {
    var destination =
        new SocketForwardingConnectListener(new InetSocketAddress(host, port)) {
          @Override
          public void gotConnect(Channel.Forwarded channel) throws IOException {
            try {
              super.gotConnect(channel);
              lastError = Optional.empty();
            } catch (IOException e) {
              lastError = Optional.of(e);
              // SSHJ rejects a channel without the language tag, and OpenSSH then drops the whole
              // connection. A channel that has been confirmed is closed instead.
              channel.confirm();
              throw e;
            }
          }
        };
    this.forwarder = forwarder;
    this.binding = forwarder.bind(new RemotePortForwarder.Forward("127.0.0.1", 0), destination);
  }

  @Override
  public int port() {
    return binding.getPort();
  }

  @Override
  public Optional<Exception> lastError() {
    return lastError;
  }

  @Override
  public void close() {
    SshConnection.closeQuietly(() -> forwarder.cancel(binding));
  }
}
