package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import java.util.List;
import java.util.stream.Stream;

/// Findings about whatever protects against a split brain: the fence devices, the witness and the
/// second network.
public final class ProtectionFindings {
  private ProtectionFindings() {}

  public static List<Finding> of(ClusterStatus status) {
    Stream<Finding> devices =
        status.currentView().stream()
            .flatMap(view ->
                Stream.concat(
                    FenceDeviceFindings.of(status, view).stream(),
                    WitnessFindings.of(status, view).stream()));
    return Stream.concat(devices, LinkHealth.finding(status).stream()).toList();
  }
}
