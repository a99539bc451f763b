package futago.platform;

import futago.command.Action;
import futago.command.Probe;
import java.util.List;

/// Platform trait: opens and closes ports on a host with an active firewall.
public interface Firewall {
  /// A port that the cluster needs, and the source that is allowed to connect to it.
  ///
  /// @param number 1 to 65535
  /// @param protocol `tcp` or `udp`
  /// @param from an address or a network; empty for any source
  record Port(int number, String protocol, String from) {
    /// Normalizes the source, because firewalls print a single-address network as a plain address.
    public Port {
      from = from.matches(".*/0") ? "" : from.replaceFirst("^([^:]*)/32$|/128$", "$1");
    }

    /// Returns the port in the form `5432/tcp`.
    @Override
    public String toString() {
      return number + "/" + protocol;
    }
  }

  /// A set of ports that are opened and closed together.
  ///
  /// @param name the name that identifies the rules on a host
  /// @param obsolete the ports that an earlier spec opened, for firewalls whose rules have no names
  record RuleSet(String name, List<Port> ports, List<Port> obsolete) {
    /// The name of a node's rules. Older versions opened these ports, and the witness's port, to
    /// any source.
    public static final String CLUSTER = "cluster";

    public RuleSet {
      ports = List.copyOf(ports);
      obsolete = List.copyOf(obsolete);
    }

    public RuleSet(String name, List<Port> ports) {
      this(name, ports, List.of());
    }

    /// Returns the comment for each rule, on firewalls that support comments.
    String comment() {
      return "futago " + name;
    }

    /// Returns the name of the marked block in the rules file.
    String block() {
      return name.equals(CLUSTER) ? "ports" : name;
    }

    /// Returns the ports that older versions opened to any source. They had no tunnel, whose UDP
    /// port is the only one without a source.
    List<String> legacyPorts() {
      return name.equals(CLUSTER)
          ? ports.stream()
              .filter(port -> !(port.protocol().equals("udp") && port.from().isEmpty()))
              .map(Port::toString)
              .distinct()
              .toList()
          : List.of();
    }
  }

  /// Opens the ports, now and at every boot, if a firewall is active. Then removes any additional
  /// rules from an earlier run or an older version. All other rules stay in effect, including
  /// runtime-only rules.
  List<Action> open(RuleSet ruleSet);

  /// Undoes {@link #open}, including the rules from older versions.
  List<Action> close(RuleSet ruleSet);

  /// Succeeds if the ports are open to exactly these sources or no firewall is active; otherwise
  /// prints which firewall needs a change.
  Probe isOpen(RuleSet ruleSet);
}
