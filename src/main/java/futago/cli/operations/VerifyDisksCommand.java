package futago.cli.operations;

import futago.cli.ask.HostKeyOption;
import futago.cli.ask.LockOption;
import futago.cli.ask.LoginPrompts;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.OperationRunner;
import futago.cluster.model.Finding;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterReader;
import futago.engine.EventListener;
import futago.engine.RunOutcome;
import futago.operation.ClusterContext;
import futago.operation.OperationResult;
import futago.operation.OperationRun;
import futago.operation.action.DiskVerification;
import futago.operation.action.DiskVerification.Checksums;
import futago.operation.action.DiskVerification.Differences;
import futago.operation.action.DiskVerificationException;
import futago.spec.ClusterSpec;
import futago.text.AsciiNormalizer;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago verify-disks`: compares the two disks, and repairs the standby's on request.
@Command
public final class VerifyDisksCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final SpecFile file = new SpecFile();
  @Mixin private final HostKeyOption hostKeys = new HostKeyOption();
  @Mixin private final LockOption lock = new LockOption();

  @Option(names = "--repair", descriptionKey = "verify-repair")
  private boolean repair;

  @Option(names = "--overwrite", paramLabel = "NODE", descriptionKey = "verify-overwrite")
  private Optional<String> overwrite = Optional.empty();

  public VerifyDisksCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    if (overwrite.isPresent() && !repair) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.verify.overwrite-alone");
    }
    ClusterSpec spec = file.read(cli);
    try (ClusterNodes nodes = new LoginPrompts(cli, hostKeys.accept()).connectOnDemand(spec)) {
      return verify(new ClusterContext(spec, nodes, cli.context().clock(), 1), plan(spec, nodes));
    } catch (DiskVerificationException e) {
      throw OperationRunner.failure(ExitStatus.FAILED, e.why());
    }
  }

  private DiskVerification plan(ClusterSpec spec, ClusterNodes nodes)
      throws CliFailure, InterruptedException {
    DiskVerification disks;
    try {
      disks = DiskVerification.of(spec, nodes, new ClusterReader(spec, nodes).read());
    } catch (DiskVerificationException e) {
      throw OperationRunner.failure(ExitStatus.REFUSED, e.why());
    }
    if (overwrite.isPresent()) {
      requireStandby(overwrite.get(), disks);
    }
    return disks;
  }

  private int verify(ClusterContext cluster, DiskVerification disks)
      throws DiskVerificationException, CliFailure, InterruptedException {
    Differences found = compare(disks);
    if (found.kib() > 0) {
      if (!repair) {
        throw new DiskVerificationException(Finding.of("storage.differs", found.kib()));
      }
      repair(cluster, disks, found);
    }
    cli.out(cli.text("cli.verify.same"));
    return ExitStatus.DONE;
  }

  private Differences compare(DiskVerification disks)
      throws DiskVerificationException, InterruptedException {
    cli.out(cli.text("cli.verify.comparing", disks.active(), disks.standby()));
    return disks.verify();
  }

  private void repair(ClusterContext cluster, DiskVerification disks, Differences found)
      throws DiskVerificationException, CliFailure, InterruptedException {
    if (found.areas().isEmpty()) {
      throw new DiskVerificationException(
          Finding.of("storage.ranges-unknown", disks.active(), disks.standby()));
    }
    cli.out(cli.text("cli.verify.checking", found.kib(), disks.active()));
    switch (disks.checkActiveCopy()) {
      case Checksums.Bad(long pages, String example) ->
          throw OperationRunner.failure(
              ExitStatus.REFUSED,
              Finding.of(
                  "storage.active-damaged", disks.active(), disks.standby(), pages, example));
      case Checksums.Good() -> cli.out(cli.text("cli.verify.checksums-good", disks.active()));
      case Checksums.Off() ->
          cli.out(cli.text("cli.verify.checksums-off", disks.active(), disks.standby()));
    }
    if (found.locatedKib() < found.kib()) {
      cli.out(
          cli.text("cli.verify.partly-saved", disks.standby(), found.locatedKib(), found.kib()));
    }
    confirm(disks, found);
    cli.out(
        disks
            .saveStandbyBlocks(found)
            .map(directory -> cli.text("cli.verify.saved", disks.standby(), directory))
            .orElseGet(() -> cli.text("cli.verify.nothing-saved")));
    cli.out(cli.text("cli.verify.overwriting", disks.standby()));
    overwriteStandby(cluster, disks, found);
    long remaining = compare(disks).kib();
    if (remaining > 0) {
      throw new DiskVerificationException(
          Finding.of("storage.still-differs", remaining, disks.standby()));
    }
  }

  private void overwriteStandby(ClusterContext cluster, DiskVerification disks, Differences found)
      throws DiskVerificationException, InterruptedException {
    var run =
        new OperationRun(
            cluster,
            "verify-disks --repair",
            disks.overwriteStandby(cluster, found),
            lock.breakLock(),
            Optional.of(cli.context().stateDirectory()),
            EventListener.NONE);
    RunOutcome outcome = run.run();
    run.journalProblem().ifPresent(problem -> cli.err(cli.texts().format(problem)));
    switch (outcome) {
      case RunOutcome.Done _ -> {}
      case RunOutcome.Refused refused ->
          throw new DiskVerificationException(OperationResult.reasonFor(refused));
      case RunOutcome.Failed failed ->
          throw new DiskVerificationException(OperationResult.reasonFor(failed));
      case RunOutcome.Cancelled _ -> throw new InterruptedException("the repair was canceled");
    }
  }

  private void confirm(DiskVerification disks, Differences found) throws CliFailure {
    String question = cli.text("cli.verify.type-name", disks.standby(), found.kib()) + " ";
    Optional<String> typed =
        overwrite.or(() -> cli.context().prompter().flatMap(prompter -> prompter.line(question)));
    if (typed.isEmpty()) {
      throw new CliFailure(ExitStatus.REFUSED, "cli.verify.unnamed", disks.standby());
    }
    requireStandby(typed.get(), disks);
  }

  private static void requireStandby(String name, DiskVerification disks) throws CliFailure {
    if (!AsciiNormalizer.text(name).equals(disks.standby())) {
      throw new CliFailure(ExitStatus.REFUSED, "cli.verify.other-name", disks.standby());
    }
  }
}
