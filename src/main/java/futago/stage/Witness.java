package futago.stage;

import futago.command.Probe;
import futago.command.Shell;
import futago.command.Template;
import futago.platform.Firewall.Port;
import futago.platform.Firewall.RuleSet;
import futago.platform.Services;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Constants and probes for the witness (quorum device) that several stages share.
public final class Witness {
  /// The TCP port of corosync-qnetd.
  public static final int PORT = 5403;

  /// The firewall rule of older Futago versions, which opens the port to all sources. It stays as
  /// long as any cluster uses this witness, because Futago cannot tell which clients rely on it.
  /// Client certificates still keep other hosts out.
  public static final RuleSet OPEN_TO_ALL =
      new RuleSet(RuleSet.CLUSTER, List.of(new Port(PORT, "tcp", "")));

  /// The package and service on the witness.
  public static final String SERVER = "corosync-qnetd";

  /// The package and service on the nodes, which obtains the witness's vote.
  public static final String CLIENT = "corosync-qdevice";

  /// The server's certificate database, at the location that its own tool uses.
  public static final String CERTIFICATES = "/etc/corosync/qnetd/nssdb";

  /// The CA certificate, with which a node verifies the witness.
  public static final String AUTHORITY = CERTIFICATES + "/qnetd-cacert.crt";

  /// Whether the witness runs systemd, which a container or a NAS often does not.
  public static final Probe HAS_SYSTEMD =
      Probe.yesOrNo(
          "witness-systemd",
          "command -v systemctl >/dev/null && [ \"$(systemctl is-system-running)\" != offline ] ||"
              + " exit 1");

  private Witness() {}

  /// Returns the packages that the nodes need to use the witness.
  public static List<String> packages(ClusterSpec spec) {
    return spec.witness().isPresent() ? List.of(CLIENT) : List.of();
  }

  /// Returns a probe for whether the server is running and enabled. It runs on the witness.
  public static Probe runs() {
    return Probe.yesOrNo("witness-runs", HAS_SYSTEMD.script() + "\n" + isRunningAndEnabled(SERVER));
  }

  /// Returns a shell fragment that succeeds if a service is running and enabled. It can call
  /// `exit`, so it must come last in its script.
  public static String isRunningAndEnabled(String service) {
    return Services.RUNS
        + """
        runs %1$s || exit 1
        systemctl is-enabled --quiet %1$s; case $? in 0) ;; 1 | 4) exit 1 ;; *) exit 2 ;; esac\
        """
            .formatted(service);
  }

  /// Returns the directory for a cluster's witness state, both on its nodes and on the witness.
  public static String stateDirectory(ClusterSpec spec) {
    return NodePaths.STATE + "/witness/" + spec.name();
  }

  /// Returns the directory in which a node keeps its previous quorum settings until a new witness
  /// votes. It outlives a run that is killed.
  public static String previousSettings(ClusterSpec spec) {
    return stateDirectory(spec) + "/previous";
  }

  /// Returns a probe for whether an unfinished run was adding the cluster's first witness. A
  /// failure would then take that witness out again.
  public static Probe isFirstOnTrial(ClusterSpec spec) {
    return Probe.yesOrNo(
        "first-witness-on-trial",
        """
        [ -e %1$s ] || exit 1
        grep -q 'device {' %1$s; case $? in 0) exit 1 ;; 1) ;; *) exit 2 ;; esac
        """
            .formatted(Shell.quote(previousSettings(spec) + "/quorum")));
  }

  /// Returns the shell function that replaces a cluster's lines in an `authorized_keys` file.
  ///
  /// @param ownLines a basic regular expression for those lines
  public static String rewriteKeys(String ownLines) {
    return Template.render("enrollment/rewrite-keys.sh", Map.of("ownLines", ownLines)).strip();
  }

  /// Returns the addresses and networks from which the nodes might reach the witness.
  public static List<String> clients(ClusterSpec spec) {
    return Stream.concat(
            spec.nodes().stream().flatMap(NodeSpec::addresses), spec.separateVirtualIpNetwork())
        .toList();
  }

  /// Returns the firewall rules that open the witness's port to all addresses of this cluster's
  /// nodes.
  public static RuleSet opening(ClusterSpec spec) {
    return new RuleSet(
        "witness " + spec.name(),
        clients(spec).stream().map(from -> new Port(PORT, "tcp", from)).toList());
  }

  /// Returns a script that tests the connection from a node to the witness. It prints an error if
  /// the port is blocked, and nothing otherwise.
  public static String connectionTest(String address) {
    return connectionTest(address, "");
  }

  /// @param exchange Bash code that begins with a separator, and has the connection as descriptor 3
  static String connectionTest(String address, String exchange) {
    return """
    for patience in 5 20; do
      timeout $patience bash -c 'exec 3<>"/dev/tcp/$0/$1"%3$s' %1$s %2$d 2>/dev/null && exit 0
    done
    echo "the port is blocked on the way: %2$d/tcp of %1$s"
    exit 1\
    """
        .formatted(Shell.quote(address), PORT, exchange);
  }
}
