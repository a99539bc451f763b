package futago.stage.ossettings;

import futago.command.Facts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.WaitFor;
import futago.engine.StepState;
import futago.spec.IpFamily;
import futago.spec.NodeSpec;
import futago.spec.ReplicationSpec;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks the network between the nodes. All probes run before the first change, so that problems
/// that need an administrator are found early. The checks run again after the firewalls are open. A
/// probe passes if the node cannot determine the answer, and prints its findings if it fails.
final class LinkSteps {
  /// Certificates and package signatures tolerate this skew, and a time service corrects it. Both
  /// nodes are queried at the same time, but a slow node can take minutes to run all probes.
  private static final long TOLERATED_SECONDS = 600;

  /// The MTU of most networks.
  private static final int DEFAULT_MTU = 1500;

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final PlanInput input;
  private final int port;

  LinkSteps(PlanInput input) {
    this.input = input;
    this.port = input.spec().drbd().port();
  }

  private NodeSpec peer(NodeSpec node) {
    return input.spec().peerOf(node);
  }

  /// Adds the template values for an address and its IP version.
  private static Map<String, Object> kind(String address, Map<String, ?> others) {
    IpFamily kind = IpFamily.of(address);
    var values = new HashMap<String, Object>(others);
    values.put("address", address);
    values.put("kind", kind.number());
    values.put("family", kind.family());
    values.put("six", kind == IpFamily.SIX);
    return values;
  }

  /// Returns a script that serves both as a probe and as a wait condition.
  private static String script(String name, Map<String, ?> values) {
    return CommonProbes.shell(name, values).stripTrailing();
  }

  /// Checks that each node has an interface in the client network, if that differs from the nodes'
  /// own network. Pacemaker's resource agent looks up the interface in the same way.
  StepBuilder clientNetwork() {
    String address = input.spec().virtualIp().address();
    String question = script("client-network", kind(address, Map.of()));
    Probe networks = Probe.yesOrNo("client-network", "", "(\\S+ \\S+(\\n|$))+", question);
    return StepBuilder.of("ossettings.client-network")
        .plannedIf(!input.spec().clientsShareNetwork())
        .verificationOnly()
        .probing(networks, CommonProbes.resources())
        .rule(context ->
            context.text(networks).isEmpty() || isProven(context)
                ? Optional.empty()
                : context.refused("stage.conflict.client-network", address, networks))
        .orFound(_ -> Message.of("stage.found.client-network", address))
        .runs(
            WaitFor.until(
                Message.of("stage.wait.client-network", address), Run.script(question), TIMEOUT));
  }

  /// Checks the dedicated replication network: its interface, address, separate route and MTU. The
  /// check is skipped if Corosync already uses the network.
  StepBuilder secondNetwork() {
    return StepBuilder.of("ossettings.second-network")
        .plannedIf(input.spec().hasReplicationNetwork())
        .verificationOnly()
        .probing(node ->
            Stream.concat(secondNetworkProbes(node), Stream.of(CommonProbes.secondLink())).toList())
        .doneWhen(context -> !context.text(CommonProbes.secondLink()).isEmpty())
        .rule(context ->
            secondNetworkProbes(context.node())
                .filter(question -> !context.text(question).isEmpty())
                .findFirst()
                .flatMap(question -> secondNetworkConflict(context, question)))
        .orFound(context ->
            Message.of("stage.found.second-network", context.node().replicationAddress()))
        .runs(node ->
            List.of(
                WaitFor.until(
                    Message.of("stage.wait.separate-routes", peer(node).name()),
                    Run.script(separateRoutes(node)),
                    TIMEOUT),
                fullPackets(node, link(node).interfaceName(), link(peer(node)).address())));
  }

  private static ReplicationSpec link(NodeSpec node) {
    return node.replication().orElseThrow();
  }

