package futago.operation.action;

import futago.cluster.health.StaleDataFindings;
import futago.cluster.model.ClusterResource;
import futago.cluster.model.ClusterResource.Primitive;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdFenceConstraint;
import futago.cluster.model.FailedAction;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.Role;
import futago.cluster.model.Service;
import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Run;
import futago.operation.Proposal;
import futago.operation.action.ActionRequest.Cleanup;
import futago.platform.ClusterShell;
import futago.platform.ManualCommands;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Plans a cleanup, which clears failures and removes leftover constraints.
record CleanupPlanner(
    ClusterStatus status, Preconditions preconditions, ActionCommands commands, ActionSteps steps) {
  /// The cluster property that `move-group.sh` sets for the duration of a move.
  private static final String MOVE_PROPERTY = "futago-move";

  Proposal cleanup(Cleanup request) {
    Optional<Proposal.Refused> refusal = preconditions.checkRunning();
    if (refusal.isPresent()) {
      return refusal.get();
    }
    PacemakerView view = preconditions.view();
    if (request.resource().isPresent() && !names(view).contains(request.resource().get())) {
      return Proposal.refused(
          "cluster.refused.unknown-resource",
          request.resource().get(),
          String.join(", ", names(view)));
    }
    List<String> resources =
        request.resource().isPresent() ? List.of(request.resource().get()) : affected(view);
    Optional<DrbdFenceConstraint> fence = StaleDataFindings.leftOver(status);
    if (resources.isEmpty() && fence.isEmpty()) {
      return reprobe(request, view);
    }
    ClusterShell shell = commands.shell();
    var actions = new ArrayList<Action>();
    fence.ifPresent(left -> actions.add(commands.ifInSync(List.of(left.remove()))));
    for (String resource : resources) {
      actions.addAll(
          view.service().builtByFutago() ? shell.cleanup(resource) : shell.cleanupFailed(resource));
    }
    return plan(
        request,
        view,
        resources.isEmpty()
            ? Message.of("cluster.expect.unfence", fence.orElseThrow().id())
            : Message.of("cluster.expect.cleanup", String.join(", ", resources)),
        actions);
  }

  /// Plans a reprobe, because Pacemaker can believe that a dead resource is running. Futago does
  /// not know what depends on the resources of a cluster that it did not build, and leaves them
  /// alone while clients are served.
  private Proposal reprobe(Cleanup request, PacemakerView view) {
    Service service = view.service();
    String resource = service.group().isEmpty() ? service.database() : service.group();
    boolean wanted = service.builtByFutago() || status.clientAccess().isFailing();
    if (!wanted || view.primitives(service.database()).findAny().isEmpty()) {
      return new Proposal.NothingToDo(Message.of("cluster.nothing.to-clean"));
    }
    return plan(
        request,
        view,
        Message.of("cluster.expect.reprobe", resource),
        commands.shell().cleanup(resource));
  }

  /// Completes the plan. A cleanup of all resources also ends an interrupted switchover.
  private Proposal plan(Cleanup request, PacemakerView view, Message effect, List<Action> cleanup) {
    String group = view.service().group();
    boolean isConstrained =
        view.leftBehind().stream().anyMatch(constraint -> constraint.resource().equals(group));
    var actions = new ArrayList<Action>();
    Message expected = effect;
    // In a partition, the ban might be all that prevents a second database.
    if (isConstrained && request.resource().isEmpty() && !status.partitioned()) {
      actions.add(endInterruptedMove(group));
      expected = Message.of("cluster.expect.end-move", effect, undoMove(group));
    }
    actions.addAll(cleanup);
    actions.add(commands.shell().waitUntilIdle());
    steps.add("cleanup", view.seenFrom(), actions);
    return steps.propose(expected, Optional.empty());
  }

  /// Removes the constraints of a move whose node failed before it could remove them. An
  /// administrator's own move or ban has the same IDs, but does not set [#MOVE_PROPERTY].
  private OnlyIf endInterruptedMove(String group) {
    return new OnlyIf(
        Message.of("cluster.if.move-interrupted"),
        Run.script(
            "properties=$(cibadmin -Q -o crm_config) || exit 2; echo \"$properties\" | grep -q"
                + " \"$1\"",
            MOVE_PROPERTY),
        List.of(
            commands.shell().waitUntilIdle(),
            Run.script(undoMove("\"$1\""), group),
            Run.asRoot("crm_attribute", "-t", "crm_config", "-n", MOVE_PROPERTY, "-D")));
  }

  private String undoMove(String group) {
    return ManualCommands.of(status.platform()).undoMove(group);
  }

  /// Returns all valid resource names, both top-level and primitive.
  private static List<String> names(PacemakerView view) {
    return Stream.concat(
            view.resources().stream().map(ClusterResource::id),
            view.primitives().map(Primitive::id))
        .distinct()
        .toList();
  }

  /// Returns the top-level resources that have failed or are unexpectedly stopped.
  private static List<String> affected(PacemakerView view) {
    var failed =
        view.failedActions().stream().map(FailedAction::resource).collect(Collectors.toSet());
    return view.resources().stream()
        .filter(resource ->
            resource
                    .primitives()
                    .anyMatch(each -> failed.contains(each.id()) || each.failed() || each.blocked())
                || isDown(resource))
        .map(ClusterResource::id)
        .toList();
  }

  private static boolean isDown(ClusterResource resource) {
    return switch (resource) {
      // A single instance can be stopped just because its node is offline.
      case ClusterResource.Clone clone ->
          clone.primitives().noneMatch(each -> each.role().runs() || each.wantedStopped());
      case ClusterResource.Group group -> group.members().stream().anyMatch(CleanupPlanner::isDown);
      case Primitive primitive -> primitive.role() == Role.STOPPED && !primitive.wantedStopped();
    };
  }
}
