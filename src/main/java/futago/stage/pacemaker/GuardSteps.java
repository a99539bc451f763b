package futago.stage.pacemaker;

import futago.command.Action;
import futago.command.Run;
import futago.stage.NodePaths;
import futago.stage.NodeService;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import java.util.ArrayList;
import java.util.List;

/// Installs and removes `futago-guard`.
public record GuardSteps(PlanInput input) {
  StepBuilder program() {
    return StepBuilder.of("pacemaker.guard")
        .plannedIf(guard().isPlanned())
        .runs(List.<Action>copyOf(new GuardFiles(input.spec()).files()));
  }

  StepBuilder service() {
    return guard().start(StepBuilder.of("pacemaker.guard-service"), "guard-runs");
  }

  /// Removes the service. This must run before Pacemaker is stopped, so that a failed stop does not
  /// reboot the node.
  public StepBuilder removal() {
    var actions = new ArrayList<Action>();
    actions.add(guard().stop());
    actions.add(
        Run.asRoot("rm", "-f", "/run/futago-witness", NodePaths.STATE + "/waiting-survivor"));
    actions.addAll(guard().removeFiles());
    for (String directory : List.of(GuardFiles.COROSYNC_SETTINGS, GuardFiles.PACEMAKER_SETTINGS)) {
      actions.add(
          Run.script("[ ! -d \"$1\" ] || rmdir --ignore-fail-on-non-empty \"$1\"", directory));
    }
    return guard().removal("remove.guard", actions);
  }

  private NodeService guard() {
    return new NodeService(input, GuardFiles.SERVICE, GuardFiles.DIRECTORY, GuardFiles.paths());
  }
}
