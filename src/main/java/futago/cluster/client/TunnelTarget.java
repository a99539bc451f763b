package futago.cluster.client;

import futago.remote.Forward;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import java.io.IOException;

/// Connects to the database at the virtual IP through an SSH tunnel to a node, for a control
/// machine outside the cluster's network.
final class TunnelTarget implements ProbeTarget {
  private static final String LOOPBACK = "127.0.0.1";

  private final ClusterSpec spec;
  private final ProbeLogin login;
  private final NodeSupplier nodeSupplier;
  private Forward forward;
  private boolean closed;

  /// Supplies the SSH connection to the node. The supplier opens it lazily and owns it.
  @FunctionalInterface
  interface NodeSupplier {
    /// Returns the connection, and opens it if necessary.
    RemoteNode node() throws RemoteException, InterruptedException;
  }

  TunnelTarget(ClusterSpec spec, ProbeLogin login, NodeSupplier nodeSupplier) {
    this.spec = spec;
    this.login = login;
    this.nodeSupplier = nodeSupplier;
  }

  @Override
  public ProbeConnection open() throws ProbeException {
    Forward open = forward();
    try {
      return new JdbcTarget(LOOPBACK, open.port(), spec, login).open();
    } catch (ProbeException e) {
      // Prefer the tunnel's error: the driver sees only that the local socket was closed.
      throw open.lastError().map(TunnelTarget::tunnelFailure).orElse(e);
    }
  }

  private Forward forward() throws ProbeException {
    try {
      // Connect outside the monitor, so that close() does not wait for an unreachable node.
      return forward(nodeSupplier.node());
    } catch (RemoteException | IOException e) {
      throw tunnelFailure(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ProbeException("interrupted", e);
    }
  }

  /// Uses the message of the underlying cause, because a {@link RemoteException} has its own text
  /// for the user.
  private static ProbeException tunnelFailure(Exception why) {
    boolean wrapsCause = why instanceof RemoteException && why.getCause() != null;
    return new ProbeException(wrapsCause ? why.getCause().getMessage() : why.getMessage(), why);
  }

  private synchronized Forward forward(RemoteNode node) throws ProbeException, IOException {
    if (closed) {
      throw new ProbeException("closed", null);
    }
    if (forward == null) {
      forward = node.forward(spec.virtualIp().address(), spec.postgresql().port());
    }
    return forward;
  }

  /// Closes the local port forward permanently. The SSH connection stays open.
  @Override
  public synchronized void close() {
    closed = true;
    if (forward != null) {
      forward.close();
      forward = null;
    }
  }
}
