package futago.stage.pacemaker;

import futago.command.FileMode;
import futago.command.Probe;
import futago.command.WriteFile;
import futago.platform.MembershipLayer;
import futago.platform.ResourceNames;
import futago.spec.ClusterSpec;
import futago.spec.IpKind;
import futago.spec.NodeSpec;
import futago.stage.Entry;
import futago.stage.Names;
import futago.stage.PlanInput;
import futago.stage.PowerSwitch;
import java.util.List;
import java.util.Map;

/// Writes Pacemaker's configuration (slides "Pacemakerの設定" to "PostgreSQLグループリソースの設定") as a file of
/// its own on both nodes. What differs from the slides with Heartbeat:
/// - `on-fail`, because Pacemaker ignores the slides' `on_fail` without a word;
/// - no `monitor_user` and `monitor_password`: the monitor connects locally as postgres.
///
/// What differs with Corosync besides, and why:
/// - `clone … promotable` for `ms`, which Pacemaker 3 refuses;
/// - `no-quorum-policy="stop"` for `ignore`: Corosync's `two_node` keeps the survivor of a failure
///   quorate, and a node that starts alone, perhaps with old data, waits for the other;
/// - it notices more, and sooner;
/// - `load-threshold`: by itself Pacemaker does one thing after the other where the load is above
///   80 % of the processors, which a busy database has just when a failover must not take longer;
/// - a `pg_ctl` wrapper that reports a failed start immediately and kills a server that does not
///   stop, and a `psql` wrapper that detects a dead or hung server.
record Configuration(PlanInput input) {
  Entry step() {
    String file = Names.resources(input.platform());
    WriteFile configuration = WriteFile.text(file, text(file));
    if (input.platform().membership() == MembershipLayer.COROSYNC) {
      return Entry.of("pacemaker.configuration")
          .asks(namesAnInterface(file))
          .runs(
              WriteFile.text(
                  ResourceNames.PROCESS_FUNCTIONS,
                  input.configuration("postgres-processes.sh", Map.of())),
              own(ResourceNames.STARTER, "pg_ctl"),
              own(ResourceNames.LOOKER, "psql"),
              configuration);
    }
    // A resource whose parameters change starts anew there, and with it what depends on it.
    return Entry.of("pacemaker.slides-configuration")
        .asks(namesAnInterface(file))
        .missingIf(
            seen -> commonInterface().isEmpty() && seen.yes(namesAnInterface(file)),
            "stage.missing.restart-for-interface",
            input.spec().virtualIp().address())
        .runs(configuration);
  }

  private static Probe namesAnInterface(String file) {
    return Probe.yesOrNo("crm-nic", "[ -e %1$s ] || exit 1; grep -q ' nic=' %1$s".formatted(file));
  }

  /// A program of ours in front of PostgreSQL's of the same name.
  private WriteFile own(String path, String program) {
    return WriteFile.text(
            path,
            input.configuration(
                program + ".sh",
                Map.of(
                    "program", input.postgresql(program), "fullDiskKiB", GuardFiles.FULL_DISK_KIB)))
        .with(FileMode.EXECUTABLE);
  }

  private String text(String file) {
    ClusterSpec spec = input.spec();
    return input.configuration(
        "pgsql." + input.platform().shell().language(),
        Map.ofEntries(
            Map.entry("file", file),
            Map.entry("resource", spec.drbd().resource()),
            Map.entry("device", spec.drbd().device()),
            Map.entry("mount", spec.drbd().mount()),
            Map.entry("virtualIp", spec.virtualIp().address()),
            Map.entry("six", IpKind.of(spec.virtualIp().address()) == IpKind.SIX),
            Map.entry("nic", commonInterface()),
            Map.entry("prefix", spec.virtualIp().prefix()),
            Map.entry("pgctl", input.postgresql("pg_ctl")),
            Map.entry("starter", ResourceNames.STARTER),
            Map.entry("looker", ResourceNames.LOOKER),
            Map.entry("psql", input.postgresql("psql")),
            Map.entry("data", input.dataDirectory()),
            Map.entry("port", spec.postgresql().port()),
            Map.entry("fenced", spec.hasPowerSwitches()),
            Map.entry("switches", spec.hasPowerSwitches() ? switches() : List.of())));
  }

  private List<Map<String, Object>> switches() {
    return input.spec().nodes().stream()
        .map(PowerSwitch::of)
        .map(
            each ->
                Map.<String, Object>of(
                    "device", each.device(),
                    "node", each.node().name(),
                    "agent", each.spec().agent(),
                    "parameters",
                        String.join(" ", each.parameters(input.platform().shell()::quoted))))
        .toList();
  }

  /// The interface for the virtual IP, if it is the one of the nodes' own addresses and both call
  /// it the same; else none, and the agent takes the one that has the address's network.
  private List<String> commonInterface() {
    if (!input.spec().clientsShareNetwork()) {
      return List.of();
    }
    List<String> names =
        input.spec().nodes().stream().map(NodeSpec::interfaceName).distinct().toList();
    return names.size() == 1 ? names : List.of();
  }
}
