package futago.operation.backup;

import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.remote.RemoteException;
import futago.stage.backup.BackupStages;
import futago.text.Message;
import java.util.List;

/// Permanently deletes the data directories that restores have replaced.
public record EraseReplaced() implements BackupOperation {
  @Override
  public String name() {
    return "restore --erase-replaced";
  }

  @Override
  public Proposal propose(BackupState state) throws RemoteException, InterruptedException {
    List<String> replaced = state.backups().replaced();
    if (state.backups().activeNode().isEmpty()) {
      return Proposal.refused("backups.no-active-node");
    }
    if (replaced.isEmpty()) {
      return Proposal.refused("backups.none-replaced");
    }
    Message announcement = Message.of("backups.forget", String.join(", ", replaced));
    return state
        .forThisDatabase(state.ready(BackupStages.deleteReplaced(replaced), announcement))
        .confirmedByTyping(TypedConfirmation.ofCluster(state.spec()));
  }
}
