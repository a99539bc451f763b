package futago.stage;

import futago.command.Facts;
import futago.command.Probe;
import futago.platform.DiskProgram;
import futago.spec.ClusterSpec;
import futago.spec.DiskSpec;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Facts read from the hosts that affect the plan. A plan that is built without connecting uses
/// {@link #UNKNOWN}.
///
/// @param fullNames the fully qualified domain name of each node that has one
/// @param memoryMiB the memory of the smaller host
/// @param hasDatabase whether PostgreSQL is already set up
/// @param applied the spec that is in effect on the running cluster
/// @param replacement present if one of the nodes is new to the running cluster
/// @param drbdNodeIds the DRBD 9 node IDs that are in use, by node name
/// @param acceptsMd5 whether the client rules accept MD5 passwords, as they do after an import of
///   roles that have them
/// @param watchdogSeconds the timeout of the watchdog, if Futago has set one up
/// @param diskBytes the size of the smaller data disk
public record HostFacts(
    Map<String, String> fullNames,
    Optional<Long> memoryMiB,
    boolean hasDatabase,
    AppliedSpec applied,
    Optional<Replacement> replacement,
    Map<String, Integer> drbdNodeIds,
    boolean acceptsMd5,
    Optional<Integer> watchdogSeconds,
    Optional<Long> diskBytes) {
  public static final HostFacts UNKNOWN =
      new HostFacts(Map.of(), Optional.empty(), false, AppliedSpec.NONE);

  /// Prints the total memory in KiB. If it is unknown, PostgreSQL keeps its own defaults.
  private static final Probe MEMORY =
      Probe.text(
          "memory-total",
          "\\d{0,15}",
          "[ ! -e /proc/meminfo ] || sed -n 's/^MemTotal: *\\([0-9]*\\) kB/\\1/p' /proc/meminfo");

  /// Also reads `/etc/hosts`, because an earlier release put the short name first there, which
  /// hides the full name from `hostname -f`.
  private static final Probe NAMES =
      Probe.text(
          "full-names",
          "(?s).*",
          "timeout 5 hostname -f 2>/dev/null; sed 's/#.*//' /etc/hosts 2>/dev/null | grep -F"
              + " \"$(uname -n).\"; exit 0");

  private static final Probe WATCHDOG =
      Probe.yesOrNo(
          "watchdog-timeout",
          "\\d{1,3}",
          "",
          "[ -e %1$s ] || exit 1; cat %1$s || exit 2".formatted(NodePaths.WATCHDOG_TIMEOUT));

  public static final List<Probe> PROBES = List.of(MEMORY, NAMES, WATCHDOG, AppliedSpec.PROBE);

  public HostFacts {
    fullNames = Map.copyOf(fullNames);
    drbdNodeIds = Map.copyOf(drbdNodeIds);
  }

  /// Creates the facts of hosts that have always been the cluster's nodes.
  public HostFacts(
      Map<String, String> fullNames,
      Optional<Long> memoryMiB,
      boolean hasDatabase,
      AppliedSpec applied) {
    this(
        fullNames,
        memoryMiB,
        hasDatabase,
        applied,
        Optional.empty(),
        Map.of(),
        false,
        Optional.empty(),
        Optional.empty());
  }

  /// Reads the answers to [#PROBES] and [#diskSize].
  ///
  /// @param facts the probe results by node name
  /// @param active the name of the node that has the data
  public static HostFacts of(
      ClusterSpec spec, Map<String, Facts> facts, String active, boolean hasDatabase) {
    var fullNames = new HashMap<String, String>();
    facts.forEach((node, answers) ->
        fullName(node, answers.text(NAMES)).ifPresent(name -> fullNames.put(node, name)));
    Optional<Long> memory =
        facts.values().stream()
            .map(answers -> answers.text(MEMORY))
            .map(kib -> kib.isEmpty() ? 0 : Long.parseLong(kib) / 1024)
            .min(Comparator.naturalOrder())
            .filter(mib -> mib > 0);
    return new HostFacts(
        fullNames,
        memory,
        hasDatabase,
        applied(facts, active),
        Replacement.find(spec, facts),
        drbdNodeIds(facts, active),
        facts.values().stream()
            .anyMatch(answers -> AppliedSpec.acceptsMd5(answers.text(AppliedSpec.PROBE))),
        facts.values().stream()
            .filter(answers -> answers.yes(WATCHDOG))
            .map(answers -> Integer.valueOf(answers.text(WATCHDOG)))
            .findFirst(),
        diskBytes(spec, facts));
  }

  /// Prints nothing for a disk that is missing or has failed, which a later step reports. An image
  /// or a logical volume that is yet to be created has its planned size.
  public static Probe diskSize(DiskSpec disk) {
    String measure =
        "(%sblockdev --getsize64 %s) 2>/dev/null"
            .formatted(DiskProgram.locate(disk.backing()), DiskProgram.LOCATED);
    return Probe.text(
        "data-disk-bytes",
        "\\d{0,18}",
        switch (disk) {
          case DiskSpec.Image image -> "echo " + ((long) image.sizeMiB() << 20);
          case DiskSpec.Volume volume -> measure + " || echo " + volume.bytes();
          case DiskSpec.Device _ -> measure + "; exit 0";
        });
  }

  private static Optional<Long> diskBytes(ClusterSpec spec, Map<String, Facts> facts) {
    return spec.nodes().stream()
        .map(node -> facts.get(node.name()).text(diskSize(spec.diskOf(node))))
        .filter(bytes -> !bytes.isEmpty())
        .map(Long::valueOf)
        .filter(bytes -> bytes > 0)
        .min(Comparator.naturalOrder());
  }

  private static Map<String, Integer> drbdNodeIds(Map<String, Facts> facts, String active) {
    return Stream.concat(Stream.of(facts.get(active)), facts.values().stream())
        .map(answers -> AppliedSpec.drbdNodeIds(answers.text(AppliedSpec.PROBE)))
        .filter(ids -> !ids.isEmpty())
        .findFirst()
        .orElseGet(Map::of);
  }

  private static Optional<String> fullName(String node, String answer) {
    return Stream.of(answer.split("\\s+"))
        .filter(word -> word.matches("(?i)" + Pattern.quote(node) + "(\\.[a-z0-9-]{1,63}){1,9}"))
        .findFirst();
  }

  /// Returns the applied spec from the first node that has one, because a newly replaced node has
  /// none. Until Pacemaker manages the resources, every field can still change.
  private static AppliedSpec applied(Map<String, Facts> facts, String active) {
    return Stream.concat(Stream.of(facts.get(active)), facts.values().stream())
        .map(answers -> AppliedSpec.parse(answers.text(AppliedSpec.PROBE)))
        .filter(applied -> !applied.fields().isEmpty())
        .filter(applied -> applied.complete() || CommonProbes.isManaged(facts))
        .findFirst()
        .orElse(AppliedSpec.NONE);
  }
}
