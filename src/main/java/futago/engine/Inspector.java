package futago.engine;

import futago.command.Inspection;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Runs the commands that show a step's result.
record Inspector(RunContext context) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int MOST_LINES = 60;

  void show(Step step, List<NodeSpec> nodes) {
    List<NodeSpec> showing =
        nodes.stream().filter(node -> !step.inspections(node).isEmpty()).toList();
    if (showing.isEmpty() || context.cancellation().requested()) {
      return;
    }
    context
        .fanOut()
        .onAll(
            showing,
            node -> {
              for (Inspection inspection : step.inspections(node)) {
                show(step.id(), node, inspection);
              }
              return true;
            });
  }

  private void show(StepId step, NodeSpec node, Inspection inspection) throws InterruptedException {
    Reporter reporter = context.reporter();
    String user = inspection.command().user();
    String typed = (user.equals("root") ? "# " : user + "$ ") + inspection.display();
    try {
      CommandResult result =
          context.remote(node).run(inspection.command().within(TIMEOUT), OutputListener.NONE);
      List<String> lines =
          Stream.concat(result.output().lines(), result.error().lines())
              .filter(line -> !line.isBlank())
              .limit(MOST_LINES)
              .map(reporter.masker()::line)
              .toList();
      reporter.emit(at -> new RunEvent.Inspected(at, step, node.name(), typed, lines));
    } catch (RemoteException e) {
      reporter.emit(at ->
          new RunEvent.Noticed(at, step, node.name(), reporter.masker().message(e.userMessage())));
    }
  }
}
