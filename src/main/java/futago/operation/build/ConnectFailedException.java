package futago.operation.build;

import futago.remote.RemoteException;
import java.util.List;

/// Thrown if the connection to one or more hosts fails.
public final class ConnectFailedException extends Exception {
  private final transient List<RemoteException> failures;

  ConnectFailedException(List<RemoteException> failures) {
    super(failures.toString());
    this.failures = List.copyOf(failures);
  }

  /// Returns the failures, at most one per host, each with a message and a remedy.
  public List<RemoteException> failures() {
    return failures;
  }
}
