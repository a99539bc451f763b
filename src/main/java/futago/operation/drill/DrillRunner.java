package futago.operation.drill;

import futago.cluster.client.ProbeException;
import futago.cluster.client.RowWriter;
import futago.cluster.health.ClusterHealth;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.PacemakerView;
import futago.cluster.reading.ClusterReader;
import futago.operation.action.ActionPlan;
import futago.operation.action.ActionRequest;
import futago.operation.action.ClusterActions;
import futago.platform.Platforms;
import futago.remote.LockHolder;
import futago.remote.NodeLock;
import futago.remote.NodeLocks;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Plans and runs drills. Planning is a separate call so that the steps can be shown first.
public final class DrillRunner {
  private final DrillEnvironment environment;
  private final ClusterActions actions;

  public DrillRunner(DrillEnvironment environment) {
    this.environment = environment;
    this.actions =
        new ClusterActions(
            environment.spec(), environment.nodes(), environment.clock(), environment.pace());
  }

  /// Reads the cluster status and plans a drill. Changes nothing.
  ///
  /// @throws InterruptedException if the calling thread was interrupted
  public DrillPlan plan(Drill drill) throws InterruptedException {
    return plan(
        drill,
        new ClusterReader(environment.spec(), environment.nodes(), environment.clock()).read());
  }

  /// Plans a drill against the given status. Contacts no node.
  public DrillPlan plan(Drill drill, ClusterStatus status) {
    ClusterHealth health = ClusterHealth.of(status);
    if (!health.healthy()) {
      return new DrillPlan.Refused(health.findings());
    }
    if (health.foreign()) {
      return new DrillPlan.Refused(
          List.of(
              new Finding(
                  Message.of("drill.refused.foreign"), Message.of("drill.refused.foreign.cure"))));
    }
    if (drill.makesOldData() && !status.unfenced().isEmpty()) {
      return new DrillPlan.Refused(
          List.of(
              new Finding(
                  Message.of("cluster.finding.unfenced", String.join(", ", status.unfenced())),
                  Message.of("cluster.finding.unfenced.cure"))));
    }
    if (drill.needsGuard()
        && (environment.simulated()
            || status.platform().filter(PlatformName::hasCorosync).isEmpty())) {
      return new DrillPlan.Refused(
          List.of(
              new Finding(
                  Message.of("drill.refused.no-guard"),
                  Message.of("drill.refused.no-guard.cure"))));
    }
    if (drill == Drill.CLIENT_PORT && !environment.spec().hasSeparateClientNetwork()) {
      return new DrillPlan.Refused(
          List.of(
              new Finding(
                  Message.of("drill.refused.one-network"),
                  Message.of("drill.refused.one-network.cure"))));
    }
    boolean fencing = hasFenceDevices(status);
    if (!drill.suits(fencing, status.witness().isPresent())) {
      return new DrillPlan.Refused(
          List.of(
              fencing && drill != Drill.WITNESS_GONE
                  ? new Finding(
                      Message.of("drill.refused.power-switches"),
                      Message.of("drill.refused.power-switches.cure"))
                  : new Finding(
                      Message.of("drill.refused.no-switches"),
                      Message.of("drill.refused.no-switches.cure"))));
    }
    return switch (actions.plan(new ActionRequest.Switchover(Optional.empty()), status)) {
      case ActionPlan.Refused refused -> new DrillPlan.Refused(List.of(refused.why()));
      case ActionPlan.NothingToDo nothing ->
          new DrillPlan.Refused(
              List.of(new Finding(nothing.message(), Message.of("drill.refused.wait"))));
      case ActionPlan.Ready move -> ready(drill, status, move);
    };
  }

