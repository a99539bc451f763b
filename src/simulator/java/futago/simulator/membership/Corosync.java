package futago.simulator.membership;

import static java.nio.charset.StandardCharsets.UTF_8;

import futago.simulator.machine.Addresses;
import futago.simulator.machine.Call;
import futago.simulator.machine.FileEntry;
import futago.simulator.machine.Machine;
import futago.simulator.machine.PacketFilter;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Corosync 3 on a machine, with knet and votequorum.
public final class Corosync extends Membership {
  static final String CONFIGURATION = "/etc/corosync/corosync.conf";
  static final String KEY = "/etc/corosync/authkey";

  /// The UDP port of link 0. Each further link uses the next port.
  static final int PORT = 5405;

  /// The consensus timeout for a new membership, as a multiple of the token timeout.
  private static final double CONSENSUS = 1.2;

  private Optional<CorosyncConf> running = Optional.empty();
  private CorosyncConf.Node self = new CorosyncConf.Node("", "", List.of());
  private byte[] key = new byte[0];
  private boolean sawAll;
  private Optional<Qdevice> qdevice = Optional.empty();
  private boolean witnessed;

  /// @param wire the shared channel over which the machines communicate
  public Corosync(Machine machine, MembershipWire wire) {
    super(machine, wire, "/run/corosync.pid");
    wire.join(this);
  }

  @Override
  public int start(Call call) throws InterruptedException {
    synchronized (wire.timeline()) {
      if (running.isPresent()) {
        return 0;
      }
      try {
        CorosyncConf file = file();
        self =
            file.nodes().stream()
                .filter(each -> machine.part(Addresses.class).has(each.address()))
                .findFirst()
                .orElseThrow(() ->
                    new ConfigurationError(
                        "No valid name found for local host: nodelist has no address of it"));
        key = file.encrypted() ? content(KEY) : new byte[0];
        running = Optional.of(file);
        sawAll = file.nodes().size() == 1;
        members = Set.of(self.name());
        writePid(call);
      } catch (ConfigurationError e) {
        call.err().println("corosync[" + call.process().pid() + "]:   [MAIN  ] " + e.getMessage());
        return 1;
      }
      followers.forEach(Follower::started);
      followers.forEach(Follower::changed);
    }
    wire.timeline().sleep(Duration.ofSeconds(1));
    return 0;
  }

  private CorosyncConf file() throws ConfigurationError {
    return CorosyncConf.parse(new String(content(CONFIGURATION), UTF_8));
  }

  private byte[] content(String path) throws ConfigurationError {
    return machine
        .files()
        .find(path)
        .map(FileEntry::content)
        .orElseThrow(
            () -> new ConfigurationError("Could not open " + path + ": No such file or directory"));
  }

  /// Reloads the configuration on all members (corosync-cfgtool(8), `-R`).
  void reload() throws ConfigurationError {
    takeOver(file());
    for (Corosync other : others()) {
      if (members.contains(other.localName())) {
        other.takeOver(other.file());
      }
    }
  }

  private void takeOver(CorosyncConf file) throws ConfigurationError {
    running = Optional.of(configuration().withLinksOf(file));
    self = configuration().nodes().stream().filter(self::is).findFirst().orElseThrow();
  }

  /// The other running Corosync instances, reachable or not.
  private List<Corosync> others() {
    return wire.others(Corosync.class, this).stream().filter(Corosync::runs).toList();
  }

  @Override
  public int stop(Call call) throws InterruptedException {
    if (isRunning()) {
      leave(Duration.ZERO);
    }
    return 0;
  }

  @Override
  boolean runs() {
    return running.isPresent();
  }

  @Override
  void forget() {
    running = Optional.empty();
  }