  private static Optional<StepState> secondNetworkConflict(CheckContext context, Probe question) {
    ReplicationSpec link = link(context.node());
    return context.refused(
        "stage.conflict." + question.name(), link.interfaceName(), link.address(), question);
  }

  /// Returns the probes in order of precedence; the first one with output is reported. Each probe's
  /// name is the last part of its conflict's message key.
  private Stream<Probe> secondNetworkProbes(NodeSpec node) {
    String name = link(node).interfaceName();
    return Stream.of(
        otherInterfaces("second-interface", name),
        otherAddresses("second-address", name, link(node).address()),
        Probe.yesOrNo("one-network", "", "\\S+: \\S+, \\S+: \\S+", separateRoutes(node)),
        packets("second-packets", name, link(peer(node)).address()));
  }

  /// Checks that the routes to the peer's two addresses use different interfaces; otherwise prints
  /// the interfaces.
  private String separateRoutes(NodeSpec node) {
    return script(
        "two-ways",
        Map.of(
            "first", peer(node).address(),
            "second", peer(node).replicationAddress(),
            "four",
                Stream.of(peer(node).address(), peer(node).replicationAddress())
                    .allMatch(address -> IpFamily.of(address) == IpFamily.FOUR),
            "interface", Shell.quote(link(node).interfaceName())));
  }

  /// Lists the existing network interfaces if the configured one is missing.
  private static Probe otherInterfaces(String question, String interfaceName) {
    return Probe.text(
        question,
        "(?s).*",
        """
        [ -e /sys/class/net/%1$s ] && exit
        for each in /sys/class/net/*; do case ${each##*/} in lo | '*') ;; *) echo "${each##*/}" ;; esac; done\
        """
            .formatted(Shell.quote(interfaceName)));
  }

  /// Lists an interface's addresses if the configured one is missing.
  private static Probe otherAddresses(String question, String interfaceName, String address) {
    Map<String, ?> values = kind(address, Map.of("interface", Shell.quote(interfaceName)));
    return Probe.yesOrNo(question, "", "\\S+.*", script("interface-address", values));
  }

  /// Checks that MTU-sized packets reach the peer; otherwise prints the size that does. A peer that
  /// answers no pings at all is inconclusive.
  private static Probe packets(String question, String interfaceName, String peer) {
    String script =
        script(
            "full-packets",
            Map.of(
                "interface", Shell.quote(interfaceName),
                "peer", Shell.quote(peer),
                "headers", IpFamily.of(peer).headers()));
    return Probe.yesOrNo(question, "", "packets of .*", script);
  }

  private WaitFor fullPackets(NodeSpec node, String interfaceName, String address) {
    return WaitFor.until(
        Message.of("stage.wait.full-packets", peer(node).name()),
        Run.script(packets("link-packets", interfaceName, address).script())
            .withBrief(
                Message.of("stage.brief.packets"),
                "ping -c 1 -M do -s %d %s"
                    .formatted(DEFAULT_MTU - IpFamily.of(address).headers(), address)),
        TIMEOUT);
  }

  /// Checks the interface, name resolution, the path MTU, DRBD's port and the clock skew.
  StepBuilder link() {
    return StepBuilder.of("ossettings.link")
        .verificationOnly()
        .probing(node ->
            List.of(
                otherInterfaces("other-interfaces", node.interfaceName()),
                otherAddresses("other-addresses", node.interfaceName(), node.address()),
                packets("link-packets", node.interfaceName(), peer(node).address()),
                port(peer(node)),
                Clocks.NOW,
                isOpen(),
                CommonProbes.resources()))
        .rule(this::conflict)
        .doneWhen(context -> isProven(context))
        .orFound(context ->
            Message.of(
                "stage.found.address", context.node().interfaceName(), context.node().address()))
        .runs(node ->
            List.of(
                WaitFor.until(
                    Message.of("stage.wait.peer-name", peer(node).name(), peer(node).address()),
                    Run.script(name(peer(node))),
                    TIMEOUT),
                fullPackets(node, node.interfaceName(), peer(node).address()),
                openPort(peer(node))));
  }

