package futago.endtoend;

import futago.command.Run;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Injects failures while a client inserts rows, and measures the client's downtime.
final class Outages implements AutoCloseable {
  static final String PASSWORD = "secret";

  /// A failure injected on the active host.
  enum Failure {
    /// A planned switchover.
    SWITCHOVER,
    POWER_OFF,
    /// PostgreSQL is killed at a random point between two monitor checks.
    KILL,
    /// Corosync is suspended for 2, 5 and 10 s in rotation. This usually causes no outage.
    FREEZE,
    /// PostgreSQL and all its children are suspended at a random point between two monitor checks.
    HANG,
    /// The switch port for clients drops all packets, and the hosts still communicate.
    CLIENT_PORT;

    static final List<Failure> USUAL = List.of(SWITCHOVER, POWER_OFF, KILL);
  }

  /// The number of acknowledged rows, and those of them that were lost.
  record Rows(int acknowledged, Set<Long> lost) {}

  private final TwoHosts hosts;
  private final Contender contender;
  private final ClientRun client;
  private final Iterator<Integer> freezes =
      Stream.generate(() -> List.of(2, 5, 10)).flatMap(List::stream).iterator();
  private final Random random = new Random(Long.getLong("futago.seed", 22));

  /// @param contender a healthy cluster
  Outages(TwoHosts hosts, Contender contender, Path directory) throws Exception {
    this.hosts = hosts;
    this.contender = contender;
    client =
        ClientRun.start(
            hosts.network()::inNetwork,
            directory,
            contender.address(),
            PASSWORD,
            "postgres",
            10,
            1);
    Instant started = Instant.now();
    contender.awaitCondition("rows are written", () -> client.servedSince(started).isPresent());
  }

  /// Injects the failure and waits until the cluster is healthy again.
  ///
  /// @return how long no row was acknowledged
  Duration after(Failure failure) throws Exception {
    String active = contender.active();
    if (failure == Failure.KILL || failure == Failure.HANG) {
      TimeUnit.MILLISECONDS.sleep(random.nextInt(10_000));
    }
    Instant moment = Instant.now();
    switch (failure) {
      case SWITCHOVER -> contender.switchOver();
      case POWER_OFF -> hosts.powerOff(active);
      case KILL ->
          hosts
              .host(active)
              .sh("kill -9 $(head -n 1 %s/postmaster.pid)".formatted(contender.dataDirectory()));
      case HANG -> hosts.host(active).sh("pkill -STOP -x postgres");
      case CLIENT_PORT -> hosts.breakClientPort(active);
      case FREEZE ->
          hosts
              .host(active)
              .sh(
                  "pkill -STOP -x corosync; sleep %d; pkill -CONT -x corosync"
                      .formatted(freezes.next()));
    }
    if (failure == Failure.FREEZE) {
      contender.awaitHealthy();
      return client.outageSince(moment).orElse(Duration.ZERO);
    }
    contender.awaitCondition("served again", () -> client.outageSince(moment).isPresent());
    Optional<Duration> outage = client.outageSince(moment);
    switch (failure) {
      case POWER_OFF -> {
        hosts.powerOn(active);
        contender.boot(active);
      }
      case HANG -> hosts.host(active).sh("pkill -CONT -x postgres || true");
      case CLIENT_PORT -> hosts.repairClientPort();
      default -> {}
    }
    contender.awaitHealthy();
    return outage.orElseThrow();
  }

  /// Stops the client and checks which acknowledged rows are missing.
  Rows rows() throws Exception {
    close();
    Set<Long> acknowledged = client.acknowledged();
    String there =
        hosts
            .host(contender.active())
            .run(Run.as("postgres", "psql", "-XAtc", "SELECT n FROM client_rows"))
            .output();
    var lost = new TreeSet<>(acknowledged);
    lost.removeAll(
        there
            .lines()
            .filter(line -> line.matches("[0-9]+"))
            .map(Long::valueOf)
            .collect(Collectors.toSet()));
    return new Rows(acknowledged.size(), lost);
  }

  @Override
  public void close() throws java.io.IOException {
    client.close();
  }
}
