package futago.ui.operations;

import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterReader;
import futago.cluster.reading.Example;
import futago.cluster.reading.Situation;
import futago.operation.ClusterContext;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.stage.alert.AlertExample;
import futago.ui.databases.DatabasesModel;
import futago.ui.plan.OperationWorker;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.layout.Region;

/// Creates the Operations page without a window.
final class OperationsPages {
  private OperationsPages() {}

  static OperationsView.Context context(ClusterSpec spec) {
    return new OperationsView.Context(
        spec,
        Optional.of(Path.of("cluster.json")),
        false,
        () -> {},
        _ -> {},
        () -> {},
        _ -> new Region(),
        Optional.empty());
  }

  static DatabasesModel databases(ClusterContext cluster) {
    return new DatabasesModel(
        () -> new OperationWorker(cluster, Optional.empty(), Platform::runLater),
        Platform::runLater);
  }

  static ClusterSpec specWithWitness() throws InvalidSpecException {
    return AlertExample.spec("\"witness\": {\"address\": \"192.168.137.9\"}");
  }

  /// Returns the status of a healthy cluster of [#specWithWitness].
  ///
  /// @param votes the name of the captured output of `corosync-quorumtool`
  static ClusterStatus statusWithWitness(String votes)
      throws InvalidSpecException, InterruptedException {
    ClusterSpec spec = specWithWitness();
    Situation situation =
        Situation.of(
            List.of(
                "pacemaker-2.1.5 healthy",
                "both: quorum = @corosync-3.1.7/quorumtool-%s.txt".formatted(votes)));
    try (var nodes = new ClusterNodes(spec, node -> () -> situation.node(node.name()))) {
      return new ClusterReader(spec, nodes, InstantSource.fixed(Example.NOW)).read();
    }
  }

  /// Returns a checklist whose given rows are open.
  static ChecklistModel opened(ClusterSpec spec, String... rows) {
    var model = new ChecklistModel(spec);
    Stream.of(rows).forEach(model::open);
    return model;
  }
}
