package futago.operation.build;

import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.stage.CommonProbes;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// Uninstalls the cluster. The packages are kept, and so is the data unless it is to be erased.
public record Remove(boolean eraseData) implements Operation {
  @Override
  public String name() {
    return "remove";
  }

  @Override
  public Proposal propose(ClusterContext cluster)
      throws PlanningException, RemoteException, InterruptedException {
    Optional<NodeSpec> witness = cluster.spec().witness().flatMap(WitnessSpec::host);
    if (witness.isEmpty() || isReachable(cluster, witness.get())) {
      return propose(Site.of(cluster));
    }
    Proposal proposal = propose(Site.of(cluster.withSpec(cluster.spec().withoutWitness())));
    return proposal instanceof Proposal.Ready ready
        ? ready.warning(Message.of("operation.remove.no-witness", witness.get().address()))
        : proposal;
  }

  private Proposal propose(Site site) {
    ClusterSpec spec = site.survey().spec();
    // The confirmation names the cluster in cluster.json, which might be a copy of another one.
    String installed =
        site.survey().hostFacts().applied().fields().getOrDefault("name", spec.name());
    if (!installed.equals(spec.name())) {
      return Proposal.refused("operation.other-cluster", installed, spec.name());
    }
    Message announcement =
        Message.of(
            eraseData ? "operation.remove.erase" : "operation.remove.keep",
            spec.name(),
            describe(spec.firstNode()),
            describe(spec.secondNode()));
    Proposal.Ready ready =
        Proposal.ready(site.removal(eraseData), List.of(announcement))
            .concluding(() -> List.of(Message.of("operation.remove.done", spec.name())));
    TypedConfirmation typed =
        site.survey().isRestoredCopy()
            ? TypedConfirmation.ofRestoredCopy(spec)
            : TypedConfirmation.ofCluster(spec);
    return eraseData ? ready.confirmedByTyping(typed) : ready;
  }

  private static boolean isReachable(ClusterContext cluster, NodeSpec host)
      throws RemoteException, InterruptedException {
    try {
      cluster.probe(host, List.of(CommonProbes.isRoot()));
      return true;
    } catch (RemoteException e) {
      if (e.kind() != RemoteException.Kind.UNREACHABLE) {
        throw e;
      }
      return false;
    }
  }

  /// The nodes of a restored copy can have the names of the original ones.
  private static String describe(NodeSpec node) {
    return node.name() + " (" + node.address() + ")";
  }
}
