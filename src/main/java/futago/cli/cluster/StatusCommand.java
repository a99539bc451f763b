package futago.cli.cluster;

import futago.cli.ask.HostKeyOption;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cluster.health.ClusterHealth;
import futago.cluster.health.FailoverEstimate;
import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterReader;
import futago.cluster.reading.ClusterWatch;
import futago.spec.ClusterSpec;
import futago.text.TerminalText;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// `futago status`: how the cluster is doing, once or again and again.
@Command
public final class StatusCommand implements Callable<Integer> {
  private static final String CLEAR_SCREEN = "\u001b[H\u001b[2J";

  private final Cli cli;

  @Mixin private final SpecFile file = new SpecFile();

  @Option(names = "--json", descriptionKey = "status-json")
  private boolean json;

  @Option(names = "--watch", descriptionKey = "watch")
  private boolean watch;

  @Option(names = "--check", descriptionKey = "status-check")
  private boolean check;

  @Mixin private final HostKeyOption hostKeys = new HostKeyOption();

  public StatusCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    if (check) {
      CheckLine line = check();
      cli.out(line.line());
      return line.level().status;
    }
    ClusterSpec spec = file.read(cli);
    var screens = new StatusScreens(cli);
    try (ClusterNodes nodes = new ClusterWork(cli, spec).nodes(hostKeys.accept())) {
      return watch ? watch(spec, nodes, screens) : once(spec, nodes, screens);
    }
  }

  /// The usual status for a bad file would mean CRITICAL there.
  private CheckLine check() throws InterruptedException {
    try {
      if (json || watch) {
        throw new CliFailure(ExitStatus.BAD_INPUT, "cli.status.check-alone");
      }
      ClusterSpec spec = file.read(cli);
      try (ClusterNodes nodes = new ClusterWork(cli, spec).nodes(hostKeys.accept())) {
        return CheckLine.of(new ClusterReader(spec, nodes).read(), cli.texts());
      }
    } catch (IOException e) {
      return new CheckLine(CheckLine.Level.UNKNOWN, cli.text("cli.failure.io", e.toString()), "");
    } catch (CliFailure e) {
      return new CheckLine(
          CheckLine.Level.UNKNOWN,
          e.troubles().stream()
              .map(each -> cli.texts().say(each.what()))
              .collect(Collectors.joining(" ")),
          "");
    }
  }

  private int once(ClusterSpec spec, ClusterNodes nodes, StatusScreens screens)
      throws InterruptedException {
    ClusterStatus status = new ClusterReader(spec, nodes).read();
    print(status, screens);
    if (!json
        && spec.backup().isEmpty()
        && status.groupOn().isPresent()
        && status.isManagedWithCorosync()) {
      cli.out("");
      cli.out(cli.text("cli.backup.none"));
    }
    return status.pacemaker().isPresent() ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  /// Ends only with Ctrl-C, like crm_mon.
  private int watch(ClusterSpec spec, ClusterNodes nodes, StatusScreens screens)
      throws InterruptedException {
    try (var watched = new ClusterWatch(spec, nodes, cli.context().clock())) {
      while (true) {
        ClusterStatus status = watched.read();
        if (!json && cli.context().screen().isPresent() && !cli.context().isDumb()) {
          cli.context().out().print(CLEAR_SCREEN);
        }
        print(status, screens);
        TimeUnit.SECONDS.sleep(1);
      }
    }
  }

  /// What was read, and beside it what it comes to.
  private String json(ClusterStatus status, ClusterHealth health, JsonMapper mapper) {
    ObjectNode json = mapper.valueToTree(status);
    ObjectNode judged =
        json.putObject("health")
            .put("overall", health.overall().name())
            .put("now", cli.texts().say(health.now().said().what()))
            .put("todo", cli.texts().say(health.now().said().cure()))
            .put("whole", health.whole())
            .put("replication", health.replication().state().name());
    judged.set("nodes", mapper.valueToTree(health.nodes()));
    FailoverEstimate.of(status)
        .ifPresent(estimate -> judged.put("failoverEstimateSeconds", estimate.seconds()));
    if (health.foreign()) {
      judged.put("where", cli.texts().say(health.where()));
    }
    return mapper.writeValueAsString(json);
  }

  private void print(ClusterStatus status, StatusScreens screens) {
    if (json) {
      var mapper = JsonMapper.builder();
      if (!watch) {
        mapper.enable(SerializationFeature.INDENT_OUTPUT);
      }
      cli.out(TerminalText.json(json(status, screens.judge(status), mapper.build())));
    } else {
      screens.next(status).forEach(cli::out);
    }
  }
}
