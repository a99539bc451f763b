package futago.stage;

import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.engine.StepState;
import futago.spec.NodeSpec;
import futago.stage.Change.Impact;
import java.util.List;
import java.util.Optional;

/// Builds the first step for a running cluster whose `cluster.json` has changed. The step announces
/// downtime and rejects impossible changes before anything is modified.
public record ChangeReview(PlanInput input) {
  /// Returns the plan that takes the installation's place if a node is new to the cluster. It only
  /// refuses, because the installation would restart Corosync on the other node.
  public Optional<Plan> refusal() {
    return input
        .hosts()
        .replacement()
        .map(found -> new Stage("install", List.of(refusal(found))))
        .map(stage -> new Plan(input.spec(), input.act(), List.of(stage)));
  }

  private static Step refusal(Replacement replacement) {
    return StepBuilder.of("install.changes")
        .on(replacement.newcomer())
        .orRefused(
            replacement.hasReached(Replacement.Progress.BEGUN)
                ? "change.conflict.replacement-unfinished"
                : "change.conflict.new-node",
            replacement.old().name());
  }

  /// Returns the step, or empty unless a change interrupts clients, replaces a disk or is
  /// impossible.
  public Optional<Step> step() {
    List<Change> changes = input.changes().all();
    boolean newDisk = input.spec().nodes().stream().anyMatch(node -> formerDisk(node).isPresent());
    if (!newDisk && changes.stream().allMatch(change -> change.impact() == Impact.NONE)) {
      return Optional.empty();
    }
    List<Change> impossible =
        changes.stream().filter(change -> change.impact() == Impact.IMPOSSIBLE).toList();
    boolean newPort = input.changes().formerValue("postgresql.port").isPresent();
    return Optional.of(
        StepBuilder.of("install.changes")
            .probing(portIsUsed(), diskIsAttached())
            .rule(context -> impossible.isEmpty() ? refuseAttachedDisk(context) : Optional.empty())
            .rule(context ->
                newPort && context.yes(portIsUsed())
                    ? context.refused("change.conflict.port", Integer.toString(port()))
                    : Optional.empty())
            .doneWhen(context -> !context.node().equals(input.act()))
            .rule(_ ->
                impossible.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new StepState.Conflict(Change.list(impossible), "")))
            .orMissing("change.value", Change.list(changes))
            .runs(Run.asRoot("crm_mon", "-1", "-r")));
  }

  private Optional<String> formerDisk(NodeSpec node) {
    return input
        .changes()
        .formerValue("nodes[%d].disk".formatted(input.spec().nodes().indexOf(node)));
  }

  /// Rejects a disk change while the old disk is attached. `drbdadm adjust` would detach the
  /// working disk and then find no metadata on the new one.
  private Optional<StepState> refuseAttachedDisk(CheckContext context) {
    Optional<String> disk = formerDisk(context.node());
    return disk.isPresent() && context.yes(diskIsAttached())
        ? context.refused("change.conflict.disk", disk.get(), input.spec().drbd().resource())
        : Optional.empty();
  }

  private Probe diskIsAttached() {
    return Probe.yesOrNo(
        "disk-attached",
        """
        [ -e /proc/drbd ] || exit 1
        state=$(drbdadm dstate %s 2>/dev/null)
        case $?:$state in 0:Diskless*) exit 1 ;; 0:*/* | 0:UpToDate) ;; [1-9]:* | [1-9][0-9]:*) exit 1 ;; *) exit 2 ;; esac
        """
            .formatted(Shell.quote(input.spec().drbd().resource())));
  }

  private int port() {
    return input.spec().postgresql().port();
  }

  private Probe portIsUsed() {
    return Probe.yesOrNo(
        "port-in-use",
        """
        resources=$(cibadmin --query -o resources) || exit 2
        case $resources in *'value="%1$d"'*) exit 1 ;; esac
        if command -v ss >/dev/null; then sockets=$(ss -ltn); else sockets=$(netstat -ltn); fi || exit 2
        case $sockets in *':%1$d '*) ;; *Local*) exit 1 ;; *) exit 2 ;; esac
        """
            .formatted(port()));
  }
}
