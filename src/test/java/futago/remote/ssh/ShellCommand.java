package futago.remote.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.server.Environment;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.command.AbstractCommandSupport;

/// Runs a command line in the login shell (`SHELL`, or `/bin/sh` by default), as sshd does. The
/// command has no terminal, has separate output streams, and keeps running after its channel
/// closes.
final class ShellCommand extends AbstractCommandSupport {
  private final Map<String, String> environment;

  ShellCommand(String line, Map<String, String> environment) {
    super(line, null);
    this.environment = environment;
  }

  @Override
  public void start(ChannelSession channel, Environment ignored) throws IOException {
    var builder =
        new ProcessBuilder(environment.getOrDefault("SHELL", "/bin/sh"), "-c", getCommand());
    builder.environment().putAll(environment);
    Process process = builder.start();
    Thread.startVirtualThread(() -> copy(getInputStream(), process.getOutputStream(), true));
    Thread outCopy =
        Thread.startVirtualThread(() -> copy(process.getInputStream(), getOutputStream(), false));
    Thread errCopy =
        Thread.startVirtualThread(() -> copy(process.getErrorStream(), getErrorStream(), false));
    Thread.startVirtualThread(() -> {
      try {
        int status = process.waitFor();
        tellStatus(channel, status);
        outCopy.join();
        errCopy.join();
        onExit(status);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (IOException clientGone) {
        return;
      }
    });
  }

  /// OpenSSH sends the exit status when the command exits, which can be long before the channel
  /// closes.
  private static void tellStatus(ChannelSession channel, int status) throws IOException {
    Buffer packet = channel.getSession().createBuffer(SshConstants.SSH_MSG_CHANNEL_REQUEST);
    packet.putUInt(channel.getRecipient());
    packet.putString("exit-status");
    packet.putBoolean(false);
    packet.putInt(status);
    channel.writePacket(packet);
  }

  private static void copy(InputStream from, OutputStream to, boolean close) {
    byte[] buffer = new byte[16 * 1024];
    try {
      for (int n = from.read(buffer); n >= 0; n = from.read(buffer)) {
        to.write(buffer, 0, n);
        to.flush();
      }
      if (close) {
        to.close();
      }
    } catch (IOException otherSideGone) {
      return;
    }
  }

  /// Does nothing, because {@link #start} runs the command.
  @Override
  public void run() {}

  @Override
  public void destroy(ChannelSession channel) {}
}
