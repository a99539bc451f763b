package futago.platform;

import futago.command.Run;
import futago.command.Template;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Builds the script for {@link ClusterShell#moveAndWait} from the platform's move commands.
///
/// @param commands the platform's commands
/// @param onFailure the shell command to run if the move command fails
record GroupMove(ManualCommands commands, String onFailure) {
  Run run(String group, List<String> members, String target, int seconds) {
    String script =
        Template.render(
            "scripts/move-group.sh",
            Map.of(
                "move",
                commands.move("\"$group\"", "\"$node\""),
                "onFailure",
                onFailure,
                "undo",
                commands.undoMove("\"$group\"")));
    // The way back has the same timeout as the move.
    return Run.script(
            script,
            Stream.concat(Stream.of(group, Integer.toString(seconds), target), members.stream())
                .toList())
        .within(Duration.ofSeconds(2L * seconds + 60))
        .withBrief(
            Message.of("platform.brief.move"),
            commands.move(group, target),
            commands.undoMove(group));
  }
}
