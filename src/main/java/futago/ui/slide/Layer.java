package futago.ui.slide;

import futago.engine.Plan;
import futago.engine.StepId;

/// The parts of the stack, in the order in which they are built.
public enum Layer {
  HOSTS,
  MEMBERSHIP,
  DRBD,
  POSTGRESQL,
  PACEMAKER;

  public static Layer of(StepId step) {
    return switch (step.stage()) {
      case "restore", "install", "ossettings" -> HOSTS;
      case "messaging", "heartbeat" -> MEMBERSHIP;
      case "drbd" -> DRBD;
      case "postgresql" -> POSTGRESQL;
      default -> PACEMAKER;
    };
  }

  /// The name of a plan's membership layer.
  public static String membershipOf(Plan plan) {
    return plan.hasStage("heartbeat") ? "Heartbeat" : "Corosync";
  }
}
