package futago.operation.action;

import futago.command.Facts;
import futago.command.Probe;
import futago.operation.ClusterContext;
import futago.operation.action.TimelineCommands.Replay;
import futago.platform.program.BackupProgram;
import futago.platform.program.NodeResult;
import futago.remote.RemoteException;
import futago.text.Message;
import futago.text.TimestampParser;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/// What `serve-old-data` can recover from the WAL archive, as the chosen node reports it.
///
/// @param replay what the node's agent is asked to do
/// @param announcement the advance notice for the owner
/// @param followsFailure whether the replay of an earlier `serve-old-data` keeps failing
public record ReplayOutlook(Replay replay, Optional<Message> announcement, boolean followsFailure) {
  static final ReplayOutlook NOT_ASKED = new ReplayOutlook(Replay.TRY, Optional.empty(), false);

  static final Probe SUPPORTED =
      Probe.yesOrNo("timeline-agent", TimelineCommands.IS_SUPPORTED + " || exit 1");
  static final Probe ARCHIVE =
      Probe.unchecked(
          "timeline-archive",
          """
          [ -x %1$s ] || { echo 'result: %2$s'; exit; }
          timeout -k 1 60 %1$s outlook 2>&1
          """
              .formatted(BackupProgram.PATH, BackupProgram.ARCHIVED));

  static ReplayOutlook read(ClusterContext cluster, String node)
      throws RemoteException, InterruptedException {
    return of(
        cluster.probe(cluster.node(node), List.of(SUPPORTED, TimelineOutcome.PROBE, ARCHIVE)),
        cluster.zone());
  }

  static ReplayOutlook of(Facts facts, ZoneId zone) {
    if (!facts.yes(SUPPORTED)) {
      return trying(Message.of("timeline.expect.old-programs", facts.node()));
    }
    Optional<String> failure = TimelineOutcome.of(facts).failure();
    if (failure.isPresent()) {
      return new ReplayOutlook(
          Replay.TRY, Optional.of(Message.of("timeline.expect.failed", failure.get())), true);
    }
    String output = facts.of(ARCHIVE).output();
    List<NodeResult> results =
        NodeResult.parse(output).stream()
            .filter(result -> result.code().equals(BackupProgram.ARCHIVED))
            .toList();
    if (results.isEmpty()) {
      return trying(
          BackupProgram.errorMessage(output)
              .map(why -> Message.of("timeline.expect.unreadable", why))
              .orElse(Message.of("timeline.expect.unreadable", Message.of("timeline.no-answer"))));
    }
    String seconds = results.getFirst().value(0);
    if (!seconds.matches("\\d{1,12}")) {
      return trying(Message.of("timeline.expect.no-archive"));
    }
    String until =
        TimestampParser.localAndUtc(Instant.ofEpochSecond(Long.parseLong(seconds)), zone);
    return new ReplayOutlook(
        Replay.REPLAY,
        Optional.of(Message.of("timeline.expect.replay", until, facts.node())),
        false);
  }

  private static ReplayOutlook trying(Message announcement) {
    return new ReplayOutlook(Replay.TRY, Optional.of(announcement), false);
  }
}
