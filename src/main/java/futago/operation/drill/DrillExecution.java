package futago.operation.drill;

import futago.cluster.client.Outage;
import futago.cluster.client.ProbeException;
import futago.cluster.client.ProbeResult;
import futago.cluster.client.RowWriter;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.operation.drill.DrillEvent.Phase;
import futago.spec.PlatformName;
import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A single execution of a drill.
final class DrillExecution implements AutoCloseable {
  /// How long the client writes before the fault is injected.
  private static final Duration UNDISTURBED = Duration.ofSeconds(3);

  /// The client writes until it is stopped.
  private static final Duration ENDLESS = Duration.ofDays(365);

  private static final Duration LONGEST_READ = Duration.ofMinutes(2);

  private final DrillEnvironment environment;
  private final DrillPlan.Ready plan;
  private final DrillOptions options;
  private final RowWriter probe;
  private final DrillObserver observer;
  private final WriteTracker rows = new WriteTracker();
  private final DrillStepExecutor steps;
  private final Recovery recovery;
  private final List<Message> unmet = new ArrayList<>();

  DrillExecution(
      DrillEnvironment environment,
      DrillLocks locks,
      DrillJournal journal,
      DrillPlan.Ready plan,
      DrillOptions options,
      DrillListener listener,
      RowWriter probe) {
    this.environment = environment;
    this.plan = plan;
    this.options = options;
    this.probe = probe;
    this.observer = new DrillObserver(environment, listener);
    this.steps =
        new DrillStepExecutor(environment, locks, journal, rows, options.timeout(), observer);
    this.recovery =
        new Recovery(
            plan,
            options,
            steps,
            observer,
            rows,
            environment.tolerance(),
            this::recordCleanupNeeded);
  }

  DrillResult run() throws InterruptedException {
    Instant started = environment.clock().instant();
    observer.phase(
        Phase.WRITING, Message.of("drill.phase.writing", environment.spec().virtualIp().address()));
    Thread writer = Thread.ofVirtual().name("drill's client").start(this::write);
    Optional<String> ranOnAfter;
    Optional<Duration> recoveryTime;
    try {
      observer.sleep(UNDISTURBED);
      observer.phase(Phase.HARM, Message.of("drill.phase.harm", plan.drill().title()));
      Duration injectedAt = observer.now();
      ranOnAfter = injectAndRevert();
      observer.phase(Phase.RECOVERY, Message.of("drill.phase.recovery"));
      recoveryTime = recovery.await().map(at -> at.minus(injectedAt));
      if (plan.drill().makesOldData() && ranOnAfter.isEmpty()) {
        // As expected, the database ran nowhere until the fault was reverted.
        ranOnAfter = observer.poll().groupOn();
      }
    } finally {
      probe.stop();
      join(writer);
    }
    observer.phase(Phase.READ_BACK, Message.of("drill.phase.read-back"));
    Optional<ProbeResult> measured = readBack();
    Recovery.FinalState left = recovery.finish(recoveryTime.isPresent());
    observer.phase(Phase.OVER, Message.of("drill.phase.over"));
    new DrillEvaluation(
            plan, ranOnAfter, recoveryTime, measured, options, left, environment.tolerance())
        .addTo(unmet);
    return result(started, ranOnAfter, recoveryTime, measured, left);
  }

  private DrillResult result(
      Instant started,
      Optional<String> ranOnAfter,
      Optional<Duration> recoveryTime,
      Optional<ProbeResult> measured,
      Recovery.FinalState left) {
    var findings = new ArrayList<Message>();
    plan.drill().danger().ifPresent(findings::add);
    findings.addAll(observer.findings());
    List<Long> outages =
        measured.stream().flatMap(each -> each.outages().stream()).map(Outage::millis).toList();
    return new DrillResult(
        environment.spec().name(),
        plan.drill(),
        started,
        environment.simulated(),
        plan.active(),
        ranOnAfter,
        left.returned(),
        outages.stream().mapToLong(Long::longValue).sum(),
        outages,
        recoveryTime.map(Duration::toMillis),
        measured.map(
            each -> new DrillResult.Rows(each.acknowledged(), each.lost(), each.doubtful())),
        recoveryTime.isPresent() && left.healthy(),
        unmet,
        findings,
        plan.before().platform().map(PlatformName::id));
  }

  private void write() {
    try {
      probe.write(
          ENDLESS,
          options.writeInterval(),
          slot -> {
            rows.row(slot);
            observer.publish(new DrillEvent.Row(slot));
          });
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Injects the fault, waits for the cluster to react, and reverts the fault.
  ///
  /// @return the active node after the cluster reacted
  private Optional<String> injectAndRevert() throws InterruptedException {
    boolean reverted = false;
    try {
      Optional<Finding> failure = steps.doInOrder(plan.injectSteps());
      Optional<String> ranOn = plan.before().groupOn();
      if (failure.isPresent()) {
        unmet.add(Message.of("drill.unmet.harm", failure.get().what()));
      } else {
        observer.phase(Phase.WATCH, PhaseMessage.of(plan.injectSteps(), "drill.phase.watch"));
        ranOn = awaitEffect();
      }
      // Skip the steps that the injection already ended with, such as powering a node on.
      revert(
          plan.revertSteps().stream()
              .filter(step -> failure.isPresent() || !plan.injectSteps().contains(step))
              .toList());
      reverted = true;
      return ranOn;
    } finally {
      if (!reverted) {
        revertUninterruptibly();
      }
    }
  }

  /// Polls until the drill's effect appears or the timeout expires.
  ///
  /// @return the active node. If the last poll catches the database restarting, the poll that
  ///   showed the effect is used instead.
  private Optional<String> awaitEffect() throws InterruptedException {
    Duration end = observer.now().plus(options.timeout());
    while (true) {
      ClusterStatus status = observer.poll();
      if (plan.drill().effect().shownBy(status, plan, rows)) {
        return observer.pollFor(plan.drill().observationTime()).groupOn().or(status::groupOn);
      }
      if (observer.now().compareTo(end) >= 0) {
        unmet.add(Message.of("drill.unmet.deadline", options.timeout().toSeconds()));
        return status.groupOn();
      }
      observer.pause();
    }
  }

  private void revert(List<DrillStep> left) throws InterruptedException {
    if (left.isEmpty()) {
      return;
    }
    observer.phase(Phase.HEAL, PhaseMessage.of(left, "drill.phase.heal"));
    steps
        .doAll(left)
        .ifPresent(failure -> unmet.add(Message.of("drill.unmet.heal", failure.what())));
  }

  /// Reverts the fault on a separate thread, so that even an interrupted drill leaves no node
  /// powered off and no link cut.
  private void revertUninterruptibly() {
    join(
        Thread.ofVirtual()
            .start(() -> {
              try {
                revert(plan.revertSteps());
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            }));
  }

  private static void join(Thread thread) {
    boolean interrupted = false;
    while (true) {
      try {
        thread.join();
        break;
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /// Records an unmet expectation: the database started again only after a cleanup, so the cluster
  /// did not recover automatically.
  private void recordCleanupNeeded() {
    Message message = Message.of("drill.unmet.helped");
    if (!unmet.contains(message)) {
      unmet.add(message);
    }
  }

  private Optional<ProbeResult> readBack() throws InterruptedException {
    try {
      ProbeResult measured = probe.readBack(LONGEST_READ);
      probe.dropTable();
      return Optional.of(measured);
    } catch (ProbeException e) {
      unmet.add(Message.of("drill.unmet.unread", e.getMessage()));
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    observer.close();
  }
}
