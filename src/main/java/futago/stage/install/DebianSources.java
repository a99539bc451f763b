package futago.stage.install;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.WriteFile;
import futago.engine.Step;
import futago.spec.PlatformName;
import futago.stage.AutomationGuards;
import futago.stage.NodePaths;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Configures the package repositories on Debian and Ubuntu, and disables unwanted automatic
/// behavior of the packages.
record DebianSources(PlanInput input) {
  static final String CREATE_CLUSTER = "/etc/postgresql-common/createcluster.conf";
  static final String KEPT_PACKAGES = "/etc/apt/apt.conf.d/60futago-keep";
  static final String PGDG_SOURCES = "/etc/apt/sources.list.d/futago-pgdg.sources";

  List<Step> inOrder() {
    return StepBuilder.inOrder(
        lists(),
        universe(),
        AutomationGuards.duringUpdates(input),
        disableDefaultCluster(),
        pgdgRepository());
  }

  /// Updates the package lists. A previously added PGDG repository might be unreachable and would
  /// fail every update, so it is removed first. A later step adds it again.
  private StepBuilder lists() {
    List<Action> actions = new ArrayList<>();
    pgdgSource().ifPresent(_ -> actions.add(FileScripts.restore(PGDG_SOURCES)));
    actions.addAll(input.platform().packages().refresh());
    return InstallSteps.refresh(input).runs(actions);
  }

  /// Checks that Ubuntu's "universe" component, which has the resource agents and crmsh, is
  /// enabled. Enabling it is left to the administrator.
  private StepBuilder universe() {
    // Empty package lists are inconclusive; the probe runs again after they have been updated.
    Probe found =
        Probe.yesOrNo(
            "universe",
            "",
            "(off)?",
            """
            # It says "No packages found" and ends with 100.
            known() { apt-cache show "$1" >/dev/null; case $? in 0) ;; 100) false ;; *) exit 2 ;; esac; }
            known resource-agents-extra && exit 0
            ! known pacemaker || echo off
            exit 1
            """);
    return StepBuilder.of("install.universe")
        .plannedIf(input.platform().name() == PlatformName.UBUNTU_COROSYNC)
        .probing(found)
        .doneWhen(context -> context.yes(found))
        .missingIf(context -> context.text(found).isBlank(), "stage.missing.universe")
        .orRefused("stage.conflict.universe")
        .runs(Run.asRoot("apt-cache", "show", "resource-agents-extra"));
  }

  /// Prevents Debian's PostgreSQL packages from creating and starting a default database cluster
  /// (`create_main_cluster` in createcluster.conf, see pg_createcluster(1)). Futago creates its own
  /// on DRBD, which `apt autoremove` does not know about.
  private StepBuilder disableDefaultCluster() {
    var other = new OtherDatabases(input);
    return StepBuilder.of("install.no-default-database")
        .probing(other.probe())
        .rule(other::conflict)
        .runs(
            WriteFile.text(CREATE_CLUSTER, input.configuration("createcluster.conf", Map.of())),
            WriteFile.text(KEPT_PACKAGES, input.configuration("apt-keep.conf", Map.of())));
  }

  /// Returns the apt source for the PGDG repository, if the distribution does not package the
  /// requested version. The signing key is embedded, so no downloaded key has to be trusted and the
  /// source never exists without its key.
  Optional<String> pgdgSource() {
    String version = input.spec().postgresql().version();
    return !input.usesPgdg()
        ? Optional.empty()
        : Optional.of(
            input.configuration(
                "pgdg.sources",
                Map.of("version", version, "codename", input.platform().codename())));
  }

  /// Adds the PGDG repository (slide "PGDGのリポジトリでPostgreSQLをインストール").
  private StepBuilder pgdgRepository() {
    List<String> needed = List.of("ca-certificates");
    Probe installed = input.platform().packages().installed(needed);
    // A system upgrade keeps the previous release's server, which the repository would replace.
    Probe kept =
        Probe.yesOrNo(
            "server-kept",
            "[ -d %s/release ] && [ ! -e %s ] && [ -x %s ]"
                .formatted(NodePaths.STATE, PGDG_SOURCES, input.postgresql("postgres")));
    // apt rejects a second entry with another key.
    Probe addedByOwner =
        Probe.yesOrNo(
            "pgdg-added",
            """
            [ ! -e %s ] || exit 1
            cat /etc/apt/sources.list /etc/apt/sources.list.d/*.list /etc/apt/sources.list.d/*.sources 2>/dev/null | grep -q '^[^#]*%s-pgdg'
            """
                .formatted(PGDG_SOURCES, input.platform().codename()));
    var actions = new ArrayList<>(input.platform().packages().install(needed));
    pgdgSource().ifPresent(text -> actions.add(WriteFile.text(PGDG_SOURCES, text)));
    actions.addAll(input.platform().packages().refresh());
    return StepBuilder.of("install.postgresql-archive")
        .plannedIf(pgdgSource().isPresent())
        .probing(installed, kept, addedByOwner)
        .doneWhen(context -> context.yes(kept) || context.yes(addedByOwner))
        .rule(context -> RequiredPackages.missingFrom(needed, installed, context))
        .runs(actions);
  }
}
