package futago.operation.recover;

import futago.command.Facts;
import futago.command.Probe;
import futago.command.Template;
import futago.command.UnansweredProbeException;
import futago.operation.PlanningException;
import futago.platform.Detection;
import futago.platform.Platform;
import futago.platform.program.AlertProgram;
import futago.remote.ProbeRunner;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.stage.AppliedSpec;
import futago.stage.Changes;
import futago.stage.alert.Exporters;
import futago.stage.backup.BackupProbes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What one node knows about the `cluster.json` of its cluster.
final class NodeConfiguration {
  static final Probe PROBE =
      Probe.text(
          "configuration",
          "(?s)(.*\\n)?end",
          Template.render("recover/configuration.sh", Map.of()));

  private static final Pattern SETTING = Pattern.compile("(\\S+) = '(.*)'");

  private final AppliedSpec applied;
  private final List<String> lines;
  private final Optional<PlatformName> platform;
  private final List<String> sections = new ArrayList<>();

  private NodeConfiguration(Facts facts) {
    applied = AppliedSpec.parse(facts.text(AppliedSpec.PROBE));
    lines = facts.text(PROBE).lines().toList();
    platform = Detection.platform(facts).map(Platform::name);
    if (lines.contains("fencing")) {
      sections.add("nodes[].fencing");
    }
    if (!values("witness").isEmpty()) {
      sections.add("witness");
    }
    if (facts.yes(BackupProbes.SET_UP)) {
      sections.add("backup");
    }
    if (facts.yes(AlertProgram.SET_UP)) {
      sections.add("alerts");
    }
    if (facts.yes(Exporters.SET_UP)) {
      sections.add("prometheus");
    }
  }

  static NodeConfiguration read(RemoteNode node)
      throws PlanningException, RemoteException, InterruptedException {
    var probes = new ArrayList<>(Detection.probes());
    probes.addAll(
        List.of(
            AppliedSpec.PROBE, PROBE, BackupProbes.SET_UP, AlertProgram.SET_UP, Exporters.SET_UP));
    try {
      return new NodeConfiguration(ProbeRunner.runOrFail(probes, node));
    } catch (UnansweredProbeException e) {
      throw new PlanningException(PlanningException.Kind.UNANSWERED, List.of(e.userMessage()));
    }
  }

  /// Whether Futago has configured Pacemaker's resources here.
  boolean hasCluster() {
    return applied.value("drbd.mount").isPresent();
  }

  /// Whether the node has the record of all applied fields.
  boolean hasRecord() {
    return applied.complete();
  }

  /// Whether the data disk is mounted, which has the PostgreSQL settings and the client rules.
  boolean hasData() {
    return lines.contains("mounted");
  }

  boolean hasAddress(NodeSpec node) {
    return interfaceOf(node.address()).isPresent();
  }

  /// Only a witness that Futago has set up has certificates.
  boolean hasManagedWitness() {
    return values("witness-tls").contains("required");
  }

  /// The optional sections of `cluster.json` that are in effect on the node.
  List<String> sections() {
    return List.copyOf(sections);
  }

  /// The queues of `futago-alert`, for [RecoveredChannels].
  List<String> alertQueues() {
    return values("queue");
  }

  /// Returns the fields, named as in `SpecFields`.
  Map<String, String> fields() {
    var fields = new HashMap<>(applied.fields());
    platform.ifPresent(name -> fields.put("platform", name.id()));
    if (!hasData()) {
      // The record can be older than a major upgrade.
      values("configured").forEach(version -> fields.put("postgresql.version", version));
    }
    if (!hasRecord()) {
      addUnrecorded(fields);
    }
    values("setting").stream()
        .map(SETTING::matcher)
        .filter(Matcher::matches)
        .filter(setting -> !followsFromAnotherField(setting.group(1), fields))
        .forEach(setting ->
            fields.put(
                Changes.SETTINGS + setting.group(1),
                setting.group(2).replace("''", "'").replace("\\\\", "\\")));
    return fields;
  }

  private static boolean followsFromAnotherField(String setting, Map<String, String> fields) {
    return switch (setting) {
      case "port" -> true;
      case "ssl" -> "required".equals(fields.get("postgresql.tls"));
      case "max_wal_size" -> fields.containsKey("failover.recoverySeconds");
      default -> false;
    };
  }

  private void addUnrecorded(Map<String, String> fields) {
    // Heartbeat does not use the cluster's name.
    fields.putIfAbsent("name", "pgha");
    values("resync-rate").forEach(rate -> fields.put("drbd.resyncRate", rate));
    values("witness").forEach(address -> fields.put("witness.address", address));
    values("installed")
        .reversed()
        .forEach(version -> fields.putIfAbsent("postgresql.version", version));
    List<String> drbdAddresses = values("drbd-address");
    for (int index = 0; index < Math.min(2, drbdAddresses.size()); index++) {
      String node = "nodes[" + index + "].";
      String name = fields.getOrDefault(node + "name", "");
      fields.put(
          node + "address",
          values("ring0 " + name).stream().findFirst().orElse(drbdAddresses.get(index)));
      values("ring1 " + name).forEach(address -> fields.put(node + "replication.address", address));
      values("image").forEach(image -> fields.putIfAbsent(node + "disk", image));
    }
    addInterfaces(fields, "");
    addInterfaces(fields, "replication.");
  }

  /// Assumes that the peer's interface on a network has the same name.
  private void addInterfaces(Map<String, String> fields, String network) {
    List<String> nodes = List.of("nodes[0]." + network, "nodes[1]." + network);
    nodes.stream()
        .flatMap(node -> interfaceOf(fields.getOrDefault(node + "address", "")).stream())
        .findFirst()
        .ifPresent(name -> nodes.forEach(node -> fields.put(node + "interface", name)));
  }

  private Optional<String> interfaceOf(String address) {
    return values("interface").stream()
        .filter(line -> line.endsWith(" " + address))
        .map(line -> line.substring(0, line.indexOf(' ')))
        .findFirst();
  }

  private List<String> values(String label) {
    return lines.stream()
        .filter(line -> line.startsWith(label + " "))
        .map(line -> line.substring(label.length() + 1))
        .toList();
  }
}
