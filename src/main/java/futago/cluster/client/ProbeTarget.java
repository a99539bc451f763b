package futago.cluster.client;

/// The database that a probe writes to, as a client reaches it.
public interface ProbeTarget extends AutoCloseable {
  /// Logs in, and creates the probe table if it does not exist.
  ///
  /// @throws ProbeException if the database is unavailable
  ProbeConnection open() throws ProbeException;

  /// Releases resources such as tunnels. Most targets hold none.
  @Override
  default void close() {}
}
