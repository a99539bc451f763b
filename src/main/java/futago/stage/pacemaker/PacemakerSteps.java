package futago.stage.pacemaker;

import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.WaitFor;
import futago.engine.Step;
import futago.engine.StepState;
import futago.engine.Target;
import futago.platform.DrbdTools;
import futago.platform.ResourceAgent;
import futago.platform.ResourceNames;
import futago.stage.AddressOwner;
import futago.stage.AppliedSpec;
import futago.stage.Change;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.FenceDevice;
import futago.stage.Inspections;
import futago.stage.NodePaths;
import futago.stage.PlanInput;
import futago.stage.Replacement;
import futago.stage.StepBuilder;
import futago.stage.WatchdogSteps;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The Pacemaker stage, from the configuration to the running resource group, and its removal
/// steps.
public final class PacemakerSteps {
  /// The start timeout. 44 s was measured on emulated machines, excluding the preceding probes.
  private static final Duration START_TIMEOUT = Duration.ofMinutes(6);

  /// Succeeds when one node is promoted, the peer is ready or in standby mode, and every group
  /// member has started. Otherwise prints diagnostics. They mention `fuser` because without it the
  /// Filesystem agent reports "not installed", and Pacemaker shows a stopped group with no failed
  /// action.
  private static final String GROUP_STATUS = CommonProbes.shell("look-at-group", Map.of());

  /// Accepts any output, because the output is only displayed.
  private static final Probe RUNS =
      Probe.yesOrNo(
          "group-running",
          "(?s).*",
          "(?s).*",
          "command -v crm_mon >/dev/null || command -v crm_resource >/dev/null || exit 1\n"
              + GROUP_STATUS);

  /// Fails and prints the constraints left over from earlier moves, if the group is not running.
  private static final String LEFTOVER_BANS =
      """
      case $(crm_resource --resource "$1" --locate 2>&1) in *'is running on'*) exit 0 ;; *'is NOT running'*) ;; *) exit 2 ;; esac
      constraints=$(cibadmin --query -o constraints) || exit 2
      kept=$(printf '%s\\n' "$constraints" | grep -E '"cli-(ban|standby)-'); [ $? -le 1 ] || exit 2
      [ -z "$kept" ] || { echo "$kept" >&2; exit 1; }
      """;

  private final PlanInput input;
  private final List<String> devices;

  public PacemakerSteps(PlanInput input) {
    this.input = input;
    this.devices =
        input.spec().nodes().stream().map(each -> ResourceNames.fenceDevice(each.name())).toList();
  }

  public List<Step> inOrder() {
    var guard = new GuardSteps(input);
    var watchdog = new WatchdogSteps(input);
    var health = new HealthSteps(input);
    var configuration = new Configuration(input);
    return StepBuilder.inOrder(
        configuration.forgetOutdatedLoad(),
        removeFenceDevices(),
        configuration.step(),
        handOver(),
        load(),
        watchdog.start(),
        watchdog.addLevel(),
        removeWrappers(),
        guard.program(),
        guard.service(),
        guard.leftovers(),
        health.program(),
        health.service(),
        waitForGroup());
  }

  /// Removes the fence devices that are no longer in the spec, while the database keeps running.
  /// Fencing is disabled first, because Pacemaker starts nothing if fencing is enabled without a
  /// device. The step precedes writing the new configuration, because the old file shows that the
  /// devices are Futago's.
  private StepBuilder removeFenceDevices() {
    return StepBuilder.of("pacemaker.no-switches")
        .plannedIf(input.fenced() && !input.spec().hasFenceDevices())
        .on(Target.ACT)
        .probing(CommonProbes.resources())
        .missingIf(
            context -> CommonProbes.idsOf(context.facts()).stream().anyMatch(devices::contains),
            "stage.missing.switches-there")
        .orDone()
        .runs(
            disableFencingCommand(),
            Run.asRoot("crm_attribute", "--name", "priority-fencing-delay", "--delete"),
            input.platform().shell().removeFenceDevices(devices));
  }

