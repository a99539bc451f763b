package futago.stage.postgresql;

import futago.command.EditFile;
import futago.command.Probe;
import futago.command.Shell;
import futago.engine.Target;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import java.util.ArrayList;
import java.util.List;

/// Makes PostgreSQL keep the evidence of slowness. These are defaults: they are written once, and
/// cause no restart. An existing cluster loads the library when it next starts.
record Statistics(PlanInput input) {

  StepBuilder step() {
    String file = new Server(input).path(Server.SETTINGS_FILE);
    // The user's own list of libraries stays, and an included file might have one.
    Probe isOpen =
        Probe.yesOrNo(
            "statistics-unset",
            """
            [ -e %1$s ] || exit 1
            grep -Eq '^[[:blank:]]*(shared_preload_libraries|pg_stat_statements[.]|include)' %1$s
            case $? in 0) exit 1 ;; 1) ;; *) exit 2 ;; esac
            """
                .formatted(Shell.quote(file)));
    Probe hasData = Probe.yesOrNo("has-settings", "[ -e " + Shell.quote(file) + " ]");
    // Enterprise Linux has the library in a package that older clusters lack.
    Probe hasLibrary =
        Probe.yesOrNo(
            "statistics-library",
            "[ -e %s ]"
                .formatted(
                    Shell.quote(
                        input
                            .postgresql("postgres")
                            .replace("bin/postgres", "lib/pg_stat_statements.so"))));
    return StepBuilder.of("postgresql.statistics")
        .plannedIf(input.platform().name().hasCorosync())
        .on(Target.ACT)
        .probing(isOpen, hasData, hasLibrary, CommonProbes.resources())
        .doneWhen(context -> context.managed() && !context.allYes(hasLibrary))
        .doneWhen(context -> context.yes(hasData) ? !context.yes(isOpen) : context.managed())
        .orMissing("stage.missing.edit", file)
        .runs(new EditFile(file, settings(), false, "postgres"));
  }

  /// The text of a utility statement, such as `ALTER ROLE`, can contain a password.
  private List<EditFile.Edit> settings() {
    var settings = new ArrayList<EditFile.Edit>();
    settings.add(new EditFile.Setting("shared_preload_libraries", " = ", "'pg_stat_statements'"));
    settings.add(new EditFile.Setting("pg_stat_statements.track_utility", " = ", "off"));
    if (!input.hosts().hasDatabase()) {
      settings.add(new EditFile.Setting("log_lock_waits", " = ", "on"));
    }
    return settings;
  }
}
