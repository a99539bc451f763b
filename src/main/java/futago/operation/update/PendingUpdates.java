package futago.operation.update;

import com.fasterxml.jackson.annotation.JsonIgnore;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.command.Run;
import futago.operation.ClusterContext;
import futago.operation.NodeSurvey;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.spec.WitnessSpec;
import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What is pending on the cluster's machines.
///
/// @param nodes in the spec's order
/// @param witness empty unless Futago logs in to the witness, and has read its updates
/// @param witnessFailure why the witness's updates are unknown
public record PendingUpdates(
    List<NodeUpdates> nodes,
    Optional<NodeUpdates> witness,
    @JsonIgnore Optional<Message> witnessFailure) {
  private static final String REBUILD = "\\+b\\d+$";

  public PendingUpdates {
    nodes = List.copyOf(nodes);
  }

  public PendingUpdates(List<NodeUpdates> nodes) {
    this(nodes, Optional.empty(), Optional.empty());
  }

  /// Returns why Futago cannot update this cluster at all; empty if it can.
  public static Optional<Finding> unsupported(ClusterStatus status) {
    Optional<Finding> unreachable =
        status.nodes().stream()
            .filter(report -> !report.answered())
            .flatMap(report -> report.trouble().stream())
            .findFirst();
    if (unreachable.isPresent() || status.isManagedWithCorosync()) {
      return unreachable;
    }
    return Optional.of(
        Finding.of(
            status.platform().equals(Optional.of(PlatformName.EL6_HEARTBEAT))
                ? "updates.refused.centos6"
                : "updates.refused.foreign"));
  }

  /// Refreshes the package lists on all machines and reads what is pending. Installs nothing. A
  /// witness that fails does not keep the nodes from being updated.
  ///
  /// @param status a status that is not {@link #unsupported}
  public static PendingUpdates read(ClusterContext cluster, ClusterStatus status)
      throws RemoteException, InterruptedException {
    List<NodeUpdates> nodes = readNodes(cluster, status).nodes();
    if (cluster.spec().witness().flatMap(WitnessSpec::host).isEmpty()) {
      return new PendingUpdates(nodes);
    }
    UpdateScript script = UpdateScript.of(cluster.spec(), status);
    try {
      String output =
          NodeSurvey.outputOf(
              cluster.nodes().get(WitnessSpec.NAME), script.survey(), "updates.survey-failed");
      NodeUpdates witness = NodeUpdates.parse(WitnessSpec.NAME, output, script.hasRepositoryHost());
      return new PendingUpdates(nodes, Optional.of(witness), Optional.empty());
    } catch (RemoteException e) {
      Message failure = Message.of("updates.note.witness-failed", e.userMessage());
      return new PendingUpdates(nodes, Optional.empty(), Optional.of(failure));
    }
  }

  /// Like [#read], but leaves out the witness.
  public static PendingUpdates readNodes(ClusterContext cluster, ClusterStatus status)
      throws RemoteException, InterruptedException {
    UpdateScript script = UpdateScript.of(cluster.spec(), status);
    return survey(cluster, script, script.survey());
  }

  /// Reads what is pending without refreshing the package lists.
  static PendingUpdates readCached(ClusterContext cluster, UpdateScript script)
      throws RemoteException, InterruptedException {
    return survey(cluster, script, script.surveyCached());
  }

  private static PendingUpdates survey(ClusterContext cluster, UpdateScript script, Run survey)
      throws RemoteException, InterruptedException {
    return new PendingUpdates(
        NodeSurvey.run(cluster, _ -> survey, "updates.survey-failed").entrySet().stream()
            .map(output ->
                NodeUpdates.parse(
                    output.getKey().name(), output.getValue(), script.hasRepositoryHost()))
            .toList());
  }

  /// Returns the nodes, followed by the witness.
  public List<NodeUpdates> machines() {
    return Stream.concat(nodes.stream(), witness.stream()).toList();
  }

  /// Returns what is pending on a node.
  public NodeUpdates of(NodeSpec node) {
    return nodes.stream().filter(each -> each.node().equals(node.name())).findFirst().orElseThrow();
  }

  /// Returns everything that keeps an update from beginning.
  List<Finding> obstacles() {
    Stream<Finding> differences =
        nodes.getFirst().host().clusterVersions().keySet().stream()
            .sorted()
            .filter(this::changes)
            .flatMap(name -> difference(name).stream());
    return Stream.concat(
            nodes.stream().flatMap(node -> node.host().obstacles().stream()), differences)
        .toList();
  }

  /// A difference that the update does not touch is no reason to go without the other updates.
  private boolean changes(String name) {
    return nodes.stream()
        .flatMap(node -> node.packages().stream())
        .anyMatch(each -> each.name().equals(name));
  }

  /// Debian's suffix for a mere rebuild can differ between architectures.
  private Optional<Finding> difference(String name) {
    NodeUpdates one = nodes.getFirst();
    NodeUpdates other = nodes.getLast();
    String version = one.finalVersion(name).orElseThrow();
    return other
        .finalVersion(name)
        .filter(its -> !its.replaceFirst(REBUILD, "").equals(version.replaceFirst(REBUILD, "")))
        .map(its ->
            Finding.of("updates.refused.unequal", name, one.node(), version, other.node(), its));
  }

  /// Returns the kernel releases that either node has rejected.
  List<String> rejectedKernels() {
    return nodes.stream()
        .flatMap(node -> node.host().rejectedKernels().stream())
        .distinct()
        .toList();
  }
}
