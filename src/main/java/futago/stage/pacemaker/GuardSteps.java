package futago.stage.pacemaker;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.Run;
import futago.stage.NodePaths;
import futago.stage.NodeService;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import java.util.ArrayList;
import java.util.List;

/// Installs and removes `futago-guard`.
public record GuardSteps(PlanInput input) {
  /// What the guard of Futago 1.0 shared with DRBD's handler.
  private static final List<String> OBSOLETE_SCRIPTS =
      List.of(GuardFiles.DIRECTORY + "/witness.sh", GuardFiles.DIRECTORY + "/vote.sh");

  StepBuilder program() {
    return StepBuilder.of("pacemaker.guard")
        .plannedIf(guard().isPlanned())
        .runs(List.<Action>copyOf(new GuardFiles(input.spec()).files()));
  }

  StepBuilder service() {
    return guard().start(StepBuilder.of("pacemaker.guard-service"), "guard-runs");
  }

  /// Runs once neither the guard nor DRBD's handler is that of an earlier release.
  StepBuilder leftovers() {
    return StepBuilder.removal(
            "pacemaker.guard-leftovers", "[ -e " + OBSOLETE_SCRIPTS.getLast() + " ]")
        .plannedIf(guard().isPlanned() && input.hosts().hasDatabase())
        .runs(deleteLeftovers());
  }

  private static List<Action> deleteLeftovers() {
    var actions = new ArrayList<Action>();
    actions.add(
        Run.asRoot(
            "rm",
            "-f",
            "/run/futago-witness",
            "/run/futago-no-quorum",
            NodePaths.STATE + "/waiting-survivor"));
    OBSOLETE_SCRIPTS.forEach(script -> actions.add(FileScripts.restore(script)));
    return actions;
  }

  /// Removes the service. This must run before Pacemaker is stopped, so that a failed stop does not
  /// reboot the node.
  public StepBuilder removal() {
    var actions = new ArrayList<Action>();
    actions.add(guard().stop());
    actions.addAll(deleteLeftovers());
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