  /// Unmounts the manually mounted file system so that Pacemaker can manage it. DRBD stays primary
  /// on ACT. Pacemaker detects and keeps that role, so the group starts on the node that the slides
  /// have used so far.
  private StepBuilder handOver() {
    return StepBuilder.of("pacemaker.hand-over")
        .on(Target.ACT)
        .probing(CommonProbes.resources())
        .doneWhen(CheckContext::managed)
        .orMissing("stage.missing.not-handed-over")
        .runs(CommonProbes.unmount(input.spec().drbd().mount()));
  }

  /// Loads the configuration (slide "ファイルから設定をロードしてリソースを作成"). The slides use `replace`, which
  /// erases first, so a changed configuration is loaded with `update`. A backup of the previous CIB
  /// is kept on the node. The virtual IP must be free even if nothing is to be loaded, because the
  /// run might start a stopped cluster.
  private StepBuilder load() {
    String file = NodePaths.resources(input.platform());
    String loaded = NodePaths.loadedResources(input.platform());
    Probe isLoaded =
        Probe.yesOrNo(
            "crm-loaded",
            "[ -e %1$s ] && [ -e %2$s ] || exit 1; cmp -s %1$s %2$s".formatted(file, loaded));
    List<String> ours =
        Stream.of(
                ResourceNames.ALL.stream(),
                hasFenceDevices() ? devices.stream() : Stream.<String>empty(),
                input.hosts().replacement().stream()
                    .map(each -> ResourceNames.fenceDevice(each.old().name())))
            .flatMap(ids -> ids)
            .toList();
    var owner = new AddressOwner(input.spec(), input.spec().nodes());
    return StepBuilder.of("pacemaker.load")
        .on(Target.ACT)
        .probing(node -> List.of(CommonProbes.resources(), isLoaded, owner.probe(node)))
        .rule(context ->
            owner
                .obstacle(context.all())
                .flatMap(why -> Change.joined(List.of(why.what(), why.remedy())))
                .map(found -> new StepState.Conflict(found, "")))
        .rule(context ->
            CommonProbes.idsOf(context.facts()).stream()
                .filter(id -> !ours.contains(id))
                .reduce((one, other) -> one + ", " + other)
                .flatMap(foreign ->
                    context.refusedUnlessConfirmed("cib", "stage.conflict.resources", foreign)))
        .doneWhen(context -> context.managed() && context.anyYes(isLoaded) && !movesClients())
        .orMissing("stage.missing.resources")
        .runs(
            Run.script(
                "umask 077; mkdir -p %1$s/backup; cibadmin --query > %1$s/backup/cib.$(date -u +%%Y%%m%%dT%%H%%M%%SZ).xml"
                    .formatted(NodePaths.STATE)),
            input.platform().shell().load(file),
            // crm's exit status is unreliable, so check in the CIB that the change was committed.
            Run.script(
                "cibadmin --query -o resources | grep -q '<group id=\""
                    + ResourceNames.GROUP
                    + "\"'"),
            Run.asRoot("cp", file, loaded));
  }

  /// Deletes the wrappers of earlier releases, once no resource refers to them.
  private StepBuilder removeWrappers() {
    Probe exist =
        Probe.yesOrNo("old-wrappers", "[ -e " + ResourceAgent.OBSOLETE_WRAPPERS.getLast() + " ]");
    return StepBuilder.of("pacemaker.old-wrappers")
        .plannedIf(input.platform().name().hasCorosync() && input.hosts().hasDatabase())
        .probing(exist)
        .missingIf(context -> context.yes(exist), "stage.missing.still-there")
        .orDone()
        .runs(
            Run.script(
                """
                resources=$(cibadmin --query --scope resources) || exit
                case $resources in *"$1"*) echo "Pacemaker still uses $1" >&2; exit 1 ;; esac
                rm -f "$@"
                """,
                ResourceAgent.OBSOLETE_WRAPPERS));
  }

  /// Returns whether the CIB has a different address or port than the spec, possibly after a manual
  /// edit.
  private boolean movesClients() {
    return Stream.of("virtualIp.address", "virtualIp.prefix", "postgresql.port")
        .anyMatch(field -> input.changes().formerValue(field).isPresent());
  }

