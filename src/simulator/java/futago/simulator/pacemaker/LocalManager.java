package futago.simulator.pacemaker;

import futago.simulator.machine.Machine;
import futago.simulator.machine.Timeline;
import futago.simulator.pacemaker.cib.Model;
import futago.simulator.pacemaker.policy.History;
import futago.simulator.pacemaker.policy.Outcome;
import futago.simulator.pacemaker.policy.ResourceRole;
import futago.simulator.pacemaker.policy.ResourceState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// The local resource manager of a node. It runs one-time and recurring agent operations and
/// records their results. Guarded by the timeline's monitor.
final class LocalManager {
  /// The delay between a state change and the first recurring monitor.
  private static final Duration SOON = Duration.ofMillis(300);

  private final Pacemaker node;
  private final Timeline timeline;
  private final AgentCalls agents;
  private final Map<String, History> histories = new HashMap<>();
  private final Map<String, Map<Duration, Watch>> watches = new HashMap<>();
  private final Map<String, Object> busy = new HashMap<>();
  private int calls;

  /// A recurring monitor.
  private static final class Watch {
    private final Model.Primitive primitive;
    private final Model.Operation operation;
    private final int call;
    private Timeline.Pending next;
    private boolean looked;
    private int lastStatus;

    Watch(Model.Primitive primitive, Model.Operation operation, int call) {
      this.primitive = primitive;
      this.operation = operation;
      this.call = call;
    }
  }

  LocalManager(Pacemaker node, Machine machine, Timeline timeline) {
    this.node = node;
    this.timeline = timeline;
    this.agents = new AgentCalls(machine, timeline);
  }

  Map<String, History> histories() {
    return Map.copyOf(histories);
  }

  /// Whether an operation is running on any resource.
  boolean isBusy() {
    return !busy.isEmpty();
  }

  /// Whether an operation is running on the resource.
  boolean isBusy(String resource) {
    return busy.containsKey(resource);
  }

  /// The last known state of a resource on this node.
  ResourceState state(Model.Primitive primitive) {
    return history(primitive.id()).state(primitive);
  }

  /// Cancels all monitors and operations. The history remains for peers that have not yet noticed
  /// the loss.
  void end() {
    watches.values().forEach(LocalManager::cancel);
    watches.clear();
    busy.clear();
  }

  /// Resets all state, including the history.
  void forget() {
    end();
    histories.clear();
    agents.forgetDevices();
    calls = 0;
  }

  /// Clears the history of a resource. The result of a running operation will be ignored.
  void forget(String resource) {
    busy.remove(resource);
    unwatch(resource);
    histories.remove(resource);
  }

  /// Clears the separately stored last failure of a resource.
  void forgive(String resource) {
    histories.computeIfPresent(resource, (_, history) -> history.forgiven());
  }

  private History history(String resource) {
    return histories.computeIfAbsent(resource, _ -> History.none(node.version.keepsFailure()));
  }

  /// Runs a one-time operation.
  ///
  /// @param then receives the result; not called if the resource's history was cleared meanwhile
  void execute(Model.Primitive primitive, String operation, Consumer<Outcome> then) {
    String resource = primitive.id();
    int call = ++calls;
    var token = new Object();
    busy.put(resource, token);
    if (!operation.equals("monitor")) {
      histories.put(resource, history(resource).during(operation));
      unwatch(resource);
    }
    if (operation.equals("start")) {
      histories.put(resource, history(resource).starting(primitive));
    }
    Instant began = timeline.now();
    agents.call(
        // A resource is stopped with the parameters that it was started with.
        operation.equals("stop") ? history(resource).startedAs().orElse(primitive) : primitive,
        operation,
        timeout(primitive, operation),
        answer -> {
          if (!busy.remove(resource, token)) {
            return;
          }
          Outcome outcome = outcome(operation, Duration.ZERO, call, began, answer);
          histories.put(resource, history(resource).after().plus(outcome));
          node.log.finished(resource, outcome);
          if (!operation.equals("monitor")) {
            watch(primitive);
          }
          then.accept(outcome);
        });
  }

  private static Duration timeout(Model.Primitive primitive, String operation) {
    return primitive
        .operation(operation)
        .map(Model.Operation::timeout)
        .orElse(Duration.ofSeconds(20));
  }

  private Outcome outcome(
      String operation, Duration interval, int call, Instant began, AgentCalls.Answer answer) {
    Duration took = Duration.between(began, timeline.now());
    return new Outcome(operation, interval, call, answer.status(), began, took, answer.reason());
  }

  /// Starts the recurring monitors of a running resource.
  void watch(Model.Primitive primitive) {
    ResourceState state = history(primitive.id()).state(primitive);
    if (!state.active() || state.failed() || isBusy(primitive.id())) {
      return;
    }
    boolean master = state.role() == ResourceRole.MASTER;
    Map<Duration, Watch> mine = watches.computeIfAbsent(primitive.id(), _ -> new HashMap<>());
    for (Model.Operation operation : primitive.operations()) {
      if (operation.name().equals("monitor")
          && !operation.interval().isZero()
          && Model.isMasterRole(operation.role()) == master
          && !mine.containsKey(operation.interval())) {
        var watch = new Watch(primitive, operation, ++calls);
        watch.next = timeline.after(SOON, () -> look(watch));
        mine.put(operation.interval(), watch);
      }
    }
  }

  private void unwatch(String resource) {
    Map<Duration, Watch> mine = watches.remove(resource);
    if (mine != null) {
      cancel(mine);
    }
  }

  private static void cancel(Map<Duration, Watch> mine) {
    mine.values().forEach(each -> each.next.cancel());
  }

  private void look(Watch watch) {
    Instant began = timeline.now();
    agents.call(
        watch.primitive,
        "monitor",
        watch.operation.timeout(),
        answer -> {
          Map<Duration, Watch> mine = watches.getOrDefault(watch.primitive.id(), Map.of());
          if (mine.get(watch.operation.interval()) != watch) {
            // Another operation canceled this monitor, so its result is stale.
            return;
          }
          watch.next = timeline.after(watch.operation.interval(), () -> look(watch));
          if (!watch.looked || watch.lastStatus != answer.status()) {
            watch.looked = true;
            watch.lastStatus = answer.status();
            saw(watch, outcome("monitor", watch.operation.interval(), watch.call, began, answer));
          }
        });
  }

  private void saw(Watch watch, Outcome outcome) {
    String resource = watch.primitive.id();
    histories.put(resource, history(resource).plus(outcome));
    node.log.finished(resource, outcome);
    if (outcome.failed()) {
      node.failures.monitorFailed(watch.primitive, watch.operation);
    }
  }
}
