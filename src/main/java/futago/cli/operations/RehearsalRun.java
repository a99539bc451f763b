package futago.cli.operations;

import futago.cli.ask.LoginPrompts;
import futago.cli.ask.NewMachineOptions;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.Consent;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.cluster.reading.NodeAccess;
import futago.command.Shell;
import futago.local.PrivateFiles;
import futago.operation.PlanningException;
import futago.operation.TypedConfirmation;
import futago.operation.backup.RestoreEverything;
import futago.operation.recover.NewMachines;
import futago.operation.recover.Rehearsal;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.SpecWriter;
import futago.spec.SshSpec;
import futago.stage.backup.RestorePoint;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.function.Function;

/// Runs `futago restore --rehearse` with the file of production, on spare hosts that the user
/// names.
record RehearsalRun(Cli cli, OperationOptions options, NewMachineOptions spares) {
  /// Returns the exit status.
  int run(ClusterSpec production, RestorePoint target, Consent consent) throws Exception {
    if (production.backup().isEmpty()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.backup.none");
    }
    // The file lets the user resume and erase the rehearsal.
    Path file = Path.of(options.file().typed()).resolveSibling(Rehearsal.fileName(production));
    String quoted = Shell.quote(file.toString());
    boolean isResumed = Files.exists(file, LinkOption.NOFOLLOW_LINKS);
    Function<NodeSpec, NodeAccess> access =
        new LoginPrompts(cli, options.acceptHostKeys()).access();
    Rehearsal rehearsal;
    if (isResumed) {
      rehearsal = Rehearsal.resumed(production, earlier(file, production), access);
      cli.report("recover.rehearsal.resumed", quoted);
    } else {
      rehearsal = Rehearsal.of(production, machines(production), access);
    }
    if (options.dryRun() && rehearsal.needsOwnKey()) {
      cli.report("recover.rehearsal.dry-run", quoted);
      return ExitStatus.DONE;
    }
    if (!isResumed && !options.dryRun()) {
      PrivateFiles.writeNew(file, SpecWriter.write(rehearsal.spec()));
      cli.report("recover.rehearsal.written", quoted);
    }
    try (OperationRunner runner = BackupCommand.connect(cli, rehearsal.spec(), options)) {
      int status =
          runner.run(
              new RestoreEverything(
                  target,
                  RestoreEverything.Purpose.REHEARSAL,
                  cli.context().home(),
                  rehearsal.obtainLogin(),
                  options.consent().conflictTokens()),
              consent);
      if (status == ExitStatus.DONE && !options.dryRun()) {
        cli.report(
            "cli.restore.rehearsed",
            quoted,
            TypedConfirmation.ofRestoredCopy(rehearsal.spec()).expected());
      }
      return status;
    }
  }

  private NewMachines machines(ClusterSpec production) throws CliFailure, PlanningException {
    SshSpec login = production.firstNode().ssh();
    return spares.read(cli, login.identity(), login.jump());
  }

  /// The options must not name other machines than the file does.
  private ClusterSpec earlier(Path file, ClusterSpec production) throws Exception {
    ClusterSpec spec = SpecFile.of(file.toString()).read(cli);
    if (spares.areGiven() && !machines(production).areThoseOf(spec)) {
      throw new CliFailure(ExitStatus.REFUSED, "recover.rehearsal.exists", file.toString());
    }
    return spec;
  }
}
