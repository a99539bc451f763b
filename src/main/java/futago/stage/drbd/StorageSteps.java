package futago.stage.drbd;

import futago.command.Action;
import futago.command.FileMode;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.WriteFile;
import futago.platform.Services;
import futago.platform.program.StorageProgram;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.stage.Witness;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Installs and removes `futago-storage`, with its timers for the reserve space and for the monthly
/// verification, and its wrapper for `drbdmeta`.
record StorageSteps(PlanInput input) {
  private static final String UNITS = "/etc/systemd/system/";
  private static final List<String> JOBS = List.of("futago-reserve", "futago-verify");

  private boolean isPlanned() {
    return input.platform().name().hasCorosync();
  }

  StepBuilder step() {
    List<Probe> timersRun =
        JOBS.stream()
            .map(job -> Probe.yesOrNo(job, Witness.isRunningAndEnabled(job + ".timer")))
            .toList();
    String[] timers = JOBS.stream().map(job -> job + ".timer").toArray(String[]::new);
    var actions = new ArrayList<Action>();
    actions.add(Run.asRoot("mkdir", "-p", "-m", "0755", StorageProgram.PARTS_DIRECTORY));
    actions.addAll(files());
    actions.add(Services.RELOAD_UNITS);
    actions.add(input.platform().services().enable(timers));
    // The service verifies the disks only if that is due, as it is after the wrapper was added.
    actions.add(Run.asRoot("systemctl", "start", "--no-block", "futago-verify.service"));
    // This comes last, because running timers make the step count as complete.
    actions.add(input.platform().services().restart(timers));
    return StepBuilder.of("drbd.storage")
        .plannedIf(isPlanned())
        .probing(_ -> timersRun)
        .missingIf(context -> !timersRun.stream().allMatch(context::yes), "storage.missing.timers")
        .runs(actions);
  }

  /// The wrapper calls the program, so it is written after the program and removed before it.
  private List<WriteFile> files() {
    var program = new StorageProgram(input.spec(), input.platform());
    var files = new ArrayList<WriteFile>();
    for (String part : StorageProgram.PARTS) {
      files.add(WriteFile.text(StorageProgram.PARTS_DIRECTORY + "/" + part, program.text(part)));
    }
    files.add(
        WriteFile.text(StorageProgram.PATH, program.text(StorageProgram.MAIN))
            .with(FileMode.EXECUTABLE));
    files.add(
        WriteFile.text(StorageProgram.DRBDMETA_WRAPPER, program.text("drbdmeta"))
            .with(FileMode.EXECUTABLE));
    units().forEach(unit -> files.add(WriteFile.text(UNITS + unit, program.text(unit))));
    return files;
  }

  /// Each timer comes before its service, which is the order for stopping them.
  private static Stream<String> units() {
    return JOBS.stream().flatMap(job -> Stream.of(job + ".timer", job + ".service"));
  }

  /// Runs before the file system is unmounted. The reserve file stays with the data.
  List<Action> undo() {
    if (!isPlanned()) {
      return List.of();
    }
    var actions = new ArrayList<Action>();
    actions.add(
        Run.script(
            "for unit in \"$@\"; do [ ! -e \"%s$unit\" ] || systemctl disable --now \"$unit\" || exit; done"
                .formatted(UNITS),
            units().toList()));
    actions.add(
        Run.script(
            "for unit in \"$@\"; do ! systemctl is-active --quiet \"$unit\" || systemctl stop"
                + " \"$unit\" || exit; done",
            "futago-extend.service",
            "futago-thin-resync.service"));
    files().reversed().forEach(file -> actions.add(FileScripts.restore(file.path())));
    String minor = Integer.toString(input.spec().drbd().minor());
    actions.add(Run.asRoot("rm", "-f", "/var/lib/drbd/futago-minor-" + minor + ".verified-size"));
    // An interrupted run might have left a temporary file.
    actions.add(
        Run.script(
            "[ ! -d \"$1\" ] || { rm -f \"$1\"/.futago.?????? && rmdir \"$1\"; }",
            StorageProgram.PARTS_DIRECTORY));
    actions.add(Services.RELOAD_UNITS);
    return List.copyOf(actions);
  }
}
