package futago.operation.backup;

import futago.operation.Proposal;
import futago.platform.program.BackupProgram;
import futago.remote.RemoteException;
import futago.stage.backup.BackupStages;
import futago.stage.backup.RestorePoint;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// Restores a copy for reading, on the standby if possible.
///
/// @param database the database that the instructions for querying the copy name
public record RestoreCopy(RestorePoint target, String database) implements BackupOperation {
  @Override
  public String name() {
    return "restore";
  }

  @Override
  public Proposal propose(BackupState state) throws RemoteException, InterruptedException {
    Optional<RestorePoint> point = state.resolve(target);
    if (point.isEmpty()) {
      return state.unreachable(target);
    }
    String standby = state.spec().peerOf(state.active()).name();
    boolean onStandby =
        state.backups().clocks().containsKey(standby)
            && !state.backups().space().exceedsSystemDisk(standby);
    Message instructions =
        Message.of(
            "backups.copy.query",
            onStandby ? standby : state.active().name(),
            BackupProgram.STATE_DIRECTORY + "/copy",
            state.spec().postgresql().port(),
            database);
    return state
        .ready(BackupStages.copy(point.get(), onStandby), state.describe(point.get()))
        .followedOnFailureBy(() -> state.afterFailure(name(), target))
        .concluding(() -> List.of(instructions));
  }
}
