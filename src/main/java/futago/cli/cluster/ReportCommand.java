package futago.cli.cluster;

import futago.cli.ask.HostKeyOption;
import futago.cli.ask.LoginPrompts;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cluster.reading.ClusterNodes;
import futago.local.FutagoVersion;
import futago.report.Report;
import futago.report.ReportFile;
import futago.report.ReportSource;
import futago.report.bundle.Bundle;
import futago.spec.ClusterSpec;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago report`: writes a printable cluster report from the nodes and the journals.
@Command
public final class ReportCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final SpecFile file = new SpecFile();

  @Option(names = "--out", paramLabel = "FILE", descriptionKey = "report-out")
  private Optional<Path> out = Optional.empty();

  @Option(names = "--markdown", paramLabel = "FILE.md", descriptionKey = "report-markdown")
  private Optional<Path> markdown = Optional.empty();

  @Option(names = "--bundle", descriptionKey = "report-bundle")
  private boolean bundle;

  @Option(names = "--offline", descriptionKey = "report-offline")
  private boolean offline;

  @Option(names = "--force", descriptionKey = "report-force")
  private boolean force;

  @Mixin private final HostKeyOption hostKeys = new HostKeyOption();

  public ReportCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws CliFailure, IOException, InterruptedException {
    ClusterSpec spec = file.read(cli);
    if (bundle) {
      return writeBundle(spec);
    }
    List<Path> files = Stream.concat(out.stream(), markdown.stream()).toList();
    if (files.isEmpty()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.report.nowhere");
    }
    for (Path each : files) {
      requireReplaceable(each);
    }
    ReportSource source = source(spec);
    ZoneId zone = cli.context().clock().getZone();
    Report report = Report.of(source, cli.texts(), zone);
    if (out.isPresent()) {
      ReportFile.write(out.get(), report.html(), force);
      cli.out(cli.text("cli.report.written", out.get().toString()));
    }
    if (markdown.isPresent()) {
      ReportFile.write(markdown.get(), report.markdown(), force);
      cli.out(cli.text("cli.report.written", markdown.get().toString()));
    }
    return ExitStatus.DONE;
  }

  private int writeBundle(ClusterSpec spec) throws CliFailure, IOException, InterruptedException {
    if (markdown.isPresent()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.report.bundle-markdown");
    }
    Path target = out.orElse(Path.of(Bundle.FILE_NAME));
    requireReplaceable(target);
    try (ClusterNodes nodes = new LoginPrompts(cli, hostKeys.accept()).connectOnDemand(spec)) {
      String text =
          Bundle.collect(
              spec,
              Optional.of(nodes).filter(_ -> !offline),
              cli.context().stateDirectory(),
              cli.context().clock());
      ReportFile.write(target, text, force);
    }
    cli.out(cli.text("report.bundle.written", target.toString()));
    return ExitStatus.DONE;
  }

  private void requireReplaceable(Path each) throws CliFailure, IOException {
    try {
      ReportFile.requireReplaceable(each, force);
    } catch (FileAlreadyExistsException e) {
      throw new CliFailure(ExitStatus.REFUSED, "cli.report.foreign", each.toString());
    }
  }

  private ReportSource source(ClusterSpec spec) throws IOException, InterruptedException {
    Path state = cli.context().stateDirectory();
    if (offline) {
      return ReportSource.offline(spec, state, cli.context().clock(), FutagoVersion.text());
    }
    try (ClusterNodes nodes = new LoginPrompts(cli, hostKeys.accept()).connectOnDemand(spec)) {
      ReportSource source =
          ReportSource.live(spec, nodes, state, cli.context().clock(), FutagoVersion.text());
      if (source.liveStatus().isEmpty()) {
        cli.err(cli.text("cli.report.unseen"));
      }
      return source;
    }
  }
}
