package futago.stage.pacemaker;

import futago.command.Action;
import futago.command.Run;
import futago.stage.NodeService;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import java.util.ArrayList;

/// Installs and removes `futago-guard` and the [OomPolicy].
public record GuardSteps(PlanInput input) {
  StepBuilder program() {
    var actions = new ArrayList<Action>(new GuardFiles(input.spec()).files());
    actions.addAll(OomPolicy.install());
    return StepBuilder.of("pacemaker.guard")
        .plannedIf(guard().isPlanned())
        .probing(OomPolicy.LOADED.probe())
        .missingIf(context -> !OomPolicy.LOADED.isCurrent(context.facts()), "platform.oom-policy")
        .runs(actions);
  }

  StepBuilder service() {
    return guard().start(StepBuilder.of("pacemaker.guard-service"), "guard-runs");
  }

  /// Removes the service. This must run before Pacemaker is stopped, so that a failed stop does not
  /// reboot the node.
  public StepBuilder removal() {
    var actions = new ArrayList<Action>();
    actions.add(guard().stop());
    actions.addAll(OomPolicy.remove());
    actions.addAll(guard().removeFiles());
    actions.add(
        Run.script(
            "[ ! -d \"$1\" ] || rmdir --ignore-fail-on-non-empty \"$1\"",
            GuardFiles.COROSYNC_SETTINGS));
    return guard().removal("remove.guard", actions);
  }

  private NodeService guard() {
    return new NodeService(input, GuardFiles.SERVICE, GuardFiles.DIRECTORY, GuardFiles.paths());
  }
}
