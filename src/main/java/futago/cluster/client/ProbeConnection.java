package futago.cluster.client;

import java.util.Set;

/// A database session of the probe. It cannot be used after a failure.
public interface ProbeConnection extends AutoCloseable {
  /// Writes a row and returns when the database has acknowledged it.
  ///
  /// @param run the run that the row belongs to
  /// @param number the row's number within the run
  /// @throws ProbeException if the row was not acknowledged; it might still have been committed
  void write(long run, long number) throws ProbeException;

  /// The numbers of the run's rows that exist in the table.
  Set<Long> present(long run) throws ProbeException;

  /// Drops the probe table, with the rows of all runs.
  void dropTable() throws ProbeException;

  /// Ends a run, and drops the table unless another run is known to be writing to it.
  default void endRun(long run) throws ProbeException {
    dropTable();
  }

  /// Closes the session without waiting for an unresponsive server.
  @Override
  void close();
}
