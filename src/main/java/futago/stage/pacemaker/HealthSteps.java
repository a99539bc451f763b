package futago.stage.pacemaker;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.Run;
import futago.platform.program.HealthProgram;
import futago.stage.NodeService;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import java.util.ArrayList;

/// Installs and removes `futago-health`.
public record HealthSteps(PlanInput input) {
  StepBuilder program() {
    var actions =
        new ArrayList<Action>(new HealthFiles(input.spec(), input.postgresql("psql")).files());
    HealthFiles.OBSOLETE.forEach(path -> actions.add(FileScripts.restore(path)));
    return StepBuilder.of("pacemaker.health").plannedIf(health().isPlanned()).runs(actions);
  }

  StepBuilder service() {
    return health().start(StepBuilder.of("pacemaker.health-service"), "health-runs");
  }

  /// Removes the service and its role, while the database is still running. If the database is
  /// down, the role remains but is harmless, because its password is removed together with the
  /// cluster's key.
  public StepBuilder removal() {
    var actions = new ArrayList<Action>();
    actions.add(health().stop());
    actions.add(
        Run.script(
            "[ ! -d \"$1\" ] || bash \"$2\" forget || echo \"The role $3 stays in the database.\"",
            HealthProgram.STATE_DIRECTORY,
            HealthFiles.PROGRAM,
            HealthProgram.ROLE));
    actions.add(
        Run.asRoot("rm", "-rf", HealthProgram.RUN_DIRECTORY, HealthProgram.STATE_DIRECTORY));

    HealthFiles.OBSOLETE.forEach(path -> actions.add(FileScripts.restore(path)));
    actions.addAll(health().removeFiles());
    return health().removal("remove.health", actions);
  }

  private NodeService health() {
    return new NodeService(
        input, HealthProgram.SERVICE, HealthProgram.DIRECTORY, HealthFiles.paths());
  }
}
