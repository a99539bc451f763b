package futago.resilience;

import futago.command.Action;
import futago.command.EditFile;
import futago.command.FileBatch;
import futago.command.FileScripts;
import futago.command.OnlyIf;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.engine.Plan;
import futago.engine.Step;
import futago.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Tracks a node's position in the plan's commands, to distinguish identical commands of different
/// steps.
final class Moments {
  private record Command(String step, int action, List<String> argv, boolean hasInput) {}

  private final String node;
  private final List<Command> commands = new ArrayList<>();
  private int at;

  Moments(Plan plan, NodeSpec node) {
    this.node = node.name();
    for (Step step : plan.steps()) {
      if (plan.nodesOf(step).contains(node)) {
        List<Run> runs =
            Stream.concat(
                    runs(step.actions(node)),
                    step.verification(node).stream().flatMap(Moments::runs))
                .toList();
        for (int i = 0; i < runs.size(); i++) {
          commands.add(
              new Command(
                  step.id().value(),
                  i + 1,
                  runs.get(i).argv(),
                  runs.get(i).input().bytes().length > 0));
        }
      }
    }
  }

  private static Stream<Run> runs(List<Action> actions) {
    if (actions.isEmpty()) {
      return Stream.empty();
    }
    FileBatch batch = FileBatch.atStartOf(actions);
    int count = Math.max(1, batch.files().size());
    Stream<Run> first =
        batch.hasSeveralFiles() ? Stream.of(batch.command()) : runs(actions.getFirst());
    return Stream.concat(first, runs(actions.subList(count, actions.size())));
  }

  private static Stream<Run> runs(Action action) {
    return switch (action) {
      case Run run -> Stream.of(run);
      case WriteFile file -> Stream.of(FileScripts.write(file));
      case EditFile file -> Stream.of(FileScripts.edit(file));
      case Reboot reboot -> Stream.of(reboot.command());
      case WaitFor wait -> Stream.of(wait.probe());
      case OnlyIf only -> Stream.concat(Stream.of(only.test()), runs(only.then()));
    };
  }

  /// Whether the command writes a file from its input. Such a command detects truncated input.
  static boolean writesFile(Run run) {
    return run.argv().stream().anyMatch(word -> word.contains("futago_write"));
  }

  /// Returns the crash points of the command being sent. Read-only probes outside the plan's
  /// actions have none.
  List<Moment> of(Run run) {
    for (int i = at; i < commands.size(); i++) {
      Command command = commands.get(i);
      if (command.argv().equals(run.argv())) {
        at = i;
        return Stream.of(Moment.Phase.values())
            .filter(phase -> phase != Moment.Phase.HALF || command.hasInput())
            .map(phase -> new Moment(command.step(), node, command.action(), phase))
            .toList();
      }
    }
    return List.of();
  }
}
