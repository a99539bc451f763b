package futago.slide;

import futago.engine.StepId;
import java.util.List;

/// Which steps are in the 2014 talk, or are today's counterpart of one.
public final class StepOrigins {
  /// The talk's last chapter, 動作確認, has no slides. A write and a switchover stand for it.
  private static final List<String> STEPS =
      List.of(
          "install\\.(pgdg|postgresql(-group)?|linux-ha|exclude|heartbeat|pacemaker)",
          "install\\.(elrepo(-key)?|drbd(-packages|-off)?|services-(off|not-at-boot))",
          "ossettings\\.(iptables|firewall|selinux|rsyslog|log)",
          "(heartbeat|messaging)\\.(configuration|corosync|key|start)",
          "drbd\\.(disk|resource|start|initial-sync|file-system|mount-point|mount)",
          "postgresql\\.(initdb|settings|clients|start|reach|stop)",
          "pacemaker\\.((slides-)?configuration|load|running)",
          "verify\\.(write|switchover)");

  private StepOrigins() {}

  /// Whether the step is from the talk. Otherwise, Futago has added it.
  public static boolean isFromTalk(StepId step) {
    return STEPS.stream().anyMatch(step.value()::matches);
  }
}
