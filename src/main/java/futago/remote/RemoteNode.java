package futago.remote;

import futago.command.Run;
import java.io.IOException;

/// A host that runs commands, several concurrently if needed. The package `remote.ssh` implements
/// it over SSH; tests implement it in memory.
public interface RemoteNode extends AutoCloseable {
  /// The node's name in the cluster spec, for messages.
  String name();

  /// Runs a command and waits for it to exit. The locale is set to `C`, so that the output can be
  /// parsed.
  ///
  /// @param run the command; its timeout is enforced
  /// @param output receives each line as it arrives, on another thread
  /// @return the exit status and output; a nonzero status is a result, not an exception
  /// @throws RemoteException if the command could not run to completion: the connection was lost,
  ///   the command timed out, or sudo refused it
  /// @throws InterruptedException if the calling thread was interrupted; the remote command is
  ///   killed
  CommandResult run(Run run, OutputListener output) throws RemoteException, InterruptedException;

  /// Runs a command without an output listener.
  default CommandResult run(Run run) throws RemoteException, InterruptedException {
    return run(run, OutputListener.NONE);
  }

  /// Forwards a local port through this node, to reach a destination that only the node can reach.
  /// Nothing is contacted until a client connects to the local port.
  ///
  /// @param host the destination host, as the node resolves it
  /// @param port the destination port
  /// @throws IOException if no local port can be opened
  default Forward forward(String host, int port) throws IOException {
    throw new UnsupportedOperationException("there is no network behind " + name());
  }

  /// Opens a port on this node's loopback interface, whose connections go through this computer.
  /// The forward ends with the connection.
  ///
  /// @param host the destination host, as this computer resolves it
  /// @throws IOException if the node does not allow it
  default Forward reverseForward(String host, int port) throws RemoteException, IOException {
    throw new IOException(name() + " cannot forward connections");
  }

  /// Closes the connection; commands that are still running are abandoned.
  @Override
  void close();
}
