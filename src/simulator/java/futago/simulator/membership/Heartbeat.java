package futago.simulator.membership;

import futago.simulator.machine.Addresses;
import futago.simulator.machine.Call;
import futago.simulator.machine.Machine;
import futago.simulator.machine.PacketFilter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/// Heartbeat on a machine, with timings measured on a real cluster. Startup takes about ten seconds
/// with both nodes, and a single node waits for `initdead`. A node that loses power is declared
/// dead after `deadtime`. When partitions rejoin, they restart their cluster managers.
public final class Heartbeat extends Membership {
  private static final int CONFIGURATION_ERROR = 6;
  private static final Duration STARTING = Duration.ofSeconds(2);
  private static final Duration ANSWERS_AFTER = Duration.ofSeconds(2);
  private static final Duration FORMED_AFTER = Duration.ofSeconds(9);
  private static final Duration ONE_SECOND = Duration.ofSeconds(1);

  private Optional<HaCf> running = Optional.empty();
  private String key = "";
  private String name = "";
  private Instant startedAt = Instant.EPOCH;
  private Optional<Instant> allHeardAt = Optional.empty();
  private boolean answers;
  private boolean formed;

  /// @param wire the shared channel over which the machines communicate
  public Heartbeat(Machine machine, MembershipWire wire) {
    super(machine, wire, "/var/run/heartbeat.pid");
    wire.join(this);
  }

  @Override
  public int start(Call call) throws InterruptedException {
    synchronized (wire.timeline()) {
      if (running.isPresent()) {
        call.out().print("Starting High-Availability services: Done.\n\n");
        return 0;
      }
    }
    try {
      HaCf configuration = HaCf.read(machine);
      String sharedKey = AuthKeys.read(machine);
      wire.timeline().sleep(STARTING);
      synchronized (wire.timeline()) {
        running = Optional.of(configuration);
        key = sharedKey;
        name = machine.hostName();
        startedAt = wire.timeline().now();
        writePid(call);
      }
      call.out().print("Starting High-Availability services: Done.\n\n");
      return 0;
    } catch (ConfigurationError e) {
      call.out()
          .print(
              "Starting High-Availability services:  Heartbeat failure [rc=%d]. Failed.\n\n"
                  .formatted(CONFIGURATION_ERROR));
      var log = new DaemonLog(call, "heartbeat");
      e.getMessage().lines().forEach(line -> log.line("ERROR: " + line));
      log.line("ERROR: Configuration error, heartbeat not started.");
      return CONFIGURATION_ERROR;
    }
  }

  @Override
  public int stop(Call call) throws InterruptedException {
    if (isRunning()) {
      leave(ONE_SECOND);
    }
    call.out().print("Stopping High-Availability services: Done.\n\n");
    return 0;
  }

  @Override
  public int status(Call call, String service) {
    boolean runs = isRunning();
    call.out()
        .println(
            runs
                ? "heartbeat OK [pid %1$d et al] is running on %2$s [%2$s]..."
                    .formatted(call.process().pid(), name)
                : "heartbeat is stopped. No process");
    return runs ? 0 : 3;
  }

  @Override
  boolean runs() {
    return running.isPresent();
  }

  @Override
  void forget() {
    running = Optional.empty();
    allHeardAt = Optional.empty();
    answers = false;
    formed = false;
  }

  @Override
  void beat() {
    if (running.isEmpty()) {
      return;
    }
    Instant now = wire.timeline().now();
    boolean met = listen(now);
    progress(now);
    Set<String> seen = seen();
    if (met && formed) {
      members = seen;
      followers.forEach(Follower::rejoined);
    } else if (!seen.equals(members)) {
      members = seen;
      followers.forEach(Follower::changed);
    }
  }

  /// Polls all peers.
  ///
  /// @return whether a peer is back after a partition in which each side declared the other dead
  private boolean listen(Instant now) {
    boolean met = false;
    for (String peer : peers()) {
      Optional<Heartbeat> other = heard(peer);
      if (other.isPresent()) {
        met |= other.get().formed && hearing.everHeard(peer) && !hearing.isAlive(peer);
        hearing.heard(peer);
      } else {
        hearing.silent(peer, now, running.orElseThrow().deadtime());
      }
    }
    return met;
  }

  private List<String> peers() {
    return running.orElseThrow().nodes().stream().filter(each -> !each.equals(name)).toList();
  }

  /// The peer's Heartbeat, if its datagrams arrive here and pass authentication.
  private Optional<Heartbeat> heard(String peer) {
    HaCf mine = running.orElseThrow();
    return wire.others(Heartbeat.class, this).stream()
        .filter(other -> other.running.isPresent() && other.name.equals(peer))
        .filter(other -> other.key.equals(key))
        .filter(other -> other.running.get().port() == mine.port())
        .filter(other -> wire.network().connects(machine, other.machine))
        .filter(other ->
            machine
                .part(PacketFilter.class)
                .lets(
                    "udp",
                    mine.port(),
                    other.machine.part(Addresses.class).all().getFirst().address()))
        .filter(this::sendsHere)
        .findFirst();
  }

  private boolean sendsHere(Heartbeat other) {
    return other.running.orElseThrow().paths().stream()
        .anyMatch(path ->
            switch (path.getFirst()) {
              case "ucast" -> machine.part(Addresses.class).has(path.get(2));
              case "mcast" ->
                  running.orElseThrow().paths().stream()
                      .anyMatch(own -> own.get(2).equals(path.get(2)));
              default -> true;
            });
  }

  private void progress(Instant now) {
    if (allHeardAt.isEmpty() && peers().stream().allMatch(hearing::isAlive)) {
      allHeardAt = Optional.of(now);
    }
    HaCf configuration = running.orElseThrow();
    if (!answers && isDue(now, ANSWERS_AFTER, configuration.deadtime().plus(ONE_SECOND))) {
      answers = true;
      followers.forEach(Follower::started);
    }
    formed |= isDue(now, FORMED_AFTER, configuration.initdead());
  }

  private boolean isDue(Instant now, Duration afterAllHeard, Duration alone) {
    return allHeardAt.filter(at -> !now.isBefore(at.plus(afterAllHeard))).isPresent()
        || !now.isBefore(startedAt.plus(alone));
  }

  private Set<String> seen() {
    var seen = new TreeSet<String>();
    if (formed) {
      seen.add(name);
      for (String peer : peers()) {
        // An unresponsive peer keeps its last known state. A restarting peer is not a member yet.
        boolean member = heard(peer).map(other -> other.formed).orElse(members.contains(peer));
        if (member && hearing.isAlive(peer)) {
          seen.add(peer);
        }
      }
    }
    return seen;
  }

  @Override
  public String localName() {
    return name;
  }

  /// Heartbeat generates a random UUID for each installation and stores it.
  @Override
  public String idOf(String node) {
    if (!node.equals(name)) {
      return wire.others(Heartbeat.class, this).stream()
          .filter(other -> other.name.equals(node))
          .map(other -> other.idOf(node))
          .findFirst()
          .orElse("");
    }
    String file = "/var/lib/heartbeat/hb_uuid";
    Optional<String> known = machine.files().text(file);
    if (known.isEmpty()) {
      machine.files().install(file, UUID.randomUUID().toString());
    }
    return machine.files().text(file).orElseThrow();
  }

  @Override
  public boolean answers() {
    return answers;
  }

  /// A Heartbeat partition always has quorum, because there is no voting.
  @Override
  public boolean quorate() {
    return formed;
  }
}