  /// Checks that the peer's name resolves to its address on this node.
  private static String name(NodeSpec peer) {
    return """
    found=$(getent ahostsv%3$s %1$s | sed -n '1s/ .*//p')
    [ "$found" = %2$s ] || { echo "the name of a node is not found: %1$s is ${found:-nothing}, not %2$s"; exit 1; }\
    """
        .formatted(
            Shell.quote(peer.name()),
            Shell.quote(peer.address()),
            IpFamily.of(peer.address()).number());
  }

  /// Checks that connections to the peer's DRBD port are not dropped or prohibited. A port with no
  /// listener passes, and a slow node gets a retry. The check is skipped if DRBD is up, so that its
  /// connection is not disturbed.
  private Probe port(NodeSpec peer) {
    // DRBD 9 does not list devices in /proc/drbd.
    String connected =
        "drbdsetup show 2>/dev/null | grep -qF ' %s:%d;'"
            .formatted(IpFamily.bracketIfIpv6(peer.replicationAddress()), port);
    if (peer.replication().isEmpty()) {
      connected =
          "{ grep -q '^ *%d: cs:[^U]' /proc/drbd 2>/dev/null || %s; }"
              .formatted(input.spec().drbd().minor(), connected);
    }
    String script =
        script(
            "open-port",
            Map.of(
                "peer", Shell.quote(peer.replicationAddress()),
                "port", Integer.toString(port),
                "connected", connected));
    return Probe.yesOrNo("link-port", "", "the port is blocked .*", script);
  }

  private WaitFor openPort(NodeSpec peer) {
    return WaitFor.until(
        Message.of("stage.wait.port-open", peer.name(), port),
        Run.script(port(peer).script())
            .withBrief(
                Message.of("stage.brief.port"),
                "bash -c '</dev/tcp/%s/%d'".formatted(peer.replicationAddress(), port)),
        TIMEOUT);
  }

  /// Whether the node already works in a running cluster.
  private boolean isProven(CheckContext context) {
    return context.managed() && !input.isNewcomer(context.node());
  }

  private Probe isOpen() {
    return input.platform().firewall().isOpen(SettingsSteps.portsDuringChange(input));
  }

  private Optional<StepState> conflict(CheckContext context) {
    NodeSpec peer = peer(context.node());
    String device = context.node().interfaceName();
    String interfaces = context.list(otherInterfaces("other-interfaces", device));
    // A running cluster evidently works despite the mismatch.
    if (!interfaces.isEmpty() && !isProven(context)) {
      return context.refused("stage.conflict.interface", device, interfaces);
    }
    String address = context.node().address();
    String addresses = context.text(otherAddresses("other-addresses", device, address));
    if (!addresses.isEmpty() && !isProven(context)) {
      return context.refused("stage.conflict.address", device, address, addresses);
    }
    String packets = context.text(packets("link-packets", device, peer.address()));
    if (!packets.isEmpty()) {
      return context.refused("stage.conflict.packets", peer.name(), packets, device);
    }
    // A blocked port is inconclusive if this run has yet to open the peer's firewall.
    String blocked = context.text(port(peer));
    Facts others = context.all().get(peer.name());
    if (!blocked.isEmpty() && others.yes(isOpen())) {
      return context.refused("stage.conflict.port-blocked", peer.name(), blocked);
    }
    // Report the skew only for the node that is ahead, and only if both nodes reported their time.
    long ahead =
        context.yes(Clocks.NOW) && others.yes(Clocks.NOW)
            ? Clocks.seconds(context.facts()) - Clocks.seconds(others)
            : 0;
    return ahead > TOLERATED_SECONDS
        ? context.refused("stage.conflict.clocks", peer.name(), ahead)
        : Optional.empty();
  }
}
