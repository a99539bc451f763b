package futago.operation.backup;

import futago.operation.Proposal;
import futago.remote.RemoteException;
import futago.stage.backup.BackupStages;

/// Restores the latest backup on the standby and checks it, without affecting the live database.
public record RestoreDrill() implements BackupOperation {
  @Override
  public String name() {
    return "drill restore";
  }

  @Override
  public Proposal propose(BackupState state) throws RemoteException, InterruptedException {
    return state.ready(BackupStages.drill()).withoutConsent();
  }
}
