package futago.cli.operations;

import futago.cli.context.Cli;
import futago.cli.plan.ConsentOptions;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.operation.TypedConfirmation.Subject;
import futago.operation.verify.VerifyDisks;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago verify-disks`: compares the two disks, and repairs the standby's on request.
@Command
public final class VerifyDisksCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final OperationOptions options = new OperationOptions();

  @Option(names = "--repair", descriptionKey = "verify-repair")
  private boolean repair;

  public VerifyDisksCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    ConsentOptions consent = options.consent();
    Optional<String> standby = consent.answersFor(Subject.NODE).stream().findFirst();
    try (var runner = new OperationRunner(cli, options)) {
      return runner.showingCommands().run(new VerifyDisks(repair, standby), consent);
    }
  }
}
