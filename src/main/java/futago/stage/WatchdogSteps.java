package futago.stage;

import futago.command.Action;
import futago.command.EditFile;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.command.WriteFile;
import futago.engine.Target;
import futago.platform.ResourceNames;
import futago.platform.Services;
import futago.spec.FailureTimeouts;
import futago.spec.NodeSpec;
import futago.spec.WatchdogUse;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Sets up diskless SBD as the second fencing level: a node without quorum resets itself, so its
/// peer need only wait if the fence device fails. Nothing else is restarted for it.
///
/// SBD resets both nodes if Corosync's settings do not fit its own. Before those change, it is
/// therefore taken out of Pacemaker and stopped, and afterward it is set up again.
public record WatchdogSteps(PlanInput input) {
  private static final String SBD = "sbd";
  private static final String DROP_IN_DIRECTORY = "/etc/systemd/system/sbd.service.d";
  private static final String DROP_IN = DROP_IN_DIRECTORY + "/futago.conf";
  private static final String DEVICE_LINK = "/dev/futago-watchdog";
  private static final String WAIT_PROPERTY = "stonith-watchdog-timeout";

  private boolean isWanted() {
    return input.watchdog() == WatchdogUse.ON;
  }

  private FailureTimeouts timeouts() {
    return input.spec().failover().timeouts();
  }

  private boolean mustStop() {
    return input
        .hosts()
        .watchdogSeconds()
        .filter(seconds -> !isWanted() || seconds != timeouts().watchdogSeconds())
        .isPresent();
  }

  private String settingsFile() {
    return input.platform().services().settingsOf(SBD);
  }

  private static String script(String name) {
    return Template.render("watchdog/" + name + ".sh", Map.of());
  }

  /// Returns a script that succeeds if the CIB contains the text, whether or not Pacemaker runs.
  private String cibContains(String text) {
    return """
    [ -e %1$s/cib.xml ] || exit 1
    cib=$(cibadmin --query 2>/dev/null || cat %1$s/cib.xml) || exit 2
    case $cib in *%2$s*) ;; *'</cib>'*) exit 1 ;; *) exit 2 ;; esac
    """
        .formatted(input.platform().membership().cibDirectory(), Shell.quote(text));
  }

  /// Makes Pacemaker stop relying on the watchdog.
  public static Run removeLevelCommand() {
    return Run.script(script("remove-level"))
        .withBrief(
            Message.of("stage.brief.watchdog-level"),
            "crm_attribute --name " + WAIT_PROPERTY + " --delete");
  }

  public StepBuilder removeLevel() {
    return StepBuilder.removal("messaging.no-watchdog-level", cibContains(WAIT_PROPERTY))
        .plannedIf(mustStop())
        .on(Target.ACT)
        .runs(removeLevelCommand());
  }

  public StepBuilder stop() {
    String id = "messaging.watchdog-stop";
    StepBuilder step =
        isWanted()
            ? StepBuilder.removal(id, input.platform().services().isActiveOrEnabled(SBD))
                .runs(stopCommand())
            : uninstall(id);
    return step.plannedIf(mustStop());
  }

  /// Stops SBD and restores its files, after Pacemaker has stopped.
  public StepBuilder removal() {
    return uninstall("remove.watchdog").plannedIf(input.hosts().watchdogSeconds().isPresent());
  }

  private static Run stopCommand() {
    return Run.script(script("stop"))
        .within(Duration.ofMinutes(3))
        .withBrief(Message.of("stage.brief.watchdog-stop"), "systemctl disable sbd.service");
  }

  private StepBuilder uninstall(String id) {
    return StepBuilder.removal(id, "[ -e " + NodePaths.WATCHDOG_TIMEOUT + " ]")
        .runs(
            stopCommand(),
            FileScripts.restore(settingsFile()),
            FileScripts.restore(DROP_IN),
            Run.asRoot("rm", "-f", DEVICE_LINK),
            Run.script(
                "[ ! -d \"$1\" ] || rmdir --ignore-fail-on-non-empty \"$1\"", DROP_IN_DIRECTORY),
            Services.RELOAD_UNITS,
            FileScripts.restore(NodePaths.WATCHDOG_TIMEOUT));
  }

