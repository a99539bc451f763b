package futago.ui.talk;

import futago.cluster.reading.ClusterNodes;
import futago.command.Inspection;
import futago.engine.Plan;
import futago.engine.RunOutcome;
import futago.engine.StepId;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.text.Message;
import futago.ui.build.StepStatus;
import futago.ui.build.WorkModel;
import futago.ui.talk.TalkPage.Build;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Runs the installation steps of a slide, and collects the output to show. Use on the JavaFX
/// thread only.
final class BuildDemo {
  private final WorkModel work;
  private final ClusterNodes nodes;
  private final Executor fxExecutor;
  private Optional<Request> current = Optional.empty();

  /// What a slide shows after its click.
  ///
  /// @param command the inspection that printed the lines; empty if the step did
  /// @param applied whether the click ran any steps
  record Output(String node, Optional<String> command, List<String> lines, boolean applied) {}

  private static final class Request {
    private final Build slide;
    private final boolean mayApply;
    private final Consumer<Output> done;
    private final Consumer<List<Message>> failed;
    private boolean hasRun;
    private boolean isInspecting;

    Request(Build slide, boolean mayApply, Consumer<Output> done, Consumer<List<Message>> failed) {
      this.slide = slide;
      this.mayApply = mayApply;
      this.done = done;
      this.failed = failed;
    }
  }

  BuildDemo(WorkModel work, ClusterNodes nodes, Executor fxExecutor) {
    this.work = work;
    this.nodes = nodes;
    this.fxExecutor = fxExecutor;
    work.run().phase().addListener((_, _, _) -> fxExecutor.execute(this::continueIfIdle));
  }

  /// Runs the slide's steps and any earlier ones that are still to run, after those in progress.
  ///
  /// @param mayApply whether steps may run; otherwise the slide only inspects the cluster
  void run(Build slide, boolean mayApply, Consumer<Output> done, Consumer<List<Message>> failed) {
    current = Optional.of(new Request(slide, mayApply, done, failed));
    continueIfIdle();
  }

  /// Stops waiting for the result. Running steps continue.
  void abandon() {
    current = Optional.empty();
  }

  private void continueIfIdle() {
    if (current.isEmpty() || current.get().isInspecting || work.isBusy()) {
      return;
    }
    Request request = current.get();
    Build slide = request.slide;
    if (!work.isDoneThrough(slide.last()) && !request.mayApply) {
      finish(request, () -> request.failed.accept(List.of(Message.of("talk.click.real-hosts"))));
    } else if (!work.isDoneThrough(slide.last()) && !request.hasRun) {
      request.hasRun = true;
      work.runThrough(slide.last());
    } else if (!work.isDoneThrough(slide.last())) {
      finish(request, () -> request.failed.accept(failure()));
    } else if (slide.inspection().isPresent()) {
      inspect(request, slide.inspection().get(), work.slides().plan().act().name(), request.failed);
    } else {
      showStep(request);
    }
  }

  /// A step that was done before the click has printed nothing, so its result is inspected instead.
  /// That result can be gone, for example while the database is down, which is not a failure.
  private void showStep(Request request) {
    Output printed = stepOutput(request);
    Plan plan = work.slides().plan();
    String active = work.run().roles().active().get();
    plan.steps().get(work.slides().indexOf(request.slide.shown())).inspections(plan.act()).stream()
        .findFirst()
        .filter(_ -> !printed.applied())
        .ifPresentOrElse(
            result -> inspect(request, result, active, _ -> request.done.accept(printed)),
            () -> finish(request, () -> request.done.accept(printed)));
  }

  private void finish(Request request, Runnable report) {
    if (current.equals(Optional.of(request))) {
      current = Optional.empty();
      report.run();
    }
  }

  /// Prefers the active node's output, because both nodes usually print the same.
  private Output stepOutput(Request request) {
    Plan plan = work.slides().plan();
    StepId shown = request.slide.shown();
    String node =
        work.run().outputs().of(shown, plan.act().name()).isEmpty()
            ? plan.sby().name()
            : plan.act().name();
    boolean applied = request.hasRun && work.run().status(shown).get() == StepStatus.DONE;
    return new Output(
        node,
        Optional.empty(),
        applied ? work.run().outputs().of(shown, node) : List.of(),
        applied);
  }

  private void inspect(
      Request request, Inspection inspection, String node, Consumer<List<Message>> failed) {
    request.isInspecting = true;
    Thread.startVirtualThread(() -> {
      try {
        Runnable report = report(request, inspection, node, failed);
        fxExecutor.execute(() -> finish(request, report));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /// Runs an inspection, and returns what to do on the JavaFX thread.
  private Runnable report(
      Request request, Inspection inspection, String node, Consumer<List<Message>> failed)
      throws InterruptedException {
    try {
      CommandResult answer = nodes.get(node).run(inspection.command());
      List<String> lines =
          (answer.output() + answer.error()).lines().filter(line -> !line.isBlank()).toList();
      if (answer.succeeded()) {
        return () ->
            request.done.accept(
                new Output(node, Optional.of(inspection.display()), lines, request.hasRun));
      }
      Message why =
          Message.of("talk.inspection-failed", inspection.display(), node, String.join(" ", lines));
      return () -> failed.accept(List.of(why));
    } catch (RemoteException e) {
      return () -> failed.accept(List.of(e.userMessage(), e.remedy()));
    }
  }

  private List<Message> failure() {
    Optional<Message> what =
        switch (work.run().outcome().get().orElse(null)) {
          case RunOutcome.Failed failed -> Optional.of(failed.failures().getFirst().what());
          case RunOutcome.Refused refused ->
              Optional.of(refused.refusals().getFirst().conflict().found());
          case null, default -> work.control().error().get();
        };
    return Stream.concat(what.stream(), Stream.of(Message.of("talk.failed"))).toList();
  }
}
