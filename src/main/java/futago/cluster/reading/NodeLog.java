package futago.cluster.reading;

import futago.command.Run;
import futago.command.Template;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.text.TerminalText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The cluster's log lines on one node around an incident.
///
/// @param before the lines before the incident, oldest first
/// @param after the lines from the incident on; empty if the node has no journal, which is needed
///   to select by time
public record NodeLog(List<String> before, List<String> after) {
  private static final String SCRIPT = Template.render("scripts/node-log.sh", Map.of());
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int LONGEST_LINE = 400;

  /// Returns a time in the form that [#read] takes.
  public static String time(Instant instant) {
    return "@" + instant.getEpochSecond();
  }

  /// Reads the lines. Blocks.
  ///
  /// @param time the time of the incident as the node has printed it, or `now`
  /// @return empty if the node has no log that Futago can read
  public static Optional<NodeLog> read(RemoteNode node, String time)
      throws RemoteException, InterruptedException {
    CommandResult result = node.run(Run.script(SCRIPT, time).within(TIMEOUT));
    return Optional.of(parse(result.output())).filter(_ -> result.succeeded());
  }

  private static NodeLog parse(String output) {
    List<String> lines =
        output
            .lines()
            .map(line ->
                TerminalText.clean(line.substring(0, Math.min(line.length(), LONGEST_LINE))))
            .toList();
    int incident = lines.indexOf("--");
    return incident < 0
        ? new NodeLog(lines, List.of())
        : new NodeLog(lines.subList(0, incident), lines.subList(incident + 1, lines.size()));
  }
}
