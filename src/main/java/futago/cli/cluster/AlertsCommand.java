package futago.cli.cluster;

import futago.cli.ask.HostKeyOption;
import futago.cli.ask.LoginPrompts;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cluster.health.AlertMessages;
import futago.cluster.model.Alerts;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterReader;
import futago.operation.action.AlertSendResult;
import futago.spec.ClusterSpec;
import futago.text.AsciiNormalizer;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago alerts`: shows the alert channels and their delivery status. Fails if any channel is
/// failing.
@Command
public final class AlertsCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final SpecFile file = new SpecFile();
  @Mixin private final HostKeyOption hostKeys = new HostKeyOption();

  @Option(names = "--test", descriptionKey = "alerts-test")
  private boolean test;

  public AlertsCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    ClusterSpec spec = file.read(cli);
    Optional<Message> targets = AlertMessages.targets(spec).filter(_ -> !test);
    targets.ifPresent(this::print);
    if (spec.alerts().channels().isEmpty()) {
      if (targets.isPresent()) {
        return ExitStatus.DONE;
      }
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.alerts.none");
    }
    AlertMessages.retirements(spec.alerts().channels()).forEach(this::print);
    try (ClusterNodes nodes = new LoginPrompts(cli, hostKeys.accept()).connectOnDemand(spec)) {
      List<Finding> failures = test ? send(spec, nodes) : list(spec, nodes);
      if (!failures.isEmpty()) {
        throw new CliFailure(
            ExitStatus.FAILED,
            failures.stream().map(each -> CliError.of(each.what(), each.remedy())).toList());
      }
      return ExitStatus.DONE;
    }
  }

  private List<Finding> list(ClusterSpec spec, ClusterNodes nodes) throws InterruptedException {
    ClusterStatus status = new ClusterReader(spec, nodes).read();
    Alerts alerts = status.alerts().orElseThrow();
    var failures = new ArrayList<Finding>();
    status.nodes().stream()
        .filter(node -> !node.answered())
        .forEach(node -> node.trouble().ifPresent(failures::add));
    alerts.ways().stream()
        .filter(channel -> channel.failure().isEmpty())
        .map(AlertMessages::of)
        .forEach(this::print);
    if (!spec.alerts().muted().isEmpty()) {
      print(Message.of("alerts.muted", String.join(", ", spec.alerts().muted())));
    }
    failures.addAll(AlertMessages.deliveryProblems(alerts));
    return failures;
  }

  private List<Finding> send(ClusterSpec spec, ClusterNodes nodes) throws InterruptedException {
    AlertSendResult result = AlertSendResult.send(spec, nodes);
    result.accepted().forEach(this::print);
    var failures = new ArrayList<>(result.failures());
    result
        .question()
        .flatMap(question ->
            cli.context()
                .prompter()
                .map(it -> it.line(cli.text("cli.alerts.come", question) + " ").orElse("")))
        .filter(answer -> !AsciiNormalizer.text(answer).matches("(?i)y|yes|はい"))
        .ifPresent(_ -> failures.add(AlertSendResult.NOT_RECEIVED));
    return failures;
  }

  private void print(Message message) {
    cli.out(cli.texts().format(message));
  }
}
