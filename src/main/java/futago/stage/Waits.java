package futago.stage;

import futago.command.Run;
import futago.command.WaitFor;
import futago.platform.DrbdTools;
import futago.text.Message;
import java.time.Duration;

/// Conditions that more than one stage waits for.
public final class Waits {
  /// A generous timeout. On an emulated machine, Pacemaker needs 20 to 30 s after startup to
  /// respond.
  private static final Duration ONLINE = Duration.ofMinutes(5);

  private Waits() {}

  /// Waits until `crm_mon` shows both nodes online.
  public static WaitFor bothOnline(PlanInput input) {
    String one = input.spec().firstNode().name();
    String other = input.spec().secondNode().name();
    // Pacemaker 2 sorts the node names, but 1.0 might not.
    return WaitFor.until(
        Message.of("stage.wait.both-online", one, other),
        Run.script(
            "seen=$(crm_mon -1 -r 2>&1); echo \"$seen\"; echo \"$seen\" | grep -Eq 'Online: \\[ (%1$s %2$s|%2$s %1$s) \\]'"
                .formatted(one, other)),
        ONLINE);
  }

  /// Waits until both disks are UpToDate. Prints DRBD's status, which includes the synchronization
  /// percentage.
  public static WaitFor upToDateOnBoth(PlanInput input) {
    return WaitFor.untilSynchronized(
        Message.of("stage.wait.up-to-date"),
        Run.script(
            "%s; drbdadm dstate %s | grep -q '^UpToDate/UpToDate'"
                .formatted(progress(input), input.spec().drbd().resource())));
  }

  /// The talk's platform shows the command of the slides.
  private static String progress(PlanInput input) {
    DrbdTools tools = input.platform().drbd();
    return input.platform().name().hasCorosync()
        ? tools.series().progress(input.spec().drbd())
        : tools.status();
  }
}
