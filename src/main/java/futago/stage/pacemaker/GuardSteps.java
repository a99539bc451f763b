package futago.stage.pacemaker;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.platform.Services;
import futago.stage.Entry;
import futago.stage.PlanInput;
import futago.stage.StartedWith;
import java.util.ArrayList;
import java.util.List;

/// Installs and removes `futago-guard`. The talk's CentOS 6 does not get it.
public record GuardSteps(PlanInput input) {
  private static final Probe RUNS =
      Probe.yesOrNo("guard-runs", Services.RUNS + "runs " + GuardFiles.SERVICE);
  private static final StartedWith STARTED =
      new StartedWith(GuardFiles.SERVICE, GuardFiles.paths());

  Entry program() {
    return Entry.of("pacemaker.guard")
        .plannedIf(isPlanned())
        .runs(List.<Action>copyOf(new GuardFiles(input.spec()).files()));
  }

  Entry service() {
    return Entry.of("pacemaker.guard-service")
        .plannedIf(isPlanned())
        .asks(RUNS, STARTED.question())
        .doneWhen(seen -> seen.yes(RUNS) && STARTED.isSo(seen.facts()))
        .orMissing("stage.missing.guard", GuardFiles.SERVICE)
        .runs(
            Run.asRoot("systemctl", "daemon-reload"),
            input.platform().services().enable(GuardFiles.SERVICE),
            input.platform().services().restart(GuardFiles.SERVICE),
            STARTED.note());
  }

  /// Comes before Pacemaker is stopped, so that a failed stop does not reboot the node.
  public Entry removal() {
    var actions = new ArrayList<Action>();
    actions.add(
        Run.script(
            "[ ! -e %s ] || systemctl disable --now %s"
                .formatted(GuardFiles.UNIT, GuardFiles.SERVICE)));
    actions.add(STARTED.forget());
    GuardFiles.paths().reversed().forEach(path -> actions.add(FileScripts.restore(path)));
    actions.add(Run.asRoot("systemctl", "daemon-reload"));
    actions.add(
        Run.script(
            "[ ! -d \"$1\" ] || rmdir --ignore-fail-on-non-empty \"$1\"",
            GuardFiles.COROSYNC_SETTINGS));
    actions.add(Run.script("[ ! -d \"$1\" ] || rmdir \"$1\"", GuardFiles.DIRECTORY));
    return Entry.removal("remove.guard", "[ -d " + GuardFiles.DIRECTORY + " ]")
        .plannedIf(isPlanned())
        .runs(actions);
  }

  private boolean isPlanned() {
    return input.platform().name().hasCorosync();
  }
}
