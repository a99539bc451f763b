package futago.operation;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.command.Facts;
import futago.command.UnansweredProbeException;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import futago.stage.AddressOwner;
import futago.text.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// Keeps an operation from starting a stopped database whose virtual IP another machine has taken.
/// A build has the same check in the step that loads Pacemaker's configuration.
public record AddressCheck(ClusterContext cluster, ClusterStatus status) {
  /// Returns the proposal, or a refusal if the address is taken or that cannot be determined. The
  /// user can override it, because the address cannot be changed until the cluster runs.
  public Proposal refusing(Proposal proposal) throws InterruptedException {
    return obstacleTo(proposal)
        .map(why -> overridable(why, proposal.runnable().orElseThrow()))
        .orElse(proposal);
  }

  /// Like [#refusing], for a disaster recovery. It has no override, because the other machine is
  /// probably the original cluster.
  public Proposal refusingStrictly(Proposal proposal) throws InterruptedException {
    return obstacleTo(proposal)
        .<Proposal>map(why -> new Proposal.Refused(why, false))
        .orElse(proposal);
  }

  private Proposal overridable(Finding why, Proposal.Ready proposal) {
    TypedConfirmation typed = TypedConfirmation.ofVirtualIp(cluster.spec());
    Message risk = Message.of("address.override.risk", cluster.spec().virtualIp().address());
    Message remedy = Message.of("address.override.cure", why.remedy(), risk, typed.expected());
    return new Proposal.Overridable(
        new Finding(why.what(), remedy),
        proposal.warning(why.what()).warning(why.remedy()).warning(risk).confirmedByTyping(typed));
  }

  private Optional<Finding> obstacleTo(Proposal proposal) throws InterruptedException {
    return proposal.runnable().isEmpty() || status.groupOn().isPresent()
        ? Optional.empty()
        : obstacle();
  }

  private Optional<Finding> obstacle() throws InterruptedException {
    List<NodeSpec> present =
        cluster.spec().nodes().stream()
            .filter(node -> status.report(node.name()).filter(NodeReport::answered).isPresent())
            .toList();
    var owner = new AddressOwner(cluster.spec(), present);
    try {
      var facts = new HashMap<String, Facts>();
      NodeSurvey.inParallel(present, node -> cluster.probe(node, List.of(owner.probe(node))))
          .forEach((node, answers) -> facts.put(node.name(), answers));
      return owner.obstacle(facts, Message.of("address.taken.built.cure"));
    } catch (RemoteException e) {
      return Optional.of(new Finding(unknown(e.userMessage()), e.remedy()));
    } catch (UnansweredProbeException e) {
      return Optional.of(new Finding(unknown(e.userMessage()), Message.of("address.unknown.cure")));
    }
  }

  private Message unknown(Message why) {
    return Message.of("address.unknown", cluster.spec().virtualIp().address(), why);
  }
}