  /// Waits until all members of the group are running (slide "crm_mon -r").
  private StepBuilder waitForGroup() {
    var actions = new ArrayList<>(input.platform().shell().reprobeIfStopped(ResourceNames.GROUP));
    actions.add(
        new OnlyIf(
            Message.of("stage.only-if.kept-away"),
            Run.script(Shell.not(LEFTOVER_BANS), ResourceNames.GROUP),
            List.of(
                input.platform().shell().waitUntilIdle(),
                Run.script(LEFTOVER_BANS, ResourceNames.GROUP)
                    .withBrief(
                        Message.of("stage.brief.kept-away"), "cibadmin --query -o constraints"))));
    actions.add(
        WaitFor.until(
            Message.of("stage.wait.group"),
            Run.script(GROUP_STATUS).withBrief(Message.of("stage.brief.group"), "crm_mon -1 -r"),
            START_TIMEOUT));
    return StepBuilder.of("pacemaker.running")
        .shows(Inspections.CRM_MON)
        .on(Target.ACT)
        .probing(RUNS)
        .doneWhen(context -> context.anyYes(RUNS))
        .orMissing("stage.missing.group")
        .runs(actions);
  }

  public static Run disableFencingCommand() {
    return Run.asRoot("crm_attribute", "--name", "stonith-enabled", "--update", "false");
  }

  /// Disables fencing before the teardown. Otherwise a resource that fails to stop would get its
  /// node fenced during uninstall.
  public StepBuilder disableFencing() {
    return StepBuilder.removal("remove.fencing", CommonProbes.shell("is-fencing-on", Map.of()))
        .plannedIf(hasFenceDevices())
        .on(Target.ACT)
        .runs(disableFencingCommand());
  }

  /// Deletes the fence devices' secrets from the nodes.
  public StepBuilder deleteSecrets() {
    String directories = Shell.quote(devices.stream().map(FenceDevice.SECRETS::concat).toList());
    return StepBuilder.removal(
            "remove.switch-secrets",
            "for each in " + directories + "; do [ ! -e \"$each\" ] || exit 0; done; exit 1")
        .plannedIf(hasFenceDevices())
        .runs(Run.script("rm -rf " + directories));
  }

  private boolean hasFenceDevices() {
    return input.fenced() || input.spec().hasFenceDevices();
  }

  /// Stops Pacemaker on the standby node. This comes first, because stopping the active node first
  /// would cause a failover.
  public StepBuilder stopStandby() {
    return stop("remove.stop-standby").on(Target.SBY);
  }

  /// Stops Pacemaker on the active node, which cleanly stops PostgreSQL, the virtual IP and the
  /// file system.
  public StepBuilder stopActive() {
    return stop("remove.stop-active").on(Target.ACT);
  }

  private StepBuilder stop(String id) {
    String manager = input.platform().membership().managerService();
    return StepBuilder.removal(id, input.platform().services().isActiveOrEnabled(manager))
        .runs(input.platform().services().disableNow(manager));
  }

  /// Deletes Pacemaker's configuration, and keeps a backup of the CIB on the node.
  public StepBuilder deleteConfiguration() {
    String cib = input.platform().membership().cibDirectory();
    String file = NodePaths.resources(input.platform());
    return StepBuilder.removal(
            "remove.resources", "[ -e " + file + " ] || [ -e " + cib + "/cib.xml ]")
        .runs(
            Run.script(
                    """
                    umask 077; mkdir -p %1$s/backup
                    [ ! -e %3$s/cib.xml ] ||
                      cp %3$s/cib.xml %1$s/backup/cib.$(date -u +%%Y%%m%%dT%%H%%M%%SZ).xml
                    rm -f %3$s/* %1$s/*.loaded %1$s/verified %6$s %7$s %2$s %4$s
                    rm -rf %8$s
                    rmdir %5$s 2>/dev/null || :
                    """
                        .formatted(
                            NodePaths.STATE,
                            file,
                            cib,
                            String.join(" ", ResourceAgent.OBSOLETE_WRAPPERS),
                            DrbdTools.FUTAGO_HANDLERS,
                            AppliedSpec.RECORD,
                            Replacement.NOTE,
                            String.join(
                                " ",
                                ResourceAgent.DIRECTORY,
                                ResourceAgent.PARTS_DIRECTORY,
                                ResourceAgent.RUN_DIRECTORY)))
                .within(Duration.ofMinutes(1)));
  }
}
