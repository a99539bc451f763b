package futago.operation;

import futago.remote.RemoteException;

/// A change to a running cluster, such as a switchover or an update.
///
/// An operation stores no progress. It derives what is left to do from the cluster, so running it
/// again finishes an interrupted run.
public interface Operation {
  /// Returns the command and its main argument, such as `repair bob`. The node lock, the journal
  /// and the report show this name.
  String name();

  /// Inspects the cluster and decides what to do. Changes nothing, and can be called repeatedly.
  ///
  /// @throws RemoteException if a host that the operation needs cannot be reached
  Proposal propose(ClusterContext cluster) throws RemoteException, InterruptedException;
}
