package futago.cluster.client;

/// Signals that a database operation of the probe failed. The message comes from the driver, and
/// never contains a password.
public final class ProbeException extends Exception {
  private static final long serialVersionUID = 1L;

  public ProbeException(String message, Throwable cause) {
    super(message, cause);
  }
}
