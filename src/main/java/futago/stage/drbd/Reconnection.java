package futago.stage.drbd;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.WriteFile;
import futago.platform.DrbdTools;
import futago.platform.MembershipLayer;
import futago.platform.Services;
import futago.spec.NodeSpec;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import java.util.List;
import java.util.Map;

/// Installs the service that reconnects DRBD after a node's own IP address was temporarily lost.
/// DRBD would otherwise stay StandAlone, leaving the data unreplicated until an administrator
/// notices.
final class Reconnection {
  private static final String SERVICE = "futago-reconnect";
  private static final String SCRIPT = DrbdTools.FUTAGO_HANDLERS + "/reconnect";
  private static final String UNIT = "/etc/systemd/system/" + SERVICE + ".service";

  private final PlanInput input;

  Reconnection(PlanInput input) {
    this.input = input;
  }

  /// Only platforms with systemd get the service.
  private boolean isPlanned() {
    return input.platform().membership() == MembershipLayer.COROSYNC;
  }

  StepBuilder step() {
    Probe runs = Probe.yesOrNo("reconnects", Services.RUNS + "runs " + SERVICE);
    NodeSpec one = input.spec().nodes().getFirst();
    NodeSpec two = input.spec().nodes().getLast();
    return StepBuilder.of("drbd.reconnect")
        .plannedIf(isPlanned())
        .probing(runs)
        .missingIf(context -> !context.yes(runs), "stage.missing.reconnect", SERVICE)
        .runs(
            WriteFile.text(
                SCRIPT,
                input.sharedConfiguration(
                    "reconnect.sh",
                    Map.of(
                        "resource", input.spec().drbd().resource(),
                        "one", one.name(),
                        "oneAddress", input.spec().drbdAddress(one),
                        "twoAddress", input.spec().drbdAddress(two)))),
            WriteFile.text(
                UNIT,
                input.sharedConfiguration("futago-reconnect.service", Map.of("script", SCRIPT))),
            input.platform().services().enable(SERVICE),
            input.platform().services().restart(SERVICE));
  }

  /// Removes the service. This must run before DRBD is taken down, so that the service does not try
  /// to reconnect it.
  List<Action> undo() {
    return isPlanned()
        ? List.of(
            Run.script(
                "! systemctl cat %1$s >/dev/null 2>&1 || systemctl disable --now %1$s"
                    .formatted(SERVICE)),
            FileScripts.restore(UNIT),
            FileScripts.restore(SCRIPT),
            Services.RELOAD_UNITS)
        : List.of();
  }
}
