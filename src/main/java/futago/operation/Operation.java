package futago.operation;

import futago.remote.RemoteException;

/// A task that changes a cluster, such as a build, a switchover or a restore. It makes all of its
/// decisions itself, so that the CLI and the GUI only collect input and display.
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
  Proposal propose(ClusterContext cluster)
      throws PlanningException, RemoteException, InterruptedException;

  /// An operation whose proposal has been made already, for example from the result of a run. Its
  /// refusal is final, because asking again would not read the cluster again.
  record Decided(String name, Proposal proposal) implements Operation {
    @Override
    public Proposal propose(ClusterContext cluster) {
      return proposal instanceof Proposal.Refused refused
          ? new Proposal.Refused(refused.why(), false)
          : proposal;
    }
  }
}
