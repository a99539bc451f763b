package futago.simulator.drbd;

import futago.simulator.machine.Call;
import futago.simulator.machine.Database;
import futago.simulator.machine.Machine;
import futago.simulator.machine.MachineServices;
import futago.simulator.machine.Service;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Stands in for `futago-record`: its service, DRBD's handler and the admission of PostgreSQL.
/// Guarded by the timeline's monitor.
final class FutagoRecord {
  static final String PATH = "/usr/local/lib/futago-record/futago-record.sh";

  private static final String STATUS = "/run/futago-record/status";
  private static final String FORCED = "/run/futago-forced";
  private static final String AWAY = "away";
  private static final Duration ROUND = Duration.ofSeconds(2);
  private static final int UNDECIDED = 1;
  private static final int PEER_IS_OUTDATED = 4;
  private static final int PEER_IS_NEWER = 6;

  private final Drbd drbd;
  private final Machine machine;
  private boolean watching;

  /// Whether this node has promised not to take over. Only this survives a reboot.
  private boolean promised;

  private volatile boolean hasLeave;
  private volatile boolean admitted;
  private volatile boolean offersLoneStart;

  FutagoRecord(Drbd drbd) {
    this.drbd = drbd;
    this.machine = drbd.machine;
    machine.onPower(_ -> {
      hasLeave = false;
      admitted = false;
      offersLoneStart = false;
    });
  }

  static String setting(Machine machine, String name) {
    String settings = machine.files().text("/usr/local/lib/futago-record/settings.sh").orElse("");
    return Pattern.compile(" " + name + "='([^']*)'")
        .matcher(settings)
        .results()
        .map(match -> match.group(1))
        .findFirst()
        .orElse("");
  }

  /// Whether the service gives a promotion score to a disk that has not met its peer.
  boolean offersLoneStart() {
    return offersLoneStart;
  }

  int run(Call call) throws InterruptedException {
    return switch (call.arguments().getFirst()) {
      case "show" -> show(call);
      case "admit" -> admit(call);
      case "fence-peer" -> fencePeer();
      default -> Machine.notModelled(call);
    };
  }

  /// An installation calls this before it starts the service, so the rounds begin here.
  private int show(Call call) {
    synchronized (drbd.timeline) {
      if (!watching) {
        watching = true;
        watch();
      }
    }
    Optional<WitnessRecord> record = WitnessRecord.reachedFrom(machine);
    record.ifPresent(found -> call.out().println("holders " + found.holders()));
    return record.isPresent() ? 0 : call.fail(1, "The record does not answer.");
  }

  private int admit(Call call) {
    boolean allowed;
    synchronized (drbd.timeline) {
      allowed = machine.files().exists(FORCED) || replica().filter(this::mayServe).isPresent();
      admitted = allowed;
    }
    if (!allowed) {
      call.out().println("Neither the peer nor the witness confirms that this disk is current");
    }
    return allowed ? 0 : 1;
  }

  private boolean mayServe(Replica replica) {
    return admitted || replica.connection.established() || standing().matches("holder|behind");
  }

  private int fencePeer() throws InterruptedException {
    synchronized (drbd.timeline) {
      if (replica().filter(each -> each.role == DiskRole.PRIMARY).isEmpty()) {
        return decideTakeover();
      }
    }
    while (machine.isOn()) {
      synchronized (drbd.timeline) {
        if (replica().filter(each -> !each.connection.established()).isEmpty()) {
          break;
        }
        if (claim() || hasLeave) {
          return PEER_IS_OUTDATED;
        }
      }
      if (standing().equals("behind") || lacksQuorum()) {
        machine.launcher().run("", "sh", "-c", "echo b >/proc/sysrq-trigger");
        break;
      }
      machine.clock().sleep(Duration.ofSeconds(1));
    }
    return UNDECIDED;
  }

  private boolean lacksQuorum() throws InterruptedException {
    return machine
        .launcher()
        .run("", "corosync-quorumtool", "-s")
        .output()
        .matches("(?s).*Quorate: *No.*");
  }

