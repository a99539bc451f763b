package futago.cli.cluster;

import futago.cli.ask.HostKeyOption;
import futago.cli.ask.LoginPrompts;
import futago.cli.ask.SpecFile;
import futago.cli.ask.TimeSpan;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cluster.health.ClusterHealth;
import futago.cluster.health.EndOfSupport;
import futago.cluster.health.FailoverEstimate;
import futago.cluster.health.FindingHelp;
import futago.cluster.health.Headline;
import futago.cluster.health.SoftwareNotice;
import futago.cluster.health.VersionNotice;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NextStep;
import futago.cluster.model.Tone;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterReader;
import futago.cluster.reading.ClusterWatch;
import futago.spec.ClusterSpec;
import futago.text.FileErrors;
import futago.text.Message;
import futago.text.TerminalText;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// `futago status`: shows the cluster status, once or continuously.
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

  /// Below the 60 s after which Nagios kills a plugin.
  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      descriptionKey = "status-timeout",
      converter = TimeSpan.class)
  private Duration timeout = Duration.ofSeconds(50);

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
    try (ClusterNodes nodes = new LoginPrompts(cli, hostKeys.accept()).connectOnDemand(spec)) {
      return watch ? watch(spec, nodes, screens) : once(spec, nodes, screens);
    }
  }

  /// Reports a wrong command line as a monitoring plugin must.
  ///
  /// @return the exit status
  public static int reportUsageError(Cli cli, Message error) {
    var line = new CheckLine(CheckLine.Level.UNKNOWN, cli.texts().format(error), "");
    cli.out(line.line());
    return line.level().status;
  }

  /// Runs `--check`. Input errors are reported as UNKNOWN, because Futago's usual exit status 2
  /// means CRITICAL to Nagios.
  private CheckLine check() throws InterruptedException {
    try {
      if (json || watch) {
        throw new CliFailure(ExitStatus.BAD_INPUT, "cli.status.check-alone");
      }
      ClusterSpec spec = file.read(cli);
      try (ClusterNodes nodes = new LoginPrompts(cli, hostKeys.accept()).connectOnDemand(spec)) {
        return checkInTime(spec, nodes);
      }
    } catch (IOException e) {
      return new CheckLine(
          CheckLine.Level.UNKNOWN, cli.text("cli.failure.io", FileErrors.reason(e)), "");
    } catch (CliFailure e) {
      return new CheckLine(
          CheckLine.Level.UNKNOWN,
          e.errors().stream()
              .map(each -> cli.texts().format(each.what()))
              .collect(Collectors.joining(" ")),
          "");
    }
  }

  /// A slow node gets a third of the time, so that the other node's answer still counts.
  private CheckLine checkInTime(ClusterSpec spec, ClusterNodes nodes) throws InterruptedException {
    var reading =
        new FutureTask<>(
            new ClusterReader(spec, nodes, InstantSource.system(), timeout.dividedBy(3))::read);
    Thread.ofVirtual().name("status").start(reading);
    try {
      return CheckLine.of(reading.get(timeout.toMillis(), TimeUnit.MILLISECONDS), cli.texts());
    } catch (TimeoutException e) {
      return new CheckLine(
          CheckLine.Level.CRITICAL,
          cli.text("cli.status.timed-out", spec.name(), timeout.toSeconds()),
          "");
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } finally {
      reading.cancel(true);
    }
  }

  private int once(ClusterSpec spec, ClusterNodes nodes, StatusScreens screens)
      throws InterruptedException {
    ClusterStatus status = new ClusterReader(spec, nodes).read();
    print(spec, status, screens);
    // With protection, the headline of a healthy cluster says this.
    if (!json
        && spec.backup().isEmpty()
        && status.groupOn().isPresent()
        && status.isManagedWithCorosync()
        && ClusterHealth.of(status).headline().summary().step() != NextStep.SET_UP_BACKUPS) {
      cli.out("");
      cli.out(cli.text("cli.backup.none"));
    }
    if (!json
        && status.groupOn().isPresent()
        && status.isManagedWithCorosync()
        && status.nodes().stream()
            .anyMatch(node -> node.hasCompleteAnswer() && node.health().isEmpty())) {
      cli.out("");
      cli.out(cli.text("cli.status.no-health"));
    }
    Headline headline = ClusterHealth.of(status).headline();
    if (!json && headline.tone() != Tone.GOOD) {
      cli.referTo(FindingHelp.of(headline.summary()));
    }
    return status.pacemaker().isPresent() ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  /// Refreshes the status until Ctrl-C, like `crm_mon`.
  private int watch(ClusterSpec spec, ClusterNodes nodes, StatusScreens screens)
      throws InterruptedException {
    try (var watched = new ClusterWatch(spec, nodes, cli.context().clock())) {
      while (true) {
        ClusterStatus status = watched.read();
        if (!json && cli.context().screen().isPresent() && !cli.context().isDumb()) {
          cli.context().out().print(CLEAR_SCREEN);
        }
        print(spec, status, screens);
        TimeUnit.SECONDS.sleep(1);
      }
    }
  }

  /// Serializes the status, with its evaluation under the keys `health` and `notices`.
  private String json(
      ClusterSpec spec, ClusterStatus status, ClusterHealth health, JsonMapper mapper) {
    ObjectNode json = mapper.valueToTree(status);
    ObjectNode judged =
        json.putObject("health")
            .put("overall", health.overall().name())
            .put("now", cli.texts().format(health.headline().summary().what()))
            .put("todo", cli.texts().format(health.headline().summary().remedy()))
            .put("clients", status.clientAccess().name())
            .put("critical", health.critical())
            .put("whole", health.healthy())
            .put("replication", health.replication().state().name());
    judged.set("nodes", mapper.valueToTree(health.nodes()));
    FailoverEstimate.of(status)
        .ifPresent(estimate -> judged.put("failoverEstimateSeconds", estimate.seconds()));
    if (health.foreign()) {
      judged.put("where", cli.texts().format(health.where()));
    }
    ArrayNode texts = json.putArray("notices");
    notices(spec, status).forEach(notice -> texts.add(cli.texts().format(notice.what())));
    return mapper.writeValueAsString(json);
  }

  private void print(ClusterSpec spec, ClusterStatus status, StatusScreens screens) {
    if (json) {
      var mapper = JsonMapper.builder();
      if (!watch) {
        mapper.enable(SerializationFeature.INDENT_OUTPUT);
      }
      cli.out(TerminalText.json(json(spec, status, screens.evaluate(status), mapper.build())));
    } else {
      screens.next(status).forEach(cli::out);
      for (Finding notice : notices(spec, status)) {
        cli.out("");
        cli.out(cli.text("support.notice", notice.what(), notice.remedy()));
      }
    }
  }

  private List<Finding> notices(ClusterSpec spec, ClusterStatus status) {
    return Stream.of(
            VersionNotice.of(status).stream(),
            SoftwareNotice.ofPacemaker(status).stream(),
            SoftwareNotice.ofLocales(spec, status).stream(),
            EndOfSupport.of(spec, status, cli.context().clock().instant()).stream())
        .flatMap(each -> each)
        .toList();
  }
}