  /// Plans a confirmed drill again, because the cluster can change while the prompt is open.
  ///
  /// @throws DrillRefusedException if the drill is no longer possible, or not as it was shown
  public DrillPlan.Ready replan(DrillPlan.Ready confirmed)
      throws DrillRefusedException, InterruptedException {
    return switch (plan(confirmed.drill())) {
      case DrillPlan.Refused refused -> throw new DrillRefusedException(refused.why().getFirst());
      case DrillPlan.Ready fresh when confirmed.covers(fresh) -> fresh;
      case DrillPlan.Ready _ -> throw new DrillRefusedException(Finding.of("operation.changed"));
    };
  }

  private boolean hasFenceDevices(ClusterStatus status) {
    return status.pacemaker().stream()
        .flatMap(PacemakerView::primitives)
        .anyMatch(each -> each.agent().startsWith("stonith:"));
  }

  private DrillPlan.Ready ready(Drill drill, ClusterStatus status, ActionPlan.Ready move) {
    ClusterSpec spec = environment.spec();
    NodeSpec active =
        spec.nodes().stream()
            .filter(node -> status.groupOn().equals(Optional.of(node.name())))
            .findFirst()
            .orElseThrow();
    PlatformName platform = status.platform().orElse(PlatformName.DEBIAN_COROSYNC);
    var scenario =
        new Scenario(
            spec,
            Platforms.planned(platform, spec).membership(),
            environment.power().isPresent(),
            active,
            spec.peerOf(active));
    return new DrillPlan.Ready(
        drill,
        active.name(),
        spec.peerOf(active).name(),
        scenario.injectSteps(drill, move),
        scenario.revertSteps(drill),
        status);
  }

  /// Runs a drill to completion. The fault is reverted even if the drill fails or is interrupted.
  ///
  /// @param plan a freshly made plan
  /// @param listener receives the drill's events
  /// @return the result, whether or not the expectations were met
  /// @throws DrillRefusedException if the client cannot reach the database or a node is locked;
  ///   nothing has been changed in that case
  /// @throws InterruptedException if the calling thread was interrupted
  public DrillResult run(DrillPlan.Ready plan, DrillOptions options, DrillListener listener)
      throws DrillRefusedException, InterruptedException {
    requireUnlocked(plan.drill(), listener);
    try (var probe =
            new RowWriter(
                environment.target(),
                environment.time(),
                environment.clock().instant().toEpochMilli());
        var course = new DrillExecution(environment, actions, plan, options, listener, probe)) {
      return course.run();
    } catch (ProbeException e) {
      throw new DrillRefusedException(
          new Finding(
              Message.of(
                  "drill.refused.no-database",
                  environment.spec().virtualIp().address(),
                  Integer.toString(environment.spec().postgresql().port()),
                  e.getMessage()),
              Message.of("drill.refused.no-database.cure")));
    }
  }

  /// Requires that no node is locked, so that the fault cannot hit an installation in progress. The
  /// locks are released immediately, because the drill's own actions acquire them as needed.
  private void requireUnlocked(Drill drill, DrillListener listener)
      throws DrillRefusedException, InterruptedException {
    var locks =
        new NodeLocks(
            LockHolder.forCurrentProcess("drill " + drill.id(), environment.clock().instant()),
            environment.pace(),
            () -> {});
    try {
      var all = new ArrayList<RemoteNode>();
      for (NodeSpec node : environment.spec().nodes()) {
        all.add(environment.nodes().get(node.name()));
      }
      List<NodeLocks.Refused> held = locks.acquire(all, _ -> false);
      locks.release();
      locks
          .replaced()
          .forEach(replaced -> listener.onEvent(new DrillEvent.Noticed(replaced.message())));
      if (!held.isEmpty()) {
        throw new DrillRefusedException(
            new Finding(held.getFirst().held().message(), Message.of("drill.refused.wait")));
      }
    } catch (RemoteException e) {
      throw new DrillRefusedException(new Finding(e.userMessage(), e.remedy()));
    } catch (NodeLock.LockFailedException e) {
      throw new DrillRefusedException(
          new Finding(
              Message.of("drill.refused.lock", e.node(), e.result().error().strip()),
              Message.of("drill.refused.wait")));
    }
  }
}
