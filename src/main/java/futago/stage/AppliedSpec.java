package futago.stage;

import futago.command.Probe;
import futago.platform.ResourceNames;
import futago.platform.program.VersionRecord;
import futago.spec.ClusterSpec;
import futago.spec.SpecFields;
import futago.spec.TunnelUse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The values of the `cluster.json` fields that are in effect on a running cluster, named as in
/// [SpecFields].
///
/// The most important fields are read from the configuration of DRBD, Pacemaker and PostgreSQL, so
/// they are known for a cluster from any release. The others come from a record that `apply` keeps
/// on the nodes.
///
/// @param fields the values by path
/// @param complete whether a field that is absent is known to be unset
public record AppliedSpec(Map<String, String> fields, boolean complete) {
  /// For hosts without a cluster.
  public static final AppliedSpec NONE = new AppliedSpec(Map.of(), false);

  /// The path of the record on a node. It has one `PATH=VALUE` per line, after [#HEADER].
  public static final String RECORD = VersionRecord.APPLIED_SPEC;

  private static final String HEADER = "# Futago: applied spec, format 1";

  /// Prints the relevant configuration lines, each prefixed with its source. Only fence options can
  /// contain a secret.
  public static final Probe PROBE =
      Probe.text("applied-spec", "(?s)(.*\\n)?end", CommonProbes.shell("applied-spec", Map.of()));

  /// A fence device has a parameter `ip` too, which is followed by others than the netmask.
  private static final String VIRTUAL_IP =
      "(?:params )?ip=\"([^\"]+)\"(?: \\\\|.* cidr_netmask=.*)";

  private static final Map<String, Pattern> SINGLE_VALUES =
      Map.of(
          "name", line("corosync", "cluster_name: (\\S+)"),
          "drbd.resource", line("drbd", "resource (\\S+) \\{"),
          "drbd.device", line("drbd", "device (\\S+);"),
          "drbd.port", line("drbd", "address .*:(\\d+);"),
          "drbd.mount", line("pacemaker", ".*\\bdirectory=\"([^\"]+)\".*"),
          "virtualIp.address", line("pacemaker", VIRTUAL_IP),
          "virtualIp.prefix", line("pacemaker", ".*cidr_netmask=\"(\\d+)\".*"),
          "postgresql.port", line("pacemaker", ".*\\bpgport=\"(\\d+)\".*"),
          "postgresql.version", line("version", "(\\S+)"));

  private static final Map<String, Pattern> LOADED_VALUES =
      Map.of(
          "virtualIp.address", parameter(ResourceNames.ADDRESS, "ip"),
          "virtualIp.prefix", parameter(ResourceNames.ADDRESS, "cidr_netmask"),
          "postgresql.port", parameter(ResourceNames.POSTGRESQL, "pgport"));

  private static final String NODE_SECTION = "on (?:\"_this_host\" )?(\\S+) \\{";
  private static final Pattern NODE_NAME = line("drbd", NODE_SECTION);
  private static final Pattern NODE_DISK =
      line("drbd", "(?:disk .*; # cluster.json: )?disk (/\\S+);");
  private static final Pattern NODE_ID = line("drbd", NODE_SECTION + "\\ndrbd node-id ([01]);");
  private static final Pattern CLIENTS = line("clients", "host(?:ssl)? +all +all +(\\S+) .*");
  private static final Pattern MD5_CLIENTS = line("clients", "host(?:ssl)? +all +all +\\S+ +md5");
  private static final Pattern RECORDED = line("record", "([^#=][^=]*=.*)");

  public AppliedSpec {
    fields = Map.copyOf(fields);
  }

  private static Pattern line(String source, String text) {
    return Pattern.compile("(?m)^" + source + " " + text + "$");
  }

  /// Uses lookaheads, because XML attributes can be in any order.
  private static Pattern parameter(String resource, String name) {
    return line(
        "cib", "(?=.*id=\"%s-)(?=.*name=\"%s\").*value=\"([^\"]+)\".*".formatted(resource, name));
  }

  /// Reads the answer to [#PROBE].
  public static AppliedSpec parse(String answer) {
    var fields = new HashMap<String, String>();
    boolean recorded = answer.lines().anyMatch(("record " + HEADER)::equals);
    if (recorded) {
      for (String line : all(RECORDED, answer)) {
        String[] parts = line.split("=", 2);
        fields.put(parts[0], parts[1]);
      }
    }
    // Use the CIB only if Futago's Pacemaker file exists. A cluster that Futago did not build has
    // none.
    for (Map<String, Pattern> source :
        answer.contains("pacemaker ")
            ? List.of(SINGLE_VALUES, LOADED_VALUES)
            : List.of(SINGLE_VALUES)) {
      source.forEach((path, pattern) ->
          all(pattern, answer).stream().findFirst().ifPresent(value -> fields.put(path, value)));
    }
    List<String> names = all(NODE_NAME, answer);
    List<String> disks = all(NODE_DISK, answer);
    for (int node = 0; node < Math.min(names.size(), disks.size()); node++) {
      fields.put("nodes[" + node + "].name", names.get(node));
      // DRBD knows only the loop device of a disk image, not its file.
      if (!disks.get(node).startsWith("/dev/loop")) {
        fields.put("nodes[" + node + "].disk", disks.get(node));
      }
    }
    List<String> clients = all(CLIENTS, answer);
    if (!clients.isEmpty()) {
      fields.put("postgresql.clients", String.join(", ", clients));
    }
    return new AppliedSpec(fields, recorded);
  }

  /// Reads the DRBD 9 node IDs, by node name, from the answer to [#PROBE].
  static Map<String, Integer> drbdNodeIds(String answer) {
    var ids = new HashMap<String, Integer>();
    NODE_ID
        .matcher(answer)
        .results()
        .forEach(match -> ids.put(match.group(1), Integer.valueOf(match.group(2))));
    return ids;
  }

  /// Reads from the answer to [#PROBE] whether the client rules accept MD5 passwords.
  static boolean acceptsMd5(String answer) {
    return MD5_CLIENTS.matcher(answer).find();
  }

  private static List<String> all(Pattern pattern, String answer) {
    return pattern.matcher(answer).results().map(match -> match.group(1)).toList();
  }

  /// Returns the value of a field, if it is known and set.
  public Optional<String> value(String path) {
    return Optional.ofNullable(fields.get(path));
  }

  /// Whether the last complete `apply` has left the cluster with a tunnel.
  public boolean usesTunnel() {
    boolean hasReplicationNetwork = value("nodes[0].replication.address").isPresent();
    return TunnelUse.of(fields.getOrDefault("drbd.tunnel", "")).applies(hasReplicationNetwork);
  }

  /// Returns the content of [#RECORD] for a spec. It omits PostgreSQL settings, which are queried
  /// from the server instead.
  public static String recordOf(ClusterSpec spec) {
    String text =
        SpecFields.of(spec).entrySet().stream()
            .filter(field -> !field.getKey().startsWith(Changes.SETTINGS))
            .map(field -> field.getKey() + "=" + field.getValue() + "\n")
            .collect(Collectors.joining("", HEADER + "\n", ""));
    return VersionRecord.stamped(RECORD, text);
  }
}
