package futago.stage.postgresql;

import futago.command.Action;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.engine.StepState;
import futago.platform.PostgresqlScripts;
import futago.stage.CheckContext;
import futago.stage.PlanInput;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Commands that query PostgreSQL's configuration and change it safely.
record Server(PlanInput input) {
  static final String SETTINGS_FILE = "postgresql.conf";
  static final String ALTER_SYSTEM_FILE = "postgresql.auto.conf";
  static final String RULES_FILE = "pg_hba.conf";

  /// Returns false for the talk's PostgreSQL 9.3, which lacks the required system views.
  boolean canBeQueried() {
    return input.platform().name().hasCorosync();
  }

  String path(String file) {
    return input.dataDirectory() + "/" + file;
  }

  /// Returns the probe that inspects the configuration; [ServerReport] parses its output.
  Probe probe() {
    var arguments = new ArrayList<>(List.of(input.spec().virtualIp().address()));
    new Parameters(input).wanted().forEach((name, value) -> arguments.add(name + "=" + value));
    Run inspect =
        script(PostgresqlScripts.withErrorCheck(PostgresqlScripts.part("inspect")), arguments);
    var asPostgres = new ArrayList<>(List.of("su", "postgres", "-s", "/bin/sh"));
    asPostgres.addAll(inspect.argv().subList(1, inspect.argv().size()));
    return Probe.text(
        "postgresql-configuration",
        "(?s)(.*\\n)?end",
        "command -v %s >/dev/null || { echo end; exit; }\n%s"
            .formatted(Shell.quote(input.postgresql("postgres")), Shell.quote(asPostgres)));
  }

  ServerReport report(Facts facts) {
    return ServerReport.parse(facts.text(probe()));
  }

  /// Returns a conflict if the configuration has an error. PostgreSQL would ignore such a file on
  /// reload, and fail to start after a failover.
  Optional<StepState> refuseErrors(CheckContext context) {
    return report(context.facts())
        .firstError()
        .flatMap(error ->
            context.refused(
                "stage.conflict.configuration", error.file(), error.line(), error.message()));
  }

  /// Edits files, and reloads a running server only if it accepts them.
  ///
  /// @param files the names of all files that the edits change
  List<Action> change(List<String> files, List<Action> edits) {
    var actions = new ArrayList<Action>();
    actions.add(
        script(PostgresqlScripts.withServer(PostgresqlScripts.part("keep-previous")), files)
            .withBrief(
                Message.of("stage.brief.keep-previous"),
                files.stream()
                    .map(file -> "cp -p %1$s %1$s.futago-previous".formatted(path(file)))
                    .toArray(String[]::new)));
    actions.addAll(edits);
    var arguments = new ArrayList<>(files);
    arguments.addFirst(input.hosts().applied().fields().isEmpty() ? "-" : "managed");
    arguments.addFirst(input.spec().postgresql().access().requiresTls() ? "tls" : "-");
    actions.add(
        script(PostgresqlScripts.withErrorCheck(PostgresqlScripts.part("activate")), arguments)
            .withBrief(
                Message.of("stage.brief.activate"),
                input.postgresql("pg_ctl") + " reload -D " + input.dataDirectory()));
    return actions;
  }

  /// Returns a command that runs one of the [PostgresqlScripts] for this cluster.
  Run script(String text, List<String> further) {
    var arguments = new ArrayList<String>();
    arguments.add(input.platform().postgresqlPrograms(input.spec().postgresql().version()));
    arguments.add(input.dataDirectory());
    arguments.addAll(further);
    return Run.script(text, arguments).as("postgres");
  }
}
