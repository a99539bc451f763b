package futago.stage;

import futago.platform.Platform;
import futago.platform.ResourceNames;
import futago.spec.FencingSpec;
import futago.spec.NodeSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The fence device of a node, as configured for Pacemaker and the fence agent.
///
/// @param node the node that this device fences
/// @param spec the fence agent and its options
public record FenceDevice(NodeSpec node, FencingSpec spec) {
  /// The directory in which Pacemaker looks for secrets.
  public static final String SECRETS = "/var/lib/pacemaker/lrm/secrets/";

  /// The values that fence agents read as false.
  private static final Set<String> FALSE = Set.of("0", "no", "off", "false");

  /// Agents that use plain HTTP unless they get one of the `ssl` options.
  private static final Set<String> TLS_ON_REQUEST =
      Set.of(
          "fence_cisco_ucs",
          "fence_nutanix_ahv",
          "fence_ovm",
          "fence_rhevm",
          "fence_skalar",
          "fence_vmware_rest",
          "fence_vmware_soap",
          "fence_vmware_vcloud");

  /// Returns the fence device of a node, which must have one.
  public static FenceDevice of(NodeSpec node) {
    return new FenceDevice(node, node.fencing().orElseThrow());
  }

  /// Returns the ID of the STONITH resource in Pacemaker.
  public String resourceId() {
    return ResourceNames.fenceDevice(node.name());
  }

  /// Returns the file from which Pacemaker reads the password if the CIB contains `lrm://`, in the
  /// layout of cibsecret(8). The file exists only on the peer, which is the node that uses this
  /// device.
  public Optional<String> secretFile() {
    return spec.secret().map(option -> SECRETS + resourceId() + "/" + option);
  }

  /// Returns the outlet or virtual machine that identifies the node on a device that controls
  /// several nodes.
  public Optional<String> plug() {
    return Optional.ofNullable(spec.options().get("plug"))
        .or(() -> Optional.ofNullable(spec.options().get("port")));
  }

  /// Returns the options that Pacemaker gets, without the secret.
  public SortedMap<String, String> options(Platform platform) {
    return options(RenamedOptions.of(platform));
  }

  /// Returns the options for a configuration tool with that behavior.
  public SortedMap<String, String> options(RenamedOptions renamed) {
    var options = new TreeMap<>(spec.options());
    keepCertificateChecks(options);
    omitFalseFlags(options);
    addRequiredDefaults(options, renamed);
    return options;
  }

  /// Omits a false `ssl_insecure`, because the agents test only whether that option is present. Its
  /// presence also enables TLS, which must stay enabled.
  private void keepCertificateChecks(SortedMap<String, String> options) {
    if (removeIfFalse(options, "ssl_insecure") && TLS_ON_REQUEST.contains(spec.agent())) {
      options.put("ssl", "1");
    }
  }

  /// The agents also read these flags as true whenever they are present. With `missing_as_off`, the
  /// fencing of a renamed virtual machine would succeed while it keeps running.
  private static void omitFalseFlags(SortedMap<String, String> options) {
    removeIfFalse(options, "missing_as_off");
    removeIfFalse(options, "use_sudo");
    // Without pve_node, the agent works only because it reads this flag as true.
    if (options.containsKey("pve_node")) {
      removeIfFalse(options, "pve_node_auto");
    }
  }

  private static boolean removeIfFalse(SortedMap<String, String> options, String name) {
    return FALSE.contains(options.getOrDefault(name, "").toLowerCase(Locale.ROOT))
        && options.remove(name) != null;
  }

  /// Returns the options of the status query. An agent that uses HTTP waits only a few seconds for
  /// an answer unless Pacemaker calls it, and would reject a slow device that Pacemaker accepts.
  public SortedMap<String, String> queryOptions(Platform platform) {
    SortedMap<String, String> options = options(platform);
    if (TLS_ON_REQUEST.contains(spec.agent()) || spec.agent().equals("fence_pve")) {
      options.putIfAbsent("shell_timeout", "20");
    }
    return options;
  }

  /// Adds the options that the configuration tool requires although the agent has a default. They
  /// are listed here because a plan is built before the agent is installed. The list is complete
  /// for fence-agents 4.12 and 4.16. Nothing else is added, so a configuration that has been loaded
  /// stays the same.
  private void addRequiredDefaults(SortedMap<String, String> options, RenamedOptions renamed) {
    switch (spec.agent()) {
      case "fence_pve" -> {
        options.putIfAbsent("vmtype", "qemu");
        if (renamed != RenamedOptions.NOT_REQUIRED && !options.containsKey("login")) {
          options.putIfAbsent("username", "root@pam");
        }
      }
      case "fence_rcd_serial" -> options.putIfAbsent("serial_port", "/dev/ttyS0");
      default -> {}
    }
  }

  /// Returns the resource parameters for the cluster shell. A device with several plugs needs
  /// `pcmk_host_map`, because Pacemaker would otherwise pass the node name as the plug.
  public String parameters(Platform platform) {
    var parameters = new LinkedHashMap<>(options(platform));
    spec.secret().ifPresent(option -> parameters.put(option, "lrm://"));
    parameters.put("pcmk_host_list", node.name());
    plug()
        .ifPresent(plug ->
            parameters.put(
                "pcmk_host_map", node.name() + ":" + plug.replaceAll("[\\\\;:= ]", "\\\\$0")));
    return parameters.entrySet().stream()
        .map(each -> platform.shell().quoted(each.getKey(), each.getValue()))
        .collect(Collectors.joining(" "));
  }

  /// Whether both devices address the same target, which would fence the wrong node or both nodes.
  /// Options that only control how to connect are not compared, because they can legitimately be
  /// equal.
  public boolean isSameAs(FenceDevice other) {
    return spec.agent().equals(other.spec.agent()) && target().equals(other.target());
  }

  private List<String> target() {
    return Stream.of("ip", "ipaddr", "ipport", "plug", "port", "systems_uri", "uuid")
        .map(name -> spec.options().getOrDefault(name, ""))
        .toList();
  }
}
