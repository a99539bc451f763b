package futago.operation.backup;

import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.Proposal;
import futago.remote.RemoteException;
import futago.stage.backup.BackupStages;
import futago.stage.backup.OffsiteSteps;
import java.util.List;
import java.util.stream.Stream;

/// Restores the latest backup on the standby and checks it, without affecting the live database.
///
/// @param withOffsiteCopy whether the off-site copy is then restored too, if there is one
public record RestoreDrill(boolean withOffsiteCopy) implements BackupOperation {
  public RestoreDrill() {
    this(true);
  }

  @Override
  public String name() {
    return "drill restore";
  }

  @Override
  public Proposal propose(BackupState state) throws RemoteException, InterruptedException {
    Stage local = BackupStages.drill();
    List<Step> offsite = withOffsiteCopy ? OffsiteSteps.drill(state.spec()) : List.of();
    List<Step> steps = Stream.concat(local.steps().stream(), offsite.stream()).toList();
    return state.ready(new Stage(local.name(), steps)).withoutConsent();
  }
}
