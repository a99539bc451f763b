package futago.stage.postgresql;

import futago.command.OnlyIf;
import futago.command.Run;
import futago.engine.StepState;
import futago.engine.Target;
import futago.platform.PostgresqlScripts;
import futago.platform.ResourceNames;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// Restarts PostgreSQL once for all of Futago's settings that need it. A new port or virtual IP has
/// already caused that restart, and then this step only checks the outcome.
///
/// Pacemaker restarts a resource whose parameters change. Unlike `crm_resource --restart`, that is
/// a single update, so an interrupted run cannot leave the database stopped. If the server does not
/// start, the resource agent restores the previous settings within the same start operation.
record Restart(PlanInput input) {
  /// Without the equals sign, `crm_resource` would parse the value as its own option `-c`.
  private static final String TRIGGER =
      """
      crm_resource --resource "$1" --set-parameter start_opt \\
        --parameter-value="-c futago.restarted=$(date -u +%Y%m%dT%H%M%SZ)" || exit
      crm_resource --wait --timeout=240s || :
      """;

  /// Returns the step. A new cluster skips it, because it starts with the right settings.
  StepBuilder step() {
    var server = new Server(input);
    Run isPending =
        server
            .script(
                PostgresqlScripts.withServer(
                    "is_running || exit 1\n"
                        + "pending=$(pending_restart) || exit 2\n"
                        + "[ -n \"$pending\" ]\n"),
                List.of())
            .withBrief(
                Message.of("stage.brief.pending"),
                "psql -c 'SELECT name FROM pg_settings WHERE pending_restart'");
    return StepBuilder.of("pacemaker.restart")
        .plannedIf(server.canBeQueried() && input.hosts().hasDatabase())
        .on(Target.ACT)
        .probing(server.probe())
        .rule(context -> state(server.report(context.facts())))
        .runs(
            new OnlyIf(
                Message.of("stage.condition.restart-pending"),
                isPending,
                List.of(
                    server
                        .script(
                            PostgresqlScripts.withServer(PostgresqlScripts.part("pin-running")),
                            List.of())
                        .withBrief(
                            Message.of("stage.brief.pin-running"),
                            "psql -c 'SELECT name, setting FROM pg_settings WHERE"
                                + " pending_restart'"),
                    Run.script(TRIGGER, ResourceNames.POSTGRESQL))),
            server
                .script(
                    PostgresqlScripts.withServer(PostgresqlScripts.part("confirm-restart")),
                    List.of())
                .withBrief(
                    Message.of("stage.brief.confirm-restart"),
                    input.postgresql("pg_ctl") + " status -D " + input.dataDirectory()));
  }

  private static Optional<StepState> state(ServerReport report) {
    if (!report.pendingRestart().isEmpty()) {
      return Optional.of(
          StepState.missing("stage.missing.restart", String.join(", ", report.pendingRestart())));
    }
    return Optional.of(
        report.hasUnfinishedChange()
            ? StepState.missing("stage.missing.unconfirmed")
            : StepState.satisfied());
  }
}
