package futago.stage;

import futago.command.Action;
import futago.command.FileMode;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.WriteFile;
import futago.platform.Services;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// One of Futago's own systemd services on the nodes. The talk's CentOS 6 does not get them.
///
/// @param directory where its scripts are
/// @param paths all of its files
public record NodeService(PlanInput input, String name, String directory, List<String> paths) {
  public boolean isPlanned() {
    return input.platform().name().hasCorosync();
  }

  /// Starts the service, or restarts it if its files have changed.
  ///
  /// @param others the probes of the rules that the step already has
  public StepBuilder start(StepBuilder step, String probeName, Probe... others) {
    Probe runs = Probe.yesOrNo(probeName, Services.RUNS + "runs " + name);
    var actions = new ArrayList<Action>();
    if (hasDropIns()) {
      actions.add(Services.RELOAD_UNITS);
    }
    actions.add(input.platform().services().enable(name));
    actions.add(input.platform().services().restart(name));
    actions.add(started().recordDigest());
    return step.plannedIf(isPlanned())
        .probing(_ -> Stream.concat(Stream.of(runs, started().probe()), Stream.of(others)).toList())
        .doneWhen(context -> context.yes(runs) && started().isCurrent(context.facts()))
        .orMissing("stage.missing.guard", name)
        .runs(actions);
  }

  private boolean hasDropIns() {
    return paths.stream().anyMatch(path -> path.contains(".service.d/"));
  }

  public Run stop() {
    return Run.script(
        "[ ! -e /etc/systemd/system/%1$s.service ] || systemctl disable --now %1$s"
            .formatted(name));
  }

  /// Deletes the record of the files with which the service was started.
  public Action forgetStart() {
    return started().clear();
  }

  public List<Action> removeFiles() {
    var actions = new ArrayList<Action>();
    actions.add(forgetStart());
    paths.reversed().forEach(path -> actions.add(FileScripts.restore(path)));
    actions.add(Services.RELOAD_UNITS);
    return actions;
  }

  /// Returns the removal step. The directory is deleted last, because its presence marks an
  /// incomplete removal.
  public StepBuilder removal(String id, List<Action> before) {
    var actions = new ArrayList<Action>(before);
    actions.add(Run.script("[ ! -d \"$1\" ] || rmdir \"$1\"", directory));
    return StepBuilder.removal(id, "[ -d " + directory + " ]").plannedIf(isPlanned()).runs(actions);
  }

  private ServiceConfigDigest started() {
    return new ServiceConfigDigest(name, paths);
  }

  public static String launcherPath(String name) {
    return "/usr/local/sbin/" + name;
  }

  /// Returns the executable that systemd starts. Under SELinux, a service that starts a shell runs
  /// as `initrc_t`, whose watchdog messages older policies block.
  public static WriteFile launcher(String name, String program) {
    String text =
        """
        #!/bin/sh
        # Written by Futago, the same on both nodes. To undo: futago remove.
        exec /bin/bash %s "$@"
        """
            .formatted(program);
    return WriteFile.text(launcherPath(name), text).with(FileMode.EXECUTABLE);
  }
}
