package futago.operation.action;

import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Run;
import futago.command.WaitFor;
import futago.platform.ResourceAgent;
import futago.platform.ResourceNames;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// The commands that make the owner's chosen copy continue on a new timeline. PostgreSQL's resource
/// agent does the work (`installer-resources/agent/timeline.sh`), so only Corosync clusters have
/// it.
public record TimelineCommands(ClusterSpec spec) {
  /// The agent's report on the last choice.
  static final String OUTCOME = ResourceAgent.RUN_DIRECTORY + "/timeline";

  /// Succeeds unless the node still has the agent of 1.0.0.
  static final String IS_SUPPORTED = "grep -qs new-timeline " + ResourceAgent.PROGRAM;

  /// Succeeds if the witness's record decides who writes alone.
  static final String HAS_RECORD = "[ -x /usr/local/sbin/futago-record ]";

  private static final String NOTE = "/run/futago-forced";
  private static final Duration RESTART = Duration.ofMinutes(10);

  /// What the chosen copy takes from the WAL archive.
  public enum Replay {
    /// Everything. The start fails if the archive cannot be read.
    REPLAY,
    /// As much as can be read.
    TRY,
    /// Nothing.
    KEEP
  }

  /// Tells the node's programs that the owner has chosen its copy; see `library/forced.sh`.
  public Run choose(Replay replay) {
    String note =
        "echo \"$(cut -d . -f 1 /proc/uptime) %s\" >%s"
            .formatted(replay.name().toLowerCase(Locale.ROOT), NOTE);
    return Run.script(
            "rm -f %s; if %s || %s; then %s; fi".formatted(OUTCOME, IS_SUPPORTED, HAS_RECORD, note))
        .withBrief(Message.of("timeline.brief.choose"), note);
  }

  /// Restarts a running database on a new timeline.
  public Run restart() {
    return Run.asRoot(ResourceAgent.PROGRAM, "new-timeline").within(RESTART);
  }

  /// Restarts the database, if the node's agent can do that, and waits for Pacemaker's part.
  Action restartIfSupported() {
    return new OnlyIf(
        Message.of("timeline.if.supported"),
        Run.script(IS_SUPPORTED + " || exit 1"),
        List.of(
            restart(),
            WaitFor.until(
                Message.of("timeline.wait.restarted"),
                Run.script("[ ! -e %s ]".formatted(ResourceAgent.HOLD)),
                RESTART)));
  }

  /// Waits for as long as the replay progresses, and fails if the agent has.
  List<Action> awaitReplay() {
    Run hasEnded =
        Run.script(
            """
            if [ ! -e %s ] && [ -s %s ]; then exit 0; fi
            crm_mon -1 -r | grep -E "[ *]$1[[:space:]].*Started" && exit
            tail -n 1 "$2" 2>/dev/null; exit 1
            """
                .formatted(NOTE, OUTCOME),
            ResourceNames.MEMBERS.getLast(),
            spec.drbd().mount() + "/data/futago-timeline.log");
    return List.of(
        WaitFor.untilSynchronized(Message.of("timeline.wait.replayed"), hasEnded),
        Run.script("! grep -s ^failed %s >&2".formatted(OUTCOME)));
  }

  /// Starts the backup that the new timeline has made due, without waiting for the timer.
  List<Action> startBackup() {
    Run start =
        Run.script(
            "rm -f /run/futago-backup.tried; systemctl start --no-block futago-backup.service");
    return spec.backup().stream()
        .<Action>map(_ ->
            new OnlyIf(
                Message.of("timeline.if.backups"),
                Run.script("systemctl is-active --quiet futago-backup.timer || exit 1"),
                List.of(start)))
        .toList();
  }
}
