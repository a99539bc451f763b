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
  /// Returns the proposal, or a refusal if the address is taken or that cannot be determined.
  public Proposal refusing(Proposal proposal) throws InterruptedException {
    if (proposal.runnable().isEmpty() || status.groupOn().isPresent()) {
      return proposal;
    }
    return obstacle().<Proposal>map(why -> new Proposal.Refused(why, false)).orElse(proposal);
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
      return owner.obstacle(facts);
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
