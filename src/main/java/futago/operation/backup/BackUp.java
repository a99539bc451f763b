package futago.operation.backup;

import futago.operation.Proposal;
import futago.remote.RemoteException;
import futago.stage.backup.BackupStages;

/// Takes a backup now.
///
/// @param full whether it must be a full backup
public record BackUp(boolean full) implements BackupOperation {
  @Override
  public String name() {
    return "backup";
  }

  @Override
  public Proposal propose(BackupState state) throws RemoteException, InterruptedException {
    return state.ready(BackupStages.backUp(full)).withoutConsent();
  }
}
