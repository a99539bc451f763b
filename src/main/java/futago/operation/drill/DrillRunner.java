package futago.operation.drill;

import futago.cluster.client.ProbeException;
import futago.cluster.client.RowWriter;
import futago.cluster.health.ClusterHealth;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.PacemakerView;
import futago.operation.Proposal;
import futago.operation.action.ActionOperation;
import futago.operation.action.ActionRequest;
import futago.platform.Platforms;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.text.Message;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Plans and runs drills. Planning is a separate call so that the steps can be shown first.
public final class DrillRunner {
  private final DrillEnvironment environment;
  private final Optional<Path> state;

  /// @param state the state directory for the journals; empty writes none
  public DrillRunner(DrillEnvironment environment, Optional<Path> state) {
    this.environment = environment;
    this.state = state;
  }

  /// Reads the cluster status and plans a drill. Changes nothing.
  ///
  /// @throws InterruptedException if the calling thread was interrupted
  public DrillPlan plan(Drill drill) throws InterruptedException {
    return plan(drill, environment.cluster().status());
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
    if (drill == Drill.PULL_THE_PLUG && environment.plugs().isEmpty()) {
      return new DrillPlan.Refused(
          List.of(
              new Finding(
                  Message.of("drill.refused.no-lab"), Message.of("drill.refused.no-lab.cure"))));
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
    var switchover = new ActionOperation(new ActionRequest.Switchover(Optional.empty()));
    return switch (switchover.propose(environment.cluster(), status)) {
      case Proposal.Refused refused -> new DrillPlan.Refused(List.of(refused.why()));
      case Proposal.NothingToDo nothing ->
          new DrillPlan.Refused(
              List.of(new Finding(nothing.message(), Message.of("drill.refused.wait"))));
      case Proposal.Overridable move -> ready(drill, status, move.anyway());
      case Proposal.Ready move -> ready(drill, status, move);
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

  private DrillPlan.Ready ready(Drill drill, ClusterStatus status, Proposal.Ready move) {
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

  /// Runs a drill to completion, with both nodes locked. The fault is reverted even if the drill
  /// fails or is interrupted.
  ///
  /// @param plan a freshly made plan
  /// @param listener receives the drill's events
  /// @return the result, whether or not the expectations were met
  /// @throws DrillRefusedException if the client cannot reach the database or a node is locked;
  ///   nothing has been changed in that case
  /// @throws InterruptedException if the calling thread was interrupted
  public DrillResult run(DrillPlan.Ready plan, DrillOptions options, DrillListener listener)
      throws DrillRefusedException, InterruptedException {
    String name = "drill " + plan.drill().id();
    var journal = new DrillJournal(environment.cluster(), name, plan, state);
    DrillListener both =
        event -> {
          journal.onEvent(event);
          listener.onEvent(event);
        };
    try (var locks =
            DrillLocks.acquire(environment.cluster(), name, options.breakLock(), listener);
        var probe =
            new RowWriter(
                environment.target(),
                environment.time(),
                environment.clock().instant().toEpochMilli());
        var execution =
            new DrillExecution(environment, locks, journal, plan, options, both, probe)) {
      DrillResult result = journal.record(execution::run);
      journal.problem().map(DrillEvent.Noticed::new).ifPresent(listener::onEvent);
      return result;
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
}
