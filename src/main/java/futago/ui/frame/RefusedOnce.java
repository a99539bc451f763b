package futago.ui.frame;

import futago.cluster.reading.NodeAccess;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import java.util.Optional;

/// The way to a node that is watched, and so connected to again and again. A login that was
/// refused, or that the person did not want, is not tried again: hosts lock out who does.
final class RefusedOnce implements NodeAccess {

  private final NodeAccess access;
  private Optional<RemoteException> refused = Optional.empty();

  RefusedOnce(NodeAccess access) {
    this.access = access;
  }

  @Override
  public RemoteNode open() throws RemoteException, InterruptedException {
    if (refused.isPresent()) {
      throw refused.get();
    }
    try {
      return access.open();
    } catch (RemoteException e) {
      refused =
          switch (e.kind()) {
            // A host that boots hangs up on all but root.
            case AUTHENTICATION_FAILED, HOST_KEY_UNKNOWN, HOST_KEY_CHANGED, SUDO_REFUSED ->
                Optional.of(e).filter(_ -> !e.what().key().equals("remote.login-hung-up"));
            case UNREACHABLE, CONNECTION_LOST, DEADLINE_PASSED, PROTOCOL -> Optional.empty();
          };
      throw e;
    }
  }
}
