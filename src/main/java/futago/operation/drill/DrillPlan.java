package futago.operation.drill;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.operation.action.DiskDifferences;
import java.util.List;

/// The result of planning a drill against the current cluster state.
public sealed interface DrillPlan {
  /// The drill would be unsafe or meaningless, for example because the cluster is not healthy.
  ///
  /// @param why all reasons, with their remedies
  record Refused(List<Finding> why) implements DrillPlan {
    public Refused {
      why = List.copyOf(why);
    }
  }

  /// The drill can be run.
  ///
  /// @param drill the drill
  /// @param active the active node
  /// @param standby the standby node
  /// @param injectSteps the steps that inject the fault
  /// @param revertSteps the steps that revert it
  /// @param before the cluster status before the drill
  record Ready(
      Drill drill,
      String active,
      String standby,
      List<DrillStep> injectSteps,
      List<DrillStep> revertSteps,
      ClusterStatus before)
      implements DrillPlan {
    public Ready {
      injectSteps = List.copyOf(injectSteps);
      revertSteps = List.copyOf(revertSteps);
    }

    /// The differences between the disks, which the user must accept before the drill runs.
    public DiskDifferences differences() {
      return DiskDifferences.of(before);
    }

    /// Whether a confirmation of this plan also covers the other one.
    public boolean covers(Ready other) {
      return drill == other.drill
          && active.equals(other.active)
          && differences().covers(other.differences());
    }
  }
}
