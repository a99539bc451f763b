package futago.stage;

import futago.command.Secret;
import futago.command.Template;
import futago.platform.Platform;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.WatchdogUse;
import futago.spec.WitnessSpec;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/// The input from which the steps of a plan are built.
///
/// @param spec the desired configuration
/// @param act the active node (ACT): the one in the spec or, once Pacemaker has chosen, the one
///   that currently has the data
/// @param platform the platform of the hosts
/// @param secrets the passwords and keys
/// @param fenced whether the existing cluster has fence devices that Futago configured
/// @param witnessed whether the existing cluster uses a witness
/// @param backedUp whether the existing cluster has backups configured
/// @param alerts the existing alert setup and the secrets to deploy for it
/// @param hosts facts read from the hosts
public record PlanInput(
    ClusterSpec spec,
    NodeSpec act,
    Platform platform,
    Secrets secrets,
    boolean fenced,
    boolean witnessed,
    boolean backedUp,
    AlertInput alerts,
    HostFacts hosts) {
  /// Creates the input for hosts that have not been probed.
  public PlanInput(
      ClusterSpec spec,
      NodeSpec act,
      Platform platform,
      Secrets secrets,
      boolean fenced,
      boolean witnessed,
      boolean backedUp,
      AlertInput alerts) {
    this(spec, act, platform, secrets, fenced, witnessed, backedUp, alerts, HostFacts.UNKNOWN);
  }

  /// Creates the input for a new cluster.
  public PlanInput(ClusterSpec spec, NodeSpec act, Platform platform, Secrets secrets) {
    this(spec, act, platform, secrets, false, false, false, AlertInput.placeholder(spec));
  }

  /// The passwords and keys of a plan, which are never displayed.
  ///
  /// @param postgres the password of the PostgreSQL superuser
  /// @param membershipKey the authentication key of Corosync or Heartbeat, 256 random bytes
  /// @param replicationKey DRBD's shared secret, letters and digits
  /// @param tunnelKeys the WireGuard private keys of both nodes, one per line
  /// @param verify the password of the temporary role that exists only during verification
  /// @param fenceDevices the new fence device passwords, by node name
  public record Secrets(
      Secret postgres,
      Secret membershipKey,
      Secret replicationKey,
      Secret tunnelKeys,
      Secret verify,
      Map<String, Secret> fenceDevices) {
    public Secrets {
      fenceDevices = Map.copyOf(fenceDevices);
    }

    /// Generates new keys and combines them with the given PostgreSQL password.
    public static Secrets fresh(Secret postgres) {
      // Only letters and digits, because they go into an SQL literal, a password file and the DRBD
      // configuration.
      return new Secrets(
          postgres,
          Secret.random(256),
          Secret.password(),
          Secret.of(tunnelKey() + tunnelKey()),
          Secret.password(),
          Map.of());
    }

    /// Any 32 bytes are a valid key.
    private static String tunnelKey() {
      return Base64.getEncoder().encodeToString(Secret.random(32).reveal()) + "\n";
    }

    /// Returns a copy with these fence device passwords.
    public Secrets withFenceDevices(Map<String, Secret> others) {
      return new Secrets(postgres, membershipKey, replicationKey, tunnelKeys, verify, others);
    }

    /// Returns the new password for a node's fence device, if any.
    public Optional<Secret> ofFenceDevice(NodeSpec node) {
      return Optional.ofNullable(fenceDevices.get(node.name()));
    }
  }

  /// Returns the input for the same hosts and another spec.
  public PlanInput withSpec(ClusterSpec other) {
    return new PlanInput(other, act, platform, secrets, fenced, witnessed, backedUp, alerts, hosts);
  }

  /// Returns the standby node (SBY).
  public NodeSpec sby() {
    return spec.peerOf(act);
  }

  /// Returns the differences between the spec and the running cluster.
  public Changes changes() {
    return new Changes(hosts.applied(), spec);
  }

  /// Whether one of the nodes is a new host that replaces a node of the running cluster.
  public boolean replacesNode() {
    return hosts.replacement().isPresent();
  }

  /// Whether this node is the new host of a replacement.
  public boolean isNewcomer(NodeSpec node) {
    return hosts.replacement().filter(each -> each.newcomer().equals(node)).isPresent();
  }

  /// Returns the interface for the virtual IP if clients use the nodes' own network and the
  /// interface has the same name on both nodes. Otherwise, the resource agent selects the interface
  /// by network.
  public Optional<String> virtualIpInterface() {
    return Optional.of(act.interfaceName())
        .filter(name -> spec.clientsShareNetwork() && name.equals(sby().interfaceName()));
  }

  /// Whether the cluster has a watchdog after this plan. Unless the spec decides, a new cluster
  /// gets one, and an existing cluster stays as it is.
  public WatchdogUse watchdog() {
    if (!platform.supportsWatchdog()) {
      return WatchdogUse.UNSUPPORTED;
    }
    if (WatchdogUse.of(spec) != WatchdogUse.UNKNOWN) {
      return WatchdogUse.of(spec);
    }
    return isNewCluster() || hosts.watchdogSeconds().isPresent() ? WatchdogUse.ON : WatchdogUse.OFF;
  }

  /// Whether the hosts have no cluster yet, running or stopped.
  public boolean isNewCluster() {
    return !hosts.hasDatabase() && !fenced && hosts.applied().fields().isEmpty();
  }

  /// Whether packages come from the PostgreSQL project. Ubuntu 22.04's own pgBackRest is too old.
  public boolean usesPgdg() {
    return !spec.postgresql().version().equals(platform.distributionPostgresql())
        || (spec.backup().isPresent() && platform.codename().equals("jammy"));
  }

  /// Whether Futago also sets up the witness host.
  public boolean setsUpWitness() {
    return spec.witness().flatMap(WitnessSpec::host).isPresent();
  }

  /// Renders a platform-specific configuration file.
  ///
  /// @param template the file name in the platform's template directories
  /// @param values the values of the placeholders
  public String configuration(String template, Map<String, ?> values) {
    String resource =
        platform.name().templates().stream()
            .map(directory -> directory + "/" + template)
            .filter(Template::exists)
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("no template " + template));
    return Template.render(resource, values);
  }

  /// Renders a configuration file that all platforms share.
  ///
  /// @param template the file name in the shared template directory
  /// @param values the values of the placeholders
  public String sharedConfiguration(String template, Map<String, ?> values) {
    return Template.render("common/" + template, values);
  }

  /// Returns PostgreSQL's data directory. It is on the replicated file system, as on the slides of
  /// the 2014 talk.
  public String dataDirectory() {
    return spec.drbd().mount() + "/data";
  }

  /// Returns the full path of a PostgreSQL program.
  public String postgresql(String program) {
    return platform.postgresqlPrograms(spec.postgresql().version()) + "/" + program;
  }
}
