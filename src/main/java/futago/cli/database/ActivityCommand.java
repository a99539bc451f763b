package futago.cli.database;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Activity;
import futago.cluster.catalog.Session;
import futago.operation.database.StopSession;
import futago.slide.Durations;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago activity`: shows why the database is slow, and cancels a statement or ends a session.
@Command
public final class ActivityCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final OperationOptions options = new OperationOptions();

  @Option(names = "--cancel", paramLabel = "PID", descriptionKey = "activity-cancel")
  private Optional<Integer> cancel = Optional.empty();

  @Option(names = "--terminate", paramLabel = "PID", descriptionKey = "activity-terminate")
  private Optional<Integer> terminate = Optional.empty();

  /// The JSON output.
  private record Report(Activity now, List<Activity.Statement> slowest) {}

  public ActivityCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    if (cancel.isPresent() && terminate.isPresent()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.activity.both");
    }
    Optional<Integer> pid = cancel.or(() -> terminate);
    if (pid.isEmpty()) {
      return Listing.read(cli, options.file(), options.acceptHostKeys(), this::print);
    }
    try (var runner = new OperationRunner(cli, options)) {
      var stop = new StopSession(pid.get(), terminate.isPresent(), Optional.empty());
      return runner.showingCommands().run(stop, options.consent());
    }
  }

  private void print(ActiveServer server, Listing listing) throws Exception {
    Activity activity = Activity.read(server);
    Optional<Message> missing = activity.missingStatistics();
    if (options.json()) {
      listing.json(
          new Report(activity, missing.isPresent() ? List.of() : Activity.slowest(server)));
      return;
    }
    listing.line(activity.verdict());
    activity.gauges().forEach(gauge -> cli.out("  " + cli.texts().format(gauge)));
    printSessions(activity);
    cli.out("");
    listing.line(Message.of("activity.slowest"));
    if (missing.isPresent()) {
      cli.out("  " + cli.texts().format(missing.get()));
      return;
    }
    List<Activity.Statement> slowest = Activity.slowest(server);
    if (slowest.isEmpty()) {
      cli.out("  " + cli.text("activity.slowest.none"));
    }
    for (Activity.Statement each : slowest) {
      Message who = Message.of("activity.who", each.login(), each.database());
      printEntry(
          cli.text("activity.statement", duration(each.millis()), each.calls(), who), each.text());
    }
  }

  private void printSessions(Activity activity) {
    cli.out("");
    cli.out(cli.text("activity.sessions"));
    for (Session each : activity.sessions()) {
      printEntry(
          cli.text(
              "activity.session",
              each.pid(),
              activity.describe(each),
              duration(each.millis()),
              each.who()),
          each.statement());
    }
    cli.out(
        activity.sessions().isEmpty()
            ? "  " + cli.text("activity.sessions.none")
            : cli.text("cli.activity.stop", options.file().typed()));
  }

  private void printEntry(String head, String statement) {
    cli.out("  " + head);
    cli.out("    " + cli.style().faint(statement));
  }

  private String duration(long millis) {
    return Durations.format(Duration.ofMillis(millis), cli.texts());
  }
}
