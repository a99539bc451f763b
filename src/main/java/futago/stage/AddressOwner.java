package futago.stage;

import futago.cluster.model.Finding;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.Shell;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds out whether a machine outside the cluster has the virtual IP. Starting the address would
/// then divert that machine's clients.
///
/// @param asked the nodes that can be asked
public record AddressOwner(ClusterSpec spec, List<NodeSpec> asked) {
  private static final String SCRIPT = CommonProbes.shell("address-owner", Map.of());

  /// Returns the probe for one of the asked nodes.
  public Probe probe(NodeSpec node) {
    NodeSpec peer = spec.peerOf(node);
    boolean isShared = spec.clientsShareNetwork();
    // On a separate client network, the peer might not answer for its main address. That takes
    // seconds to find out, so it is tried only if the peer cannot say itself what it has.
    List<String> arguments =
        List.of(
            spec.virtualIp().address(),
            isShared ? node.interfaceName() : "",
            isShared || !asked.contains(peer) ? peer.address() : "");
    return Probe.yesOrNo(
        "address-owner",
        "[0-9a-f:]+",
        "(own|peer|no-link)?",
        "set -- " + Shell.quote(arguments) + "\n" + SCRIPT);
  }

  /// Returns why a build must not start the address.
  public Optional<Finding> obstacle(Map<String, Facts> facts) {
    return obstacle(facts, Message.of("address.taken.cure"));
  }

  /// Returns why the address must not be started.
  ///
  /// @param facts the answers of the asked nodes, by name
  /// @param ifTaken the remedy if another machine has the address
  /// @throws futago.command.UnansweredProbeException if a probe has failed
  public Optional<Finding> obstacle(Map<String, Facts> facts, Message ifTaken) {
    List<String> answers =
        asked.stream().map(node -> answer(node, facts.get(node.name()))).toList();
    if (answers.contains("own")) {
      return Optional.empty();
    }
    String address = spec.virtualIp().address();
    if (answers.stream().allMatch("no-link"::equals)) {
      return Optional.of(
          new Finding(
              Message.of("address.no-link", address, names(asked)),
              Message.of("address.no-link.cure")));
    }
    return answers.stream()
        .filter(answer -> answer.contains(":"))
        .findFirst()
        .map(mac -> new Finding(Message.of("address.taken", address, mac), ifTaken));
  }

  private String answer(NodeSpec node, Facts facts) {
    return facts.text(probe(node));
  }

  private static String names(Collection<NodeSpec> nodes) {
    return String.join(", ", nodes.stream().map(NodeSpec::name).toList());
  }
}
