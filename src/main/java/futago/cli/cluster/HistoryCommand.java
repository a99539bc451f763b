package futago.cli.cluster;

import futago.cli.ask.HostKeyOption;
import futago.cli.ask.LoginPrompts;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cluster.client.Availability;
import futago.cluster.health.History;
import futago.cluster.health.Incident;
import futago.cluster.model.HistoryLogs;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.HistoryReader;
import futago.slide.Durations;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.text.TerminalText;
import java.time.Duration;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/// `futago history`: the outages and failovers that the nodes have recorded, and the availability.
@Command
public final class HistoryCommand implements Callable<Integer> {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx");

  private final Cli cli;

  @Mixin private final SpecFile file = new SpecFile();
  @Mixin private final HostKeyOption hostKeys = new HostKeyOption();

  @Option(names = "--json", descriptionKey = "history-json")
  private boolean json;

  public HistoryCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    ClusterSpec spec = file.read(cli);
    HistoryLogs logs;
    try (ClusterNodes nodes = new LoginPrompts(cli, hostKeys.accept()).connectOnDemand(spec)) {
      logs = new HistoryReader(spec, nodes, cli.context().clock()).read();
    }
    if (logs.read().isEmpty()) {
      throw logs.errors().isEmpty()
          ? new CliFailure(ExitStatus.FAILED, "cli.history.unrecorded")
          : new CliFailure(
              ExitStatus.FAILED,
              logs.errors().stream().map(each -> CliError.of(each.what(), each.remedy())).toList());
    }
    if (logs.read().size() < logs.nodes().size()) {
      cli.report("history.partial", logs.read().getFirst());
    }
    History history = History.of(logs);
    if (json) {
      cli.out(
          TerminalText.json(
              JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(history)));
    } else {
      printIncidents(history);
      printAvailability(history);
    }
    return ExitStatus.DONE;
  }

  private void printIncidents(History history) {
    cli.out(cli.text("history.heading"));
    if (history.incidents().isEmpty()) {
      cli.out("  " + cli.text("history.none"));
    }
    for (Incident incident : history.incidents()) {
      cli.out(
          "  "
              + TIME.format(incident.start().atZone(cli.context().clock().getZone()))
              + "  "
              + cli.texts().format(incident.describe()));
    }
  }

  private void printAvailability(History history) {
    cli.out("");
    cli.out(cli.text("history.availability"));
    history.availability().forEach(uptime -> cli.out("  " + cli.texts().format(uptime.describe())));
    cli.out("");
    for (Availability target : Availability.values()) {
      List<Message> verdicts =
          history.availability().stream()
              .map(uptime ->
                  Message.of(uptime.reaches(target.percent()) ? "history.met" : "history.missed"))
              .toList();
      String allowed = Durations.format(Duration.ofMillis(target.downMillis()), cli.texts());
      cli.out(
          "  %8s  %s"
              .formatted(
                  target.percent() + " %",
                  cli.text(
                      "cli.history.target", allowed, verdicts.getFirst(), verdicts.getLast())));
    }
  }
}
