package futago.cli.build;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cluster.health.StatusText;
import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterReader;
import futago.local.OperatingSystem;
import futago.practice.simulation.SimulatedHosts;
import futago.practice.simulation.SimulationAccess;
import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Predicate;

/// The second half of the demo: shows the status, powers off the active node, shows the failover,
/// and powers the node on again.
record DemoFailover(Cli cli, SimulatedHosts simulation, SimulationAccess access) {
  /// In simulated time. With Heartbeat's defaults, a failover takes about 45 s.
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /// Runs the failover demo.
  ///
  /// @throws CliFailure if the cluster does not reach an expected state in time
  void run() throws CliFailure, InterruptedException {
    try (var nodes = new ClusterNodes(simulation.spec(), node -> () -> access.connect(node))) {
      var reader = new ClusterReader(simulation.spec(), nodes, simulation.clock());
      ClusterStatus before = await(reader, ClusterStatus::hasFullRedundancy);
      show(before);
      String lost = before.groupOn().orElseThrow();

      announce("cli.demo.power-off", lost);
      Instant start = simulation.clock().instant();
      simulation.powerOff(lost);
      ClusterStatus survived =
          await(reader, status -> status.groupOn().filter(on -> !on.equals(lost)).isPresent());
      String survivor = survived.groupOn().orElseThrow();
      cli.out(cli.style().good(cli.text("cli.demo.failed-over", survivor, seconds(start), lost)));
      show(survived);

      announce("cli.demo.power-on", lost);
      start = simulation.clock().instant();
      simulation.powerOn(lost);
      ClusterStatus after =
          await(
              reader,
              status ->
                  status.hasFullRedundancy() && status.groupOn().equals(Optional.of(survivor)));
      cli.out(cli.style().good(cli.text("cli.demo.back", lost, seconds(start))));
      show(after);
      cli.out("");
      cli.out(cli.texts().format(overview(OperatingSystem.CURRENT)));
    }
  }

  /// Returns the first commands to try. The lab runs only on Linux.
  static Message overview(OperatingSystem system) {
    return Message.of(
        "cli.overview",
        Message.of(
            system == OperatingSystem.LINUX ? "cli.overview.lab" : "workshop.lab.other-system"));
  }

  private void announce(String key, String node) {
    cli.out("");
    cli.out(cli.style().warning(cli.text(key, node)));
    cli.context().out().flush();
  }

  private String seconds(Instant since) {
    return Long.toString(Duration.between(since, simulation.clock().instant()).toSeconds());
  }

  private void show(ClusterStatus status) {
    cli.out("");
    cli.out(cli.style().warning(cli.text("cli.demo.view")));
    new StatusText(cli.texts()::format, ZoneOffset.UTC).lines(status).forEach(cli::out);
    cli.context().out().flush();
  }

  /// Polls until the status matches the predicate.
  private ClusterStatus await(ClusterReader reader, Predicate<ClusterStatus> wanted)
      throws CliFailure, InterruptedException {
    Instant end = simulation.clock().instant().plus(TIMEOUT);
    ClusterStatus status = reader.read();
    while (!wanted.test(status)) {
      if (simulation.clock().instant().isAfter(end)) {
        show(status);
        throw new CliFailure(
            ExitStatus.FAILED, "cli.demo.stuck", Long.toString(TIMEOUT.toSeconds()));
      }
      simulation.sleep(POLL_INTERVAL);
      status = reader.read();
    }
    return status;
  }
}
