package futago.operation.build;

import futago.command.Facts;
import futago.command.Probe;
import futago.command.UnansweredProbeException;
import futago.platform.Detection;
import futago.remote.ProbeRunner;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.stage.CommonProbes;
import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Inspects one host before a spec exists for it. The inspection is read-only and takes one round
/// trip.
public final class HostInspector {
  private static final Probe ROOT = CommonProbes.isRoot();
  private static final Probe NAME = Probe.unchecked("host-name", "uname -n");
  private static final Probe MEMORY = Probe.unchecked("memory", "grep MemTotal: /proc/meminfo");
  private static final Probe CLOCK = Probe.unchecked("clock", "date +%s");

  /// Both Debian and RPM package names. A host has only one kind.
  private static final String PACKAGES =
      "pacemaker corosync heartbeat drbd-utils kmod-drbd84 postgresql postgresql93-server";

  private static final Probe INSTALLED =
      Probe.unchecked(
          "installed",
          "if command -v dpkg-query >/dev/null; then"
              + " dpkg-query -W -f='${Status}|${Package} ${Version}\\n' "
              + PACKAGES
              + " | sed -n 's/^install ok installed|//p'; else rpm -q "
              + PACKAGES
              + " | grep -v ' '; fi; true");

  private static final List<Probe> PROBES =
      Stream.of(
              List.of(ROOT, NAME, MEMORY, CLOCK, INSTALLED, Virtualization.PROBE, Container.PROBE),
              List.of(ExpiringAddresses.PROBE, VolumeGroup.PROBE),
              BlockDevices.PROBES,
              Detection.probes())
          .flatMap(List::stream)
          .toList();

  private HostInspector() {}

  /// Inspects a host.
  ///
  /// @param clock the local clock, to measure the host's clock skew
  /// @throws RemoteException if the host cannot be probed
  public static HostReport inspect(RemoteNode node, InstantSource clock)
      throws RemoteException, InterruptedException {
    Instant before = clock.instant();
    Facts facts = ProbeRunner.runOrFail(PROBES, node);
    Instant after = clock.instant();
    Instant middle = before.plus(Duration.between(before, after).dividedBy(2));
    try {
      return report(facts, middle);
    } catch (UnansweredProbeException e) {
      throw new RemoteException(
          node.name(),
          RemoteException.Kind.PROTOCOL,
          e.userMessage(),
          Message.of("remote.untold.cure"),
          e);
    }
  }

  private static HostReport report(Facts facts, Instant asked) {
    Optional<String> container = Container.kind(facts);
    String addresses = facts.text(ExpiringAddresses.PROBE);
    return new HostReport(
        facts.node(),
        facts.text(NAME),
        Detection.os(facts).prettyName(),
        Detection.platform(facts),
        facts.yes(ROOT),
        number(facts.text(MEMORY).replaceAll("[^0-9]", "")) / 1024,
        // A container sees the disks of its host, without their contents.
        container.isPresent() ? List.of() : BlockDevices.of(facts),
        interfaces(addresses),
        ahead(facts.text(CLOCK), asked),
        facts.text(INSTALLED).lines().map(String::strip).filter(line -> !line.isEmpty()).toList(),
        Virtualization.expectsPauses(facts),
        container,
        VolumeGroup.parse(facts.text(VolumeGroup.PROBE)),
        ExpiringAddresses.parse(addresses));
  }

  private static long number(String digits) {
    return digits.matches("[0-9]{1,18}") ? Long.parseLong(digits) : 0;
  }

  /// Returns the host's clock skew. The host reports whole seconds, so its real time is half a
  /// second later on average.
  private static Duration ahead(String seconds, Instant asked) {
    if (!seconds.matches("[0-9]{1,12}")) {
      return Duration.ZERO;
    }
    Instant reported = Instant.ofEpochSecond(Long.parseLong(seconds)).plusMillis(500);
    Duration difference = Duration.between(asked, reported);
    // A difference below one second is within the measurement error.
    return difference.abs().compareTo(Duration.ofSeconds(1)) < 0 ? Duration.ZERO : difference;
  }

  /// Parses rows such as `2: eth0 inet 192.168.137.101/24 brd …`. Keeps the first IPv4 and the
  /// first IPv6 address of each interface, and skips loopback and IPv6 link-local addresses.
  private static List<HostReport.Interface> interfaces(String table) {
    var found = new LinkedHashMap<String, HostReport.Interface>();
    for (String row : table.lines().toList()) {
      String[] words = row.strip().split("\\s+");
      var list = new ArrayList<>(List.of(words));
      int inet = Math.max(list.indexOf("inet"), list.indexOf("inet6"));
      if (inet >= 1
          && inet + 1 < words.length
          && !words[1].equals("lo")
          && !words[inet + 1].startsWith("fe80:")) {
        String[] address = words[inet + 1].split("/", 2);
        // A tunnel endpoint is listed without a prefix length.
        int prefix = address.length == 2 ? (int) number(address[1]) : 32;
        found.putIfAbsent(
            words[1] + words[inet], new HostReport.Interface(words[1], address[0], prefix));
      }
    }
    return List.copyOf(found.values());
  }
}