  public StepBuilder install() {
    Probe isUsable = Probe.yesOrNo("watchdog-usable", script("is-usable"));
    Probe service = input.platform().services().states(List.of(SBD + ".service"));
    var state = new Probe("sbd-state", service.script(), service.format());
    return StepBuilder.of("messaging.watchdog")
        .plannedIf(isWanted() || WatchdogUse.of(input.spec()) == WatchdogUse.ON)
        .probing(isUsable, state)
        .rule(context ->
            isWanted()
                ? Optional.empty()
                : context.refused("stage.conflict.watchdog-platform", input.platform().title()))
        .rule(context ->
            context.yes(isUsable)
                ? Optional.empty()
                : context.refused("stage.conflict.watchdog-device"))
        .missingIf(
            context -> !context.text(state).endsWith(" enabled"), "stage.missing.service-off", SBD)
        .runs(this::installActions);
  }

  /// Debian's package enables SBD, and Pacemaker then requires it, so the settings come first.
  private List<Action> installActions(NodeSpec node) {
    var actions = new ArrayList<Action>();
    actions.add(WriteFile.text(NodePaths.WATCHDOG_TIMEOUT, timeouts().watchdogSeconds() + "\n"));

    actions.add(settings(node));
    actions.add(WriteFile.text(DROP_IN, Template.render("watchdog/sbd-device.conf", Map.of())));
    actions.addAll(input.platform().packages().installStopped(List.of(SBD)));
    actions.add(input.platform().services().enable(SBD + ".service"));
    actions.add(Services.RELOAD_UNITS);
    return actions;
  }

  /// A Pacemaker that was started before SBD would not take part in their handshake, and SBD would
  /// take its next clean shutdown for a crash.
  private EditFile settings(NodeSpec node) {
    return new EditFile(
        settingsFile(),
        List.of(
            new EditFile.Setting("SBD_PACEMAKER", "=", "yes"),
            new EditFile.Setting("SBD_WATCHDOG_DEV", "=", DEVICE_LINK),
            // SBD would look for the host name in the cluster.
            new EditFile.Setting("SBD_OPTS", "=", "\"-n %s\"".formatted(node.name())),
            new EditFile.Setting(
                "SBD_WATCHDOG_TIMEOUT", "=", Integer.toString(timeouts().watchdogSeconds())),
            new EditFile.Setting("SBD_SYNC_RESOURCE_STARTUP", "=", "no")),
        true);
  }

  /// Starts SBD beside a Corosync that was running already.
  public StepBuilder start() {
    Probe runs =
        Probe.yesOrNo(
            "sbd-runs", "[ -e /run/sbd.pid ] || exit 1\n" + Services.RUNS + "runs " + SBD);
    return StepBuilder.of("pacemaker.watchdog")
        .plannedIf(isWanted())
        .probing(runs)
        .doneWhen(context -> context.yes(runs))
        .orMissing("stage.missing.service-off", SBD)
        .runs(
            Run.script(script("start"))
                .within(Duration.ofMinutes(5))
                .withBrief(
                    Message.of("stage.brief.watchdog-start"), "systemctl start corosync.service"));
  }

  /// Makes Pacemaker try a node's fence device first, and wait for its watchdog if that fails.
  public StepBuilder addLevel() {
    Probe hasLevels = Probe.yesOrNo("watchdog-levels", cibContains("\"futago-level-"));
    String levels =
        input.spec().nodes().stream()
            .map(NodeSpec::name)
            .map(node ->
                level(node, 1, ResourceNames.fenceDevice(node)) + level(node, 2, "watchdog"))
            .collect(Collectors.joining());
    return StepBuilder.of("pacemaker.watchdog-level")
        .plannedIf(isWanted())
        .on(Target.ACT)
        .probing(hasLevels)
        .doneWhen(context -> context.yes(hasLevels))
        .orMissing("stage.missing.watchdog-level")
        .runs(
            Run.asRoot(
                "crm_attribute",
                "--name",
                WAIT_PROPERTY,
                "--update",
                timeouts().watchdogWaitSeconds() + "s"),
            Run.asRoot(
                "cibadmin",
                "--modify",
                "--allow-create",
                "--scope",
                "configuration",
                "--xml-text",
                "<fencing-topology>\n" + levels + "</fencing-topology>"));
  }

  private static String level(String node, int index, String device) {
    return "<fencing-level id=\"futago-level-%1$s-%2$d\" target=\"%1$s\" index=\"%2$d\" devices=\"%3$s\"/>\n"
        .formatted(node, index, device);
  }
}
