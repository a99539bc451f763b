package futago.operation.upgrade;

import futago.cluster.model.Finding;
import futago.command.Facts;
import futago.command.Probe;
import futago.operation.ClusterContext;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import futago.stage.FenceDevice;
import futago.stage.RenamedOptions;
import futago.stage.ossettings.FenceMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the fence devices that Debian 13's crmsh would reject. It accepts a required option only
/// by its current name, so no later change to the cluster's configuration could be loaded.
final class FenceOptions {
  private FenceOptions() {}

  static List<Finding> obstacles(ClusterContext cluster)
      throws RemoteException, InterruptedException {
    var obstacles = new ArrayList<Finding>();
    for (NodeSpec node : cluster.spec().nodes()) {
      if (node.fencing().isPresent()) {
        FenceDevice device = FenceDevice.of(node);
        Probe metadata = FenceMetadata.probe(device.spec().agent());
        Facts facts = cluster.probe(cluster.spec().peerOf(node), List.of(metadata));
        if (facts.yes(metadata)) {
          obstacle(device, facts.text(metadata)).ifPresent(obstacles::add);
        }
      }
    }
    return obstacles;
  }

  static Optional<Finding> obstacle(FenceDevice device, String metadata) {
    return FenceMetadata.parse(metadata)
        .flatMap(agent -> agent.problems(device, RenamedOptions.CURRENT_NAME))
        .map(problems ->
            Finding.of("release.obstacle.fence-options", device.node().name(), problems));
  }
}
