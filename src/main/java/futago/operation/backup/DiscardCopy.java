package futago.operation.backup;

import futago.operation.Proposal;
import futago.remote.RemoteException;
import futago.stage.backup.BackupStages;

/// Deletes the restored copies on both nodes.
public record DiscardCopy() implements BackupOperation {
  @Override
  public String name() {
    return "restore --discard-copy";
  }

  @Override
  public Proposal propose(BackupState state) throws RemoteException, InterruptedException {
    return state.ready(BackupStages.discard()).withoutConsent();
  }

  @Override
  public boolean needsDataDisk() {
    return false;
  }
}
