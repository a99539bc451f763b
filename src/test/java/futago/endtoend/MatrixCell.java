package futago.endtoend;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// One fault on one node.
///
/// @param fault its name
/// @param onActive whether it hits the active node or the standby
/// @param inject the call of `faults.sh` that causes it
/// @param remove the call that removes it; empty if it ends by itself
/// @param observed how long it is observed before the client must be able to write
/// @param outcome what must happen meanwhile
record MatrixCell(
    String fault,
    boolean onActive,
    String inject,
    String remove,
    Duration observed,
    Outcome outcome) {
  /// What must happen while the fault is present. No acknowledged row may be lost in any case.
  enum Outcome {
    /// The client can write, on either node.
    AVAILABLE,
    /// The client can write to a new PostgreSQL process, on either node.
    RESTART,
    /// The client can write, and the database has moved to the peer.
    FAILOVER,
    /// The client can write, and the postmaster has not been restarted.
    UNDISTURBED,
    /// Neither node could accept writes, and the database does not move.
    UNAVAILABLE
  }

  /// As `remove`: the node is reset, as after replacing its system disk.
  static final String POWER_CYCLE = "power-cycle";

  /// As `inject` and `remove`: the lab's switch disables the node's client port. The node's
  /// interface keeps its carrier.
  static final String SWITCH_PORT = "switch-port";

  /// As `remove`: the fault removes itself, because SSH might not work meanwhile. The last word of
  /// `inject` says after how many seconds.
  static final String EXPIRES = "expires";

  private static final List<String> DAEMONS =
      List.of(
          "corosync",
          "pacemakerd",
          "pacemaker-based",
          "pacemaker-controld",
          "pacemaker-execd",
          "pacemaker-attrd",
          "pacemaker-schedulerd",
          "pacemaker-fenced",
          "futago-guard",
          "futago-health",
          "futago-alert");

  /// The whole matrix. PostgreSQL and its file system exist only on the active node.
  static List<MatrixCell> all() {
    var cells = new Cells();
    cells.fault("postgres-frozen", "freeze_daemon postgres", "thaw_daemon", 15);
    cells.active(Outcome.RESTART);
    cells.fault("postgres-killed", "kill_daemon postgres", "", 5);
    cells.active(Outcome.RESTART);
    cells.fault("postgres-terminated", "terminate_postmaster", "", 20);
    cells.active(Outcome.RESTART);
    cells.fault("client-port-silent", SWITCH_PORT, SWITCH_PORT, 20);
    cells.active(Outcome.FAILOVER).standby(Outcome.UNDISTURBED);
    cells.fault("data-disk-full", "fill_data_disk", "free_data_disk", 45);
    cells.active(Outcome.UNAVAILABLE);
    cells.fault("data-disk-failing", "fail_data_disk", "reattach_data_disk", 20);
    cells.active(Outcome.FAILOVER).standby(Outcome.UNDISTURBED);
    cells.fault("data-disk-hung", "hang_data_disk", "resume_data_disk", 45);
    cells.active(Outcome.FAILOVER).standby(Outcome.UNDISTURBED);
    cells.fault("unmount-blocked", "block_unmount", "", 30);
    cells.active(Outcome.FAILOVER);
    cells.fault("client-link-down", "lose_carrier client 100", EXPIRES, 30);
    cells.active(Outcome.FAILOVER).standby(Outcome.UNDISTURBED);
    cells.fault("client-link-lossy", "lose_packets client 20 70", EXPIRES, 45);
    cells.both(Outcome.AVAILABLE);
    cells.fault("replication-link-down", "lose_carrier replication 60", EXPIRES, 30);
    cells.both(Outcome.UNDISTURBED);
    cells.fault("replication-link-lossy", "lose_packets replication 20 70", EXPIRES, 45);
    cells.both(Outcome.UNDISTURBED);
    cells.fault("connections-exhausted", "exhaust_connections 70", EXPIRES, 50);
    cells.active(Outcome.UNDISTURBED);
    cells.fault("memory-exhausted", "exhaust_memory", "free_memory", 40);
    cells.both(Outcome.AVAILABLE);
    cells.fault("backend-out-of-memory", "start_huge_query", "await_recovery_in_place", 40);
    cells.active(Outcome.UNDISTURBED);
    cells.fault("clock-forward", "shift_clock +5", "shift_clock -5", 20);
    cells.both(Outcome.UNDISTURBED);
    cells.fault("reboot", "reboot_cleanly", "", 20);
    cells.active(Outcome.FAILOVER).standby(Outcome.UNDISTURBED);
    cells.fault("system-disk-full", "fill_system_disk", "free_system_disk", 30);
    cells.both(Outcome.AVAILABLE);
    cells.fault("system-disk-hung", "hang_system_disk 100", EXPIRES, 60);
    cells.both(Outcome.AVAILABLE);
    cells.fault("system-disk-failing", "fail_system_disk", POWER_CYCLE, 40);
    cells.active(Outcome.FAILOVER).standby(Outcome.UNDISTURBED);
    for (String daemon : DAEMONS) {
      cells.fault(daemon + "-killed", "kill_daemon " + daemon, "", 15);
      cells.both(Outcome.AVAILABLE);
      cells.fault(daemon + "-frozen", "freeze_daemon " + daemon, "thaw_daemon", 45);
      cells.both(Outcome.AVAILABLE);
    }
    return List.copyOf(cells.list);
  }

  /// The cell with that name, such as `postgres-frozen/active`.
  static MatrixCell named(String name) {
    return all().stream().filter(cell -> cell.name().equals(name)).findFirst().orElseThrow();
  }

  String name() {
    return fault + (onActive ? "/active" : "/standby");
  }

  /// Whether the fault ends automatically after its {@link #lifetime}.
  boolean removesItself() {
    return remove.equals(EXPIRES);
  }

  Duration lifetime() {
    return Duration.ofSeconds(Long.parseLong(inject.substring(inject.lastIndexOf(' ') + 1)));
  }

  /// Collects the cells: first a fault, then its outcome on each node.
  private static final class Cells {
    private final List<MatrixCell> list = new ArrayList<>();
    private String fault = "";
    private String inject = "";
    private String remove = "";
    private Duration observed = Duration.ZERO;

    void fault(String name, String injection, String removal, int observedSeconds) {
      fault = name;
      inject = injection;
      remove = removal;
      observed = Duration.ofSeconds(observedSeconds);
    }

    Cells active(Outcome outcome) {
      list.add(new MatrixCell(fault, true, inject, remove, observed, outcome));
      return this;
    }

    void standby(Outcome outcome) {
      list.add(new MatrixCell(fault, false, inject, remove, observed, outcome));
    }

    void both(Outcome outcome) {
      active(outcome).standby(outcome);
    }
  }
}
