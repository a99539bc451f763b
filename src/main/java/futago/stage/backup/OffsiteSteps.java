package futago.stage.backup;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.engine.Step;
import futago.engine.StepState;
import futago.engine.Target;
import futago.platform.Services;
import futago.platform.program.BackupProgram;
import futago.spec.ClusterSpec;
import futago.stage.CheckContext;
import futago.stage.NodeService;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;

/// The steps that set up, test and end the off-site copy. The setup ends a build, so a destination
/// that fails holds up nothing else.
public record OffsiteSteps(PlanInput input, BackupInput backups) {
  private static final Probe REPORTED =
      Probe.yesOrNo(
          "offsite-reported",
          "grep -qs '^copied ' %s/offsite || exit 1".formatted(BackupProgram.STATE_DIRECTORY));

  private OffsiteProgram program() {
    return new OffsiteProgram(input.spec());
  }

  private NodeService service() {
    return new NodeService(
        input, program().serviceName(), program().directory(), program().paths());
  }

  public List<Step> installation() {
    if (input.spec().offsite().isEmpty()) {
      return StepBuilder.inOrder(stop());
    }
    return StepBuilder.inOrder(
        OffsiteRecovery.rclone("backup.offsite-rclone", input.platform()),
        programFiles(),
        login(),
        start(),
        report());
  }

  private StepBuilder programFiles() {
    var actions = new ArrayList<Action>();
    actions.add(
        Run.asRoot("install", "-d", "-m", "0755", OffsiteProgram.PROGRAMS, program().directory()));
    actions.addAll(program().files());
    return StepBuilder.of("backup.offsite-program").on(Target.WITNESS).runs(actions);
  }

  private StepBuilder login() {
    String keyId = BackupKey.id(backups.secrets().key());
    Probe isLoggedIn =
        Probe.yesOrNo(
            "offsite-login",
            "%s; [ -s %s ] && grep -qsx %s %s/key-id || exit 1"
                .formatted(
                    program().isLoggedIn(),
                    program().statusFile(),
                    keyId,
                    program().stateDirectory()));
    return OffsiteOutput.step("backup.offsite-login")
        .probing(BackupProbes.STATE, isLoggedIn)
        .doneWhen(OffsiteSteps::isRestoredCopy)
        .doneWhen(context -> context.yes(isLoggedIn) && !backups.offsiteLogin().isNew())
        .orMissing("backups.missing.not-yet")
        .runs(
            program()
                .call("login", keyId)
                .withInput(OffsiteProgram.input(backups.offsiteLogin().password())));
  }

  /// A later recovery would take the copy of a rehearsal for the newest one.
  private static boolean isRestoredCopy(CheckContext context) {
    return BackupProbes.hasStateLine(context, "read-only");
  }

  private StepBuilder start() {
    StepBuilder step =
        StepBuilder.of("backup.offsite-service")
            .on(Target.WITNESS)
            .doneWhen(OffsiteSteps::isRestoredCopy);
    return service().start(step, "offsite-runs", BackupProbes.STATE);
  }

  private static StepBuilder report() {
    return BackupOutput.step("backup.offsite-report")
        .probing(BackupProbes.STATE, REPORTED)
        .doneWhen(context -> isRestoredCopy(context) || context.yes(REPORTED))
        .orMissing("backups.missing.not-yet")
        .runs(BackupProgram.call("ask_offsite"));
  }

  /// The file might be outdated, so this requires a confirmation token.
  private StepBuilder stop() {
    Probe exists = Probe.yesOrNo("offsite-set-up", isSetUp());
    var unwanted =
        new StepState.Conflict(Message.of("offsite.unwanted"), input.spec().name() + ":offsite");
    return StepBuilder.of("backup.offsite-off")
        .plannedIf(input.setsUpWitness() && input.backedUp())
        .on(Target.WITNESS)
        .probing(exists)
        .otherwise(context -> context.yes(exists) ? unwanted : StepState.satisfied())
        .runs(undo());
  }

  /// Ends the copying, and deletes the password. The copy stays.
  public StepBuilder removal() {
    return StepBuilder.removal("remove.offsite", isSetUp())
        .plannedIf(input.setsUpWitness())
        .on(Target.WITNESS)
        .runs(undo());
  }

  private String isSetUp() {
    return "[ -d %s ]".formatted(program().directory());
  }

  /// The program's directory goes last, because it marks an incomplete removal.
  private List<Action> undo() {
    OffsiteProgram program = program();
    return List.of(
        service().stop(),
        service().forgetStart(),
        FileScripts.restore(program.unit()),
        Services.RELOAD_UNITS,
        Run.asRoot(
            "rm",
            "-rf",
            program.stateDirectory(),
            program.workDirectory(),
            program.statusFile(),
            program.drillDirectory(),
            program.directory()));
  }

  /// Returns the steps that restore the off-site copy. They follow the drill of the local backups.
  public static List<Step> drill(ClusterSpec spec) {
    if (spec.offsite().isEmpty()) {
      return List.of();
    }
    var program = new OffsiteProgram(spec);
    Probe isSetUp = Probe.yesOrNo("offsite-login", program.isLoggedIn());
    Run cleanup = program.call("end-drill");
    return StepBuilder.inOrder(
        OffsiteOutput.step("backup.offsite-download")
            .probing(isSetUp)
            .missingIf(context -> context.yes(isSetUp), "backups.missing.not-yet")
            .orRefused("offsite.not-set-up")
            .runs(program.call("drill")),
        BackupOutput.step("backup.offsite-drill")
            .always()
            .runs(
                BackupProgram.call("ask_offsite"),
                BackupProgram.call("prove_offsite", program.drillDirectory() + "/repository")),
        OffsiteOutput.step("backup.offsite-clean").always().runs(cleanup),
        OffsiteOutput.step("backup.offsite-abort").onlyAfterFailure().always().runs(cleanup));
  }
}