  private int decideTakeover() {
    if (machine.files().exists(FORCED) || (!promised && claim())) {
      return PEER_IS_OUTDATED;
    }
    return promised || standing().equals("behind") ? PEER_IS_NEWER : UNDECIDED;
  }

  private boolean claim() {
    Optional<WitnessRecord> granted =
        WitnessRecord.reachedFrom(machine).filter(it -> it.standingOf(name()).equals("holder"));
    granted.ifPresent(record -> record.change(name()));
    return granted.isPresent();
  }

  private void watch() {
    drbd.timeline.after(ROUND, this::watch);
    offersLoneStart = false;
    Optional<Service> service = machine.part(MachineServices.class).find("futago-record");
    if (!machine.isOn() || service.filter(Service::isRunning).isEmpty()) {
      return;
    }
    Optional<WitnessRecord> record = WitnessRecord.reachedFrom(machine);
    Optional<Replica> replica = replica();
    replica.ifPresent(each -> negotiate(each, record.isPresent()));
    if (replica.filter(each -> each.role == DiskRole.PRIMARY).isPresent()) {
      record.ifPresent(found -> report(replica.get(), found));
    } else {
      admitted = false;
      replica.ifPresent(this::checkAsStandby);
    }
    publishStatus(record);
  }

  private void negotiate(Replica replica, boolean witnessAnswers) {
    if (!replica.connection.established()) {
      return;
    }
    FutagoRecord peer = replica.peer.machine.part(Drbd.class).record;
    boolean promises = replica.role == DiskRole.SECONDARY && !witnessAnswers;
    if (promises
        || (replica.disk == Dstate.UP_TO_DATE && replica.peerDisk() == Dstate.UP_TO_DATE)) {
      promised = promises;
      peer.hasLeave = promises;
    }
  }

  /// The real service's write waits while DRBD is suspended.
  private void report(Replica replica, WitnessRecord record) {
    boolean connected = replica.connection.established();
    if (!machine.part(Database.class).isRunning()
        || !mayServe(replica)
        || (!connected && replica.waitsForFencing())) {
      return;
    }
    admitted = true;
    String peer =
        setting(
            machine, name().equals(setting(machine, "FIRST_NODE")) ? "SECOND_NODE" : "FIRST_NODE");
    boolean reachesPeer = connected && replica.peerDisk() == Dstate.UP_TO_DATE;
    if (replica.disk == Dstate.UP_TO_DATE) {
      record.change(reachesPeer ? name() + "," + peer : name());
    } else if (reachesPeer) {
      record.change(peer);
    }
  }

  private void checkAsStandby(Replica replica) {
    if (replica.connection.established() || !isWhole(replica) || machine.files().exists(FORCED)) {
      return;
    }
    if (standing().equals("behind") && replica.lastPeer == Dstate.UNKNOWN) {
      replica.disk = Dstate.OUTDATED;
      replica.note();
    }
    offersLoneStart = replica.disk == Dstate.CONSISTENT && !promised && standing().equals("holder");
  }

  private void publishStatus(Optional<WitnessRecord> record) {
    boolean isJudged =
        record.isEmpty()
            || replica().filter(each -> each.role == DiskRole.PRIMARY || isWhole(each)).isPresent();
    String withoutPromise = hasLeave ? "leave" : "none";
    String line =
        String.join(
            " ",
            machine.files().text("/proc/uptime").orElseThrow().split("\\.", 2)[0],
            isJudged ? standing() : "incomplete",
            record.map(WitnessRecord::holders).orElse("-"),
            promised ? "promised" : withoutPromise);
    machine.files().install(STATUS, line + "\n");
  }

  private static boolean isWhole(Replica replica) {
    return List.of(Dstate.UP_TO_DATE, Dstate.CONSISTENT, Dstate.OUTDATED).contains(replica.disk);
  }

  private String standing() {
    return WitnessRecord.reachedFrom(machine).map(record -> record.standingOf(name())).orElse(AWAY);
  }

  private Optional<Replica> replica() {
    return drbd.up(setting(machine, "RESOURCE"));
  }

  private String name() {
    return machine
        .files()
        .text("/usr/local/lib/futago/node-name")
        .orElse(machine.hostName())
        .strip();
  }
}
