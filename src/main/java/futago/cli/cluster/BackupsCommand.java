package futago.cli.cluster;

import futago.cli.ask.HostKeyOption;
import futago.cli.ask.LoginPrompts;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.SheetFile;
import futago.cluster.health.BackupFindings;
import futago.cluster.health.BackupMessages;
import futago.cluster.health.ClusterHealth;
import futago.cluster.health.StatusText;
import futago.cluster.model.Backups;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterReader;
import futago.operation.ClusterContext;
import futago.spec.ClusterSpec;
import futago.text.TerminalText;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// `futago backups`: lists the backups and the recoverable time range. Fails if the backups have a
/// problem.
@Command
public final class BackupsCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final SpecFile file = new SpecFile();
  @Mixin private final HostKeyOption hostKeys = new HostKeyOption();

  @Option(names = "--json", descriptionKey = "backups-json")
  private boolean json;

  @Option(names = "--sheet", paramLabel = "FILE", descriptionKey = "backups-sheet")
  private Optional<Path> sheet = Optional.empty();

  public BackupsCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    ClusterSpec spec = file.read(cli);
    if (spec.backup().isEmpty()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.backup.none");
    }
    try (ClusterNodes nodes = new LoginPrompts(cli, hostKeys.accept()).connectOnDemand(spec)) {
      if (sheet.isPresent()) {
        var cluster = new ClusterContext(spec, nodes, cli.context().clock(), 1);
        new SheetFile(cli, cluster).write(sheet.get());
        return ExitStatus.DONE;
      }
      ClusterStatus status = new ClusterReader(spec, nodes).read();
      Backups backups = status.backups().orElseThrow();
      print(backups);
      List<Finding> findings =
          backups.activeNode().isEmpty()
              ? ClusterHealth.of(status).findings()
              : BackupFindings.of(backups, status.taken());
      if (backups.activeNode().isEmpty() || !findings.isEmpty()) {
        throw new CliFailure(
            ExitStatus.FAILED,
            findings.stream().map(each -> CliError.of(each.what(), each.remedy())).toList());
      }
      return ExitStatus.DONE;
    }
  }

  private void print(Backups backups) {
    if (json) {
      var mapper = new JsonMapper();
      ObjectNode all = mapper.valueToTree(backups);
      all.set("reach", mapper.valueToTree(backups.recoveryRanges()));
      cli.out(TerminalText.json(all.toPrettyString()));
      return;
    }
    cli.out(backups.to());
    backups
        .made()
        .forEach(backup -> cli.out("  " + cli.texts().format(BackupMessages.row(backups, backup))));
    cli.out("");
    new StatusText(cli.texts()::format, cli.context().clock().getZone())
        .backups(backups)
        .forEach(cli::out);
  }
}
