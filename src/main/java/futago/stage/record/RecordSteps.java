package futago.stage.record;

import futago.command.Action;
import futago.command.FileMode;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.engine.Step;
import futago.platform.DrbdHandlers;
import futago.platform.DrbdTools;
import futago.platform.ResourceNames;
import futago.platform.program.RecordProgram;
import futago.platform.program.VersionRecord;
import futago.stage.NodeService;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Puts the record into effect after the [Enrollment], and removes it from the nodes. A blank
/// record grants no takeover, so a running cluster keeps its previous fence-peer handler until the
/// service has filled the record in.
public record RecordSteps(PlanInput input) {
  private static final String UNIT = RecordProgram.SERVICE + ".service";
  private static final String STATUS = RecordProgram.RUN_DIRECTORY + "/status";

  /// The standby reads the record every 10 s.
  private static final Duration REPORTED = Duration.ofMinutes(2);

  /// Succeeds if the database is running, and another handler protects it.
  private static final String RELIES_ON_OTHER_HANDLER =
      """
      [ -e %1$s ] && command -v crm_resource >/dev/null || exit 1
      grep -q '%2$s fence-peer' %1$s; case $? in 0) exit 1 ;; 1) ;; *) exit 2 ;; esac
      case $(crm_resource --resource %3$s --locate 2>&1) in *'is running on'*) ;; *) exit 1 ;; esac
      """
          .formatted(DrbdTools.FUTAGO_FENCE_PEER, RecordProgram.SERVICE, ResourceNames.GROUP);

  private boolean isWanted() {
    return input.spec().witness().isPresent();
  }

  /// Returns the steps that start the service and hand DRBD's decision over to it.
  public List<Step> activation() {
    return StepBuilder.inOrder(service(), handlerIfMirroring().plannedIf(isWanted()));
  }

  /// PostgreSQL's agent consults the program as soon as its launcher exists, so that comes only
  /// with the service.
  private StepBuilder service() {
    StepBuilder step =
        nodeService().start(StepBuilder.of("messaging.record-service"), "record-runs");
    var actions = new ArrayList<Action>(serviceFiles());
    actions.addAll(step.actions(input.act()));
    return step.plannedIf(isWanted()).runs(actions);
  }

  /// While DRBD is not mirroring, this leaves a running cluster to [#handlerAfterRepair]. The
  /// record cannot be filled in before the DRBD stage has connected the nodes. A replacement has no
  /// peer to wait for.
  private StepBuilder handlerIfMirroring() {
    Probe mustWait =
        Probe.yesOrNo(
            "record-postponed",
            "(%s) || exit\n! (%s)".formatted(RELIES_ON_OTHER_HANDLER, isMirroring()));
    return handler("messaging.record-handler")
        .probing(mustWait)
        .doneWhen(context -> !input.replacesNode() && context.anyYes(mustWait));
  }

  /// Returns the step that follows the DRBD stage of an existing cluster.
  public List<Step> handlerAfterRepair() {
    return StepBuilder.inOrder(
        handler("drbd.record-handler").plannedIf(isWanted() && input.hosts().hasDatabase()));
  }

  private StepBuilder handler(String id) {
    String path = DrbdTools.FUTAGO_FENCE_PEER;
    String text = new DrbdHandlers(input.spec(), input.platform().drbd()).text(path);
    Action write =
        WriteFile.text(path, VersionRecord.stamped(path, text)).with(FileMode.EXECUTABLE);
    Action await =
        new OnlyIf(
            Message.of("enrollment.condition.other-handler"),
            Run.script(RELIES_ON_OTHER_HANDLER),
            List.of(untilCurrent()));
    return StepBuilder.of(id).runs(input.replacesNode() ? List.of(write) : List.of(await, write));
  }

  /// Returns the step that checks the outcome on both nodes.
  public List<Step> verification() {
    Probe current = Probe.yesOrNo("record-current", "", "(?s).*", isCurrent());
    return StepBuilder.inOrder(
        StepBuilder.of("verify.holders")
            .plannedIf(isWanted())
            .probing(current)
            .doneWhen(context -> context.yes(current))
            .orMissing("enrollment.missing.holders")
            .runs(untilCurrent()));
  }

  private WaitFor untilCurrent() {
    return WaitFor.until(
        Message.of("enrollment.wait.holders"),
        Run.script(isCurrent())
            .withBrief(
                Message.of("enrollment.brief.holders"), "read -r _ standing holders _ <" + STATUS),
        REPORTED);
  }

  private String isCurrent() {
    return Template.render(
        "enrollment/is-current.sh",
        Map.of(
            "status", STATUS,
            "one", input.spec().firstNode().name(),
            "two", input.spec().secondNode().name(),
            "isMirroring", isMirroring()));
  }

  private String isMirroring() {
    return "[ -e /proc/drbd ] && drbdadm dstate %s 2>/dev/null | grep -q '^UpToDate/UpToDate'"
        .formatted(Shell.quote(input.spec().drbd().resource()));
  }

  /// Returns the step for a cluster that has lost its witness, which need not be alive. DRBD must
  /// have its other handler by then.
  ///
  /// @param fencePeer calls that handler if the peer is missing writes, which so far only the
  ///   record says
  public List<Step> retirement(Action fencePeer) {
    return StepBuilder.inOrder(
        removal("drbd.no-record", List.of(fencePeer)).plannedIf(input.witnessed() && !isWanted()));
  }

  /// Runs once Pacemaker has stopped, and before the file system is unmounted. The stamp stays with
  /// the data.
  public StepBuilder removal() {
    return removal("remove.record", List.of()).plannedIf(input.witnessed() || isWanted());
  }

  /// The keys go last, because their presence marks an incomplete removal.
  private StepBuilder removal(String id, List<Action> first) {
    var actions = new ArrayList<>(first);
    actions.add(nodeService().stop());
    actions.add(Enrollment.DISCONNECT);
    actions.addAll(nodeService().removeFiles());
    actions.add(
        Run.asRoot(
            "rm",
            "-rf",
            RecordProgram.RUN_DIRECTORY,
            RecordProgram.STATE_DIRECTORY,
            RecordProgram.PARTS_DIRECTORY,
            RecordProgram.KEY_DIRECTORY));
    return StepBuilder.removal(
            id,
            "[ -d %s ] || [ -d %s ]"
                .formatted(RecordProgram.PARTS_DIRECTORY, RecordProgram.KEY_DIRECTORY))
        .runs(actions);
  }

  List<WriteFile> parts() {
    var program = new RecordProgram(input.spec());
    return RecordProgram.PARTS.stream()
        .map(part -> WriteFile.text(RecordProgram.PARTS_DIRECTORY + "/" + part, program.text(part)))
        .toList();
  }

  private List<WriteFile> serviceFiles() {
    return List.of(
        WriteFile.text("/etc/systemd/system/" + UNIT, new RecordProgram(input.spec()).text(UNIT)),
        NodeService.launcher(
            RecordProgram.SERVICE, RecordProgram.PARTS_DIRECTORY + "/" + RecordProgram.MAIN));
  }

  private NodeService nodeService() {
    return new NodeService(
        input,
        RecordProgram.SERVICE,
        RecordProgram.PARTS_DIRECTORY,
        Stream.concat(parts().stream(), serviceFiles().stream()).map(WriteFile::path).toList());
  }
}
