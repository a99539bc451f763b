package futago.ui.talk;

import futago.cluster.reading.ClusterNodes;
import futago.engine.Plan;
import futago.engine.RunOutcome;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.text.Message;
import futago.ui.build.WorkModel;
import futago.ui.talk.TalkPage.Build;
import futago.ui.talk.TalkPage.Inspection;
import futago.ui.theme.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Runs the installation steps of the talk's slides, and collects the output to show. Use on the
/// JavaFX thread only.
final class BuildDemo {
  private final WorkModel work;
  private final ClusterNodes nodes;
  private final Executor fxExecutor;
  private final Value<Map<Build, Result>> results = new Value<>(Map.of());
  private Optional<Build> running = Optional.empty();

  /// What a slide shows after its click.
  sealed interface Result {
    record Running() implements Result {}

    /// The slide has run.
    ///
    /// @param command the inspection that printed the lines; empty if the step did
    record Output(String node, Optional<String> command, List<String> lines) implements Result {}

    record Failed(List<Message> why) implements Result {}
  }

  BuildDemo(WorkModel work, ClusterNodes nodes, Executor fxExecutor) {
    this.work = work;
    this.nodes = nodes;
    this.fxExecutor = fxExecutor;
    work.run().phase().addListener((_, _, _) -> fxExecutor.execute(this::continueIfIdle));
  }

  ReadOnlyObjectProperty<Map<Build, Result>> results() {
    return results;
  }

  Optional<Result> resultOf(Build slide) {
    return Optional.ofNullable(results.get().get(slide));
  }

  /// Runs the slide's steps and any earlier ones that are still to run.
  void run(Build slide) {
    if (running.isPresent() || work.isBusy()) {
      return;
    }
    running = Optional.of(slide);
    set(slide, new Result.Running());
    work.runThrough(slide.last());
    continueIfIdle();
  }

  private void continueIfIdle() {
    if (running.isEmpty() || work.isBusy()) {
      return;
    }
    Build slide = running.get();
    running = Optional.empty();
    if (!work.isDoneThrough(slide.last())) {
      set(slide, new Result.Failed(failure()));
    } else if (slide.inspection().isPresent()) {
      String node = work.slides().plan().act().name();
      Thread.startVirtualThread(() -> inspect(slide, node));
    } else {
      set(slide, stepOutput(slide));
    }
  }

  /// Prefers the active node's output, because both nodes usually print the same.
  private Result stepOutput(Build slide) {
    Plan plan = work.slides().plan();
    String act = plan.act().name();
    String node = work.run().outputs().of(slide.shown(), act).isEmpty() ? plan.sby().name() : act;
    return new Result.Output(node, Optional.empty(), work.run().outputs().of(slide.shown(), node));
  }

  private void inspect(Build slide, String node) {
    Inspection inspection = slide.inspection().orElseThrow();
    try {
      CommandResult answer = nodes.get(node).run(inspection.command());
      List<String> lines =
          (answer.output() + answer.error()).lines().filter(line -> !line.isBlank()).toList();
      Result result =
          answer.succeeded()
              ? new Result.Output(node, Optional.of(inspection.display()), lines)
              : new Result.Failed(
                  List.of(
                      Message.of(
                          "talk.inspection-failed",
                          inspection.display(),
                          node,
                          String.join("\n", lines))));
      fxExecutor.execute(() -> set(slide, result));
    } catch (RemoteException e) {
      fxExecutor.execute(() -> set(slide, new Result.Failed(List.of(e.userMessage(), e.remedy()))));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private List<Message> failure() {
    return switch (work.run().outcome().get().orElse(null)) {
      case RunOutcome.Failed failed ->
          List.of(failed.failures().getFirst().what(), failed.failures().getFirst().remedy());
      case RunOutcome.Refused refused -> List.of(refused.refusals().getFirst().conflict().found());
      case null, default -> work.control().error().get().stream().toList();
    };
  }

  private void set(Build slide, Result result) {
    var all = new HashMap<>(results.get());
    all.put(slide, result);
    results.set(all);
  }
}
