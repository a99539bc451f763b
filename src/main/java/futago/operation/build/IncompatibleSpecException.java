package futago.operation.build;

import futago.operation.PlanningException;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.PlatformName;
import futago.spec.PlatformRules;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;

/// Thrown if the spec is incompatible with the platform of the hosts.
public final class IncompatibleSpecException extends PlanningException {
  private static final long serialVersionUID = 1L;

  private final PlatformName platform;

  private IncompatibleSpecException(PlatformName platform, List<Message> problems) {
    super(Kind.INVALID_INPUT, problems);
    this.platform = platform;
  }

  /// Requires that a spec is compatible with a platform.
  ///
  /// @throws IncompatibleSpecException if it is not; it lists every incompatible field
  public static void requireCompatible(ClusterSpec spec, PlatformName platform)
      throws IncompatibleSpecException {
    try {
      PlatformRules.requireCompatible(spec, platform);
    } catch (InvalidSpecException e) {
      var problems = new ArrayList<>(e.locatedProblems());
      problems.addFirst(
          Message.of("spec.incompatible", spec.name(), platform.id(), e.problems().size()));
      throw new IncompatibleSpecException(platform, problems);
    }
  }

  public PlatformName platform() {
    return platform;
  }
}