  @Override
  void beat() {
    if (running.isEmpty()) {
      return;
    }
    CorosyncConf configuration = configuration();
    Instant now = wire.timeline().now();
    Duration timeout =
        Duration.ofMillis((long) (configuration.token().toMillis() * (1 + CONSENSUS)));
    var seen = new TreeSet<>(Set.of(self.name()));
    for (CorosyncConf.Node peer : configuration.nodes()) {
      if (peer.is(self)) {
        continue;
      }
      if (IntStream.range(0, configuration.links()).anyMatch(link -> hears(peer, link))) {
        hearing.heard(peer.name());
      } else {
        hearing.silent(peer.name(), now, timeout);
      }
      if (hearing.isAlive(peer.name())) {
        seen.add(peer.name());
      }
    }
    boolean vote = hasWitness(seen);
    boolean newQuorum =
        !sawAll
            && seen.size() == configuration.nodes().size()
            && (vote || configuration.witness().isEmpty());
    sawAll |= newQuorum;
    if (newQuorum || vote != witnessed || !seen.equals(members)) {
      members = seen;
      witnessed = vote;
      followers.forEach(Follower::changed);
    }
  }

  /// Whether a peer is reachable on the given link.
  boolean hears(CorosyncConf.Node peer, int link) {
    String address = peer.addresses().get(link);
    return others().stream()
        .filter(other -> other.self.addresses().contains(address))
        .filter(other -> Arrays.equals(other.key, key) && isOfOurCluster(other))
        .filter(other -> other.configuration().nodes().stream().anyMatch(self::is))
        .filter(other -> wire.network().connects(machine, other.machine, address))
        .anyMatch(other ->
            letsIn(machine, link, address)
                && letsIn(other.machine, link, self.addresses().get(link)));
  }

  private boolean isOfOurCluster(Corosync other) {
    return other.configuration().name().equals(configuration().name());
  }

  private static boolean letsIn(Machine machine, int link, String from) {
    return machine.part(PacketFilter.class).lets("udp", PORT + link, from);
  }

  /// The active configuration.
  CorosyncConf configuration() {
    return running.orElseThrow();
  }

  CorosyncConf.Node self() {
    return self;
  }

  @Override
  public String localName() {
    return self.name();
  }

  @Override
  public String idOf(String node) {
    return running.map(CorosyncConf::nodes).orElse(List.of()).stream()
        .filter(each -> each.name().equals(node))
        .map(CorosyncConf.Node::id)
        .findFirst()
        .orElse("");
  }

  @Override
  public boolean answers() {
    return running.isPresent();
  }

  @Override
  public boolean quorate() {
    if (running.isEmpty()) {
      return false;
    }
    boolean enough = configuration().twoNode() || votes() * 2 > expectedVotes();
    return enough && (sawAll || !configuration().waitForAll());
  }

  int expectedVotes() {
    return configuration().nodes().size() + (configuration().witness().isPresent() ? 1 : 0);
  }

  int votes() {
    return members.size() + (witnessed ? 1 : 0);
  }

  /// Registers the `corosync-qdevice` daemon that supplies the witness's vote.
  void countOn(Qdevice device) {
    qdevice = Optional.of(device);
  }

  /// Whether the witness votes for this node's partition. If both partitions reach the witness, the
  /// one that has the database mounted wins; otherwise the lowest node ID wins.
  private boolean hasWitness(Set<String> part) {
    return isHeardByWitness()
        && others().stream()
            .filter(other -> other.isHeardByWitness() && isOfOurCluster(other))
            .filter(other -> !part.contains(other.localName()))
            .noneMatch(other -> other.rank().compareTo(rank()) < 0);
  }

  private boolean isHeardByWitness() {
    return qdevice.filter(Qdevice::isHeard).isPresent();
  }

  private String rank() {
    boolean serves = machine.files().text("/proc/mounts").orElse("").contains("/dev/drbd");
    return (serves ? "0 " : "1 ") + self.id();
  }

  /// Removes the witness from the active configuration.
  ///
  /// @param twoNode the new value of `two_node`
  void forgetWitness(boolean twoNode) {
    running = running.map(each -> each.withoutWitness(twoNode));
  }

  /// Allows quorum without ever having seen the other nodes (votequorum(5), `wait_for_all`).
  void waitForNobody() {
    sawAll = true;
    followers.forEach(Follower::changed);
  }
}
