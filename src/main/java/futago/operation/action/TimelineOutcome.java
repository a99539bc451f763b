package futago.operation.action;

import futago.command.Facts;
import futago.command.Probe;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.platform.ResourceAgent;
import futago.remote.RemoteException;
import futago.text.Message;
import futago.text.TimestampParser;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What PostgreSQL's agent has done about the owner's choice of a copy.
///
/// @param line the agent's report; empty if it has done nothing
record TimelineOutcome(String node, String line) {
  static final Probe PROBE =
      Probe.unchecked(
          "timeline-outcome", "[ ! -e %1$s ] || cat %1$s".formatted(TimelineCommands.OUTCOME));

  private static final String FAILED = "failed ";
  private static final Pattern STARTED =
      Pattern.compile("started (\\d+) ([a-z]+)(?: (\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ))?");

  static TimelineOutcome of(Facts facts) {
    return new TimelineOutcome(facts.node(), facts.of(PROBE).output().strip());
  }

  /// Adds the outcome on that node to the messages that follow a successful run.
  static Proposal.Ready reportedAfter(
      Proposal.Ready proposal, ClusterContext cluster, String node) {
    return proposal.concluding(() -> {
      var lines = new ArrayList<>(proposal.conclusion().describe());
      try {
        lines.addAll(
            of(cluster.probe(cluster.node(node), List.of(PROBE))).describe(cluster.zone()));
      } catch (RemoteException e) {
        lines.add(Message.of("timeline.done.unknown", node, e.userMessage()));
      }
      return lines;
    });
  }

  Optional<String> failure() {
    return Optional.of(line)
        .filter(text -> text.startsWith(FAILED))
        .map(text -> text.substring(FAILED.length()));
  }

  List<Message> describe(ZoneId zone) {
    Matcher started = STARTED.matcher(line);
    if (!started.matches()) {
      return List.of(Message.of("timeline.done.nothing", node, ResourceAgent.PROGRAM));
    }
    String archive = started.group(2);
    if (archive.equals("minimal")) {
      return List.of(Message.of("timeline.done.minimal"));
    }
    var lines = new ArrayList<>(List.of(Message.of("timeline.done.started", started.group(1))));
    switch (archive) {
      case "replayed" -> lines.add(Message.of("timeline.done.replayed"));
      case "current" -> lines.add(Message.of("timeline.done.current"));
      case "short" -> lines.add(Message.of("timeline.done.short", otherHistory()));
      case "missing" -> lines.add(Message.of("timeline.done.missing", otherHistory()));
      case "diverged" -> lines.add(Message.of("timeline.done.diverged", otherHistory()));
      case "unreadable" -> lines.add(Message.of("timeline.done.unreadable"));
      default -> {}
    }
    Optional.ofNullable(started.group(3))
        .map(time -> TimestampParser.localAndUtc(Instant.parse(time), zone))
        .ifPresent(time -> lines.add(Message.of("timeline.done.until", time)));
    return List.copyOf(lines);
  }

  private static Message otherHistory() {
    return Message.of("timeline.done.other-history");
  }
}
