package futago.simulator.pacemaker;

import futago.simulator.machine.Launcher;
import futago.simulator.machine.Machine;
import futago.simulator.machine.Signal;
import futago.simulator.machine.SimProcess;
import futago.simulator.machine.Timeline;
import futago.simulator.pacemaker.agent.Agents;
import futago.simulator.pacemaker.cib.Model;
import futago.simulator.pacemaker.policy.Outcome;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// Runs resource agents as processes on a machine, with a timeout.
final class AgentCalls {
  /// The status of a call that timed out.
  static final int TIMED_OUT = -2;

  private static final String REASON = "ocf-exit-reason:";

  private final Machine machine;
  private final Timeline timeline;
  private final FenceDevices devices;

  /// The result of an agent call.
  ///
  /// @param status the agent's exit status, or {@link #TIMED_OUT}
  /// @param reason the agent's exit reason; can be empty
  record Answer(int status, String reason) {}

  AgentCalls(Machine machine, Timeline timeline) {
    this.machine = machine;
    this.timeline = timeline;
    this.devices = new FenceDevices(machine);
  }

  /// Unregisters all fence devices, because the fencer restarts with the other daemons.
  void forgetDevices() {
    devices.forget();
  }

  /// Calls an agent asynchronously.
  ///
  /// @param then receives the result once, as a timeline event; not called if the machine lost
  ///   power
  void call(Model.Primitive primitive, String operation, Duration timeout, Consumer<Answer> then) {
    var process = new AtomicReference<SimProcess>();
    var answered = new AtomicReference<Timeline.Pending>();
    Consumer<Answer> once =
        answer -> {
          Timeline.Pending limit = answered.getAndSet(null);
          if (limit != null) {
            limit.cancel();
            then.accept(answer);
          }
        };
    answered.set(
        timeline.after(
            timeline.timeout(timeout),
            () -> {
              SimProcess hanging = process.get();
              if (hanging != null) {
                hanging.send(Signal.KILL);
              }
              if (machine.isOn()) {
                once.accept(new Answer(TIMED_OUT, ""));
              }
            }));
    timeline.work(
        Agents.takes(primitive.agent(), operation),
        () -> run(primitive, operation, process::set),
        once);
  }

  private Answer run(Model.Primitive primitive, String operation, Consumer<SimProcess> started)
      throws InterruptedException {
    if (primitive.isFenceDevice()) {
      return devices.call(primitive, operation, started);
    }
    var environment = new HashMap<String, String>();
    primitive.params().forEach((name, value) -> environment.put("OCF_RESKEY_" + name, value));
    environment.put("OCF_RESOURCE_INSTANCE", primitive.id());
    List<String> argv = List.of(Agents.path(primitive.agent()), operation);
    Answer answer = run(machine, argv, environment, "", started);
    return new Answer(answer.status(), reason(answer.reason()));
  }

  /// Runs a program and returns its exit status and complete standard error.
  static Answer run(
      Machine machine,
      List<String> argv,
      Map<String, String> environment,
      String input,
      Consumer<SimProcess> started)
      throws InterruptedException {
    if (machine.program(argv.getFirst()).isEmpty()) {
      return new Answer(Outcome.NOT_INSTALLED, "");
    }
    var all = new HashMap<>(environment);
    all.put("PATH", "/sbin:/bin:/usr/sbin:/usr/bin");
    Launcher.Outcome outcome =
        machine.launcher().run("root", input.getBytes(StandardCharsets.UTF_8), argv, all, started);
    return new Answer(outcome.status(), outcome.error());
  }

  private static String reason(String error) {
    return error
        .lines()
        .filter(line -> line.startsWith(REASON))
        .map(line -> line.substring(REASON.length()))
        .reduce("", (_, last) -> last);
  }
}
