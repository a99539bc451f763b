package futago.cli.operations;

import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.operation.ClusterContext;
import futago.operation.update.NodeUpdates;
import futago.operation.update.PackageUpdate;
import futago.operation.update.PendingUpdates;
import futago.operation.update.RollingUpdate;
import futago.remote.RemoteException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/// `futago update`: lists or installs the pending updates of the cluster's machines.
@Command
public final class UpdateCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final OperationOptions options = new OperationOptions();

  @Option(names = "--check", descriptionKey = "update-check")
  private boolean check;

  public UpdateCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    try (var runner = new OperationRunner(cli, options)) {
      return check ? list(runner.cluster()) : runner.run(new RollingUpdate(), options.consent());
    }
  }

  private int list(ClusterContext cluster)
      throws CliFailure, RemoteException, InterruptedException {
    ClusterStatus status = cluster.status();
    Optional<Finding> unsupported = PendingUpdates.unsupported(status);
    if (unsupported.isPresent()) {
      throw new CliFailure(
          ExitStatus.REFUSED,
          List.of(CliError.of(unsupported.get().what(), unsupported.get().remedy())));
    }
    PendingUpdates pending = PendingUpdates.read(cluster, status);
    if (options.json()) {
      cli.out(JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(pending));
      return ExitStatus.DONE;
    }
    for (NodeUpdates node : pending.machines()) {
      cli.out(cli.texts().format(node.summary()));
      Stream.concat(node.packages().stream().map(PackageUpdate::describe), node.notes().stream())
          .forEach(line -> cli.out("  " + cli.texts().format(line)));
    }
    pending.witnessFailure().map(cli.texts()::format).ifPresent(cli::out);
    return ExitStatus.DONE;
  }
}
