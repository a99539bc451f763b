package futago.stage.drbd;

import futago.command.Probe;
import futago.command.Run;
import futago.command.WriteFile;
import futago.platform.DiskProgram;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;

/// Installs [DiskProgram] and records the identity of the data disk, without touching DRBD. The
/// step follows the installation of the `drbdmeta` wrapper, which keeps the record current.
final class DiskIdentity {
  private static final Probe IS_RECORDED =
      Probe.yesOrNo(
          "disk-recorded",
          "[ -e %1$s ] || exit 1; bash %1$s is-recorded".formatted(DiskProgram.PATH));

  private DiskIdentity() {}

  static StepBuilder step(PlanInput input) {
    return StepBuilder.of("drbd.identity")
        .plannedIf(input.platform().name().hasCorosync())
        .probing(IS_RECORDED)
        .missingIf(context -> !context.yes(IS_RECORDED), "stage.missing.disk-identity")
        .runs(
            WriteFile.text(DiskProgram.PATH, DiskProgram.text(input.spec())),
            Run.asRoot("bash", DiskProgram.PATH, "record"));
  }
}
