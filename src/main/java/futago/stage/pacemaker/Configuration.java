package futago.stage.pacemaker;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.WriteFile;
import futago.platform.MembershipLayer;
import futago.spec.ClusterSpec;
import futago.spec.IpFamily;
import futago.spec.WatchdogUse;
import futago.stage.FenceDevice;
import futago.stage.NodePaths;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes Pacemaker's configuration to a file on both nodes (slides "Pacemakerの設定" to
/// "PostgreSQLグループリソースの設定"). Differences from the slides with Heartbeat:
/// - `on-fail`, because Pacemaker silently ignores the slides' `on_fail`;
/// - no `monitor_user` and `monitor_password`, because the monitor connects locally as postgres.
///
/// Additional differences with Corosync:
/// - `clone … promotable` instead of `ms`, which Pacemaker 3 rejects;
/// - `no-quorum-policy="stop"` instead of `ignore`: Corosync's `two_node` keeps the survivor of a
///   failure quorate, and a node that starts alone, possibly with stale data, waits for its peer.
///   With a witness it is `freeze`, because the record decides whether the active node continues;
/// - monitoring detects more failures, and sooner;
/// - `load-threshold`: by default, Pacemaker serializes its actions above 80% CPU load, which would
///   slow the failover of a busy database;
/// - the resource agent `ocf:futago:pgsql`. The slides' agent needs a login shell and a successful
///   login, and it neither detects nor ends a hung server.
record Configuration(PlanInput input) {
  StepBuilder step() {
    String file = NodePaths.resources(input.platform());
    WriteFile configuration = WriteFile.text(file, text(file));
    if (input.platform().membership() == MembershipLayer.COROSYNC) {
      var files = new ArrayList<Action>(AgentFiles.files());
      files.add(configuration);
      return StepBuilder.of("pacemaker.configuration").probing(namesAnInterface(file)).runs(files);
    }
    // With Heartbeat, changing a resource's parameters restarts the resource and its dependents.
    return StepBuilder.of("pacemaker.slides-configuration")
        .probing(namesAnInterface(file))
        .missingIf(
            context -> input.virtualIpInterface().isEmpty() && context.yes(namesAnInterface(file)),
            "stage.missing.restart-for-interface",
            input.spec().virtualIp().address())
        .runs(configuration);
  }

  /// Deletes the copy of an earlier configuration, on both nodes. Only the node that loads a file
  /// keeps a copy. If the old copy stayed, a later return to that configuration would seem to be
  /// loaded already.
  StepBuilder forgetOutdatedLoad() {
    String loaded = NodePaths.loadedResources(input.platform());
    String wanted = FileScripts.digest(text(NodePaths.resources(input.platform())));
    String isOutdated =
        """
        [ -e %1$s ] || exit 1
        case $(sha256sum <%1$s) in '%2$s  -') exit 1 ;; [0-9a-f]*'  -') exit 0 ;; *) exit 2 ;; esac
        """
            .formatted(loaded, wanted);
    return StepBuilder.removal("pacemaker.outdated-load", isOutdated)
        .plannedIf(input.hosts().hasDatabase())
        .runs(Run.asRoot("rm", "-f", loaded));
  }

  private static Probe namesAnInterface(String file) {
    return Probe.yesOrNo("crm-nic", "[ -e %1$s ] || exit 1; grep -q ' nic=' %1$s".formatted(file));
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
            Map.entry("six", IpFamily.of(spec.virtualIp().address()) == IpFamily.SIX),
            Map.entry("nic", input.virtualIpInterface().stream().toList()),
            Map.entry("prefix", spec.virtualIp().prefix()),
            Map.entry("pgctl", input.postgresql("pg_ctl")),
            Map.entry("programs", input.platform().postgresqlPrograms(spec.postgresql().version())),
            Map.entry("data", input.dataDirectory()),
            Map.entry("port", spec.postgresql().port()),
            Map.entry("noQuorumPolicy", spec.witness().isPresent() ? "freeze" : "stop"),
            Map.entry("fenced", spec.hasFenceDevices()),
            Map.entry(
                "fencingDelay", spec.failover().effectiveFencingDelay(spec.witness().isPresent())),
            Map.entry("switches", spec.hasFenceDevices() ? fenceDevices() : List.of())));
  }

  /// With a watchdog behind it, a second attempt on a dead device would only delay the failover.
  /// The fencing also waits for a monitor that is under way.
  private String parameters(FenceDevice device) {
    Stream<String> singleAttempts =
        Stream.of("pcmk_reboot_retries", "pcmk_monitor_retries")
            .filter(_ -> input.watchdog() == WatchdogUse.ON)
            .filter(option -> !device.spec().options().containsKey(option))
            .map(option -> input.platform().shell().quoted(option, "1"));
    return Stream.concat(Stream.of(device.parameters(input.platform())), singleAttempts)
        .collect(Collectors.joining(" "));
  }

  /// A monitor that fails during a failover makes Pacemaker restart the dead device, and the
  /// failover waits for that. A cluster with a watchdog does not depend on its devices, so it can
  /// afford to check them rarely.
  private Duration fenceMonitorInterval() {
    return input.watchdog() == WatchdogUse.ON ? Duration.ofHours(1) : Duration.ofMinutes(1);
  }

  private List<Map<String, Object>> fenceDevices() {
    return input.spec().nodes().stream()
        .map(FenceDevice::of)
        .map(each ->
            Map.<String, Object>of(
                "device",
                each.resourceId(),
                "node",
                each.node().name(),
                "agent",
                each.spec().agent(),
                "parameters",
                parameters(each),
                "monitorSeconds",
                fenceMonitorInterval().toSeconds()))
        .toList();
  }
}
