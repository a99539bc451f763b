package futago.stage.alert;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.WriteFile;
import futago.engine.Step;
import futago.platform.Firewall.Port;
import futago.platform.Firewall.RuleSet;
import futago.platform.Services;
import futago.platform.Superuser;
import futago.platform.program.Exporter;
import futago.stage.CommonProbes;
import futago.stage.NodePaths;
import futago.stage.PlanInput;
import futago.stage.ServiceConfigDigest;
import futago.stage.StepBuilder;
import futago.stage.Witness;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Installs and removes the distribution's Prometheus exporters.
public record Exporters(PlanInput input) {
  /// The file that lists the exporter services that Futago added. Services that were already
  /// running are kept on removal.
  private static final String ADDED_SERVICES = NodePaths.STATE + "/exporters";

  /// Checks whether Futago has installed exporters on a node.
  public static final Probe SET_UP =
      Probe.yesOrNo("exporters-set-up", "[ -e " + ADDED_SERVICES + " ]");

  private static final List<String> PACKAGES =
      Stream.of(Exporter.values()).map(Exporter::packageName).toList();
  private static final List<String> SERVICES =
      Stream.of(Exporter.values()).map(Exporter::service).toList();

  private static final String NODE = dropIn(Exporter.NODE);
  private static final String POSTGRES = dropIn(Exporter.POSTGRES);
  private static final ServiceConfigDigest STARTED =
      new ServiceConfigDigest("exporters", List.of(NODE, POSTGRES));

  private static String dropIn(Exporter exporter) {
    return "/etc/systemd/system/" + exporter.service() + ".d/futago.conf";
  }

  List<Step> inOrder() {
    return input.spec().alerts().prometheus().isEmpty()
        ? StepBuilder.inOrder(removal("alert.no-exporters"))
        : StepBuilder.inOrder(install(), role(), start(), ports());
  }

  private StepBuilder install() {
    Probe installed = input.platform().packages().installed(PACKAGES);
    var actions = new ArrayList<Action>();
    actions.add(
        Run.script(
            """
            [ ! -e %1$s ] || exit 0
            for each; do systemctl is-active --quiet "$each" || echo "$each"; done >%1$s.new && mv %1$s.new %1$s
            """
                .formatted(ADDED_SERVICES),
            SERVICES));
    actions.addAll(input.platform().packages().refresh());
    actions.addAll(input.platform().packages().install(PACKAGES));
    return StepBuilder.of("alert.exporters")
        .probing(installed, SET_UP)
        .doneWhen(context ->
            context.yes(SET_UP)
                && PACKAGES.stream()
                    .allMatch(each -> context.text(installed).contains(each + " installed")))
        .orMissing("stage.missing.packages", String.join(", ", PACKAGES))
        .runs(actions);
  }

  /// Creates the monitoring role. It can read statistics and has no password, so it can only log in
  /// locally on the nodes.
  private StepBuilder role() {
    String mount = input.spec().drbd().mount();
    Probe role =
        Probe.text(
            "exporter-role",
            "elsewhere|0|1",
            "if [ -s %s ]; then %s; else echo elsewhere; fi"
                .formatted(
                    Shell.quote(input.dataDirectory() + "/postmaster.pid"),
                    Shell.quote(
                        Shell.argvForRoot(
                            sql("SELECT count(*) FROM pg_roles WHERE rolname = 'prometheus'")))));
    return StepBuilder.of("alert.exporter-role")
        .probing(role)
        .doneWhen(
            context -> context.all().values().stream().anyMatch(it -> it.text(role).equals("1")))
        .orMissing("alerts.missing.role")
        .runs(
            new OnlyIf(
                Message.of("stage.condition.database-here"),
                CommonProbes.mounted(mount),
                List.of(
                    sql(
                        "CREATE ROLE prometheus LOGIN CONNECTION LIMIT 5 IN ROLE pg_monitor;"
                            + " GRANT CONNECT ON DATABASE postgres TO prometheus"))));
  }

  private Run sql(String statement) {
    return Superuser.psql(input.spec(), "psql", "-At", "-p", port(), "-c", statement);
  }

  private String port() {
    return Integer.toString(input.spec().postgresql().port());
  }

  private StepBuilder start() {
    Probe run =
        Probe.yesOrNo(
            "exporters-run",
            SERVICES.stream().map(Witness::isRunningAndEnabled).collect(Collectors.joining("\n")));
    String head = "# Written by Futago. To undo: futago remove.\n[Service]\nExecStart=\nExecStart=";
    List<Action> actions =
        List.of(
            Run.asRoot(
                "mkdir",
                "-p",
                NODE.replaceFirst("/[^/]*$", ""),
                POSTGRES.replaceFirst("/[^/]*$", "")),
            WriteFile.text(
                NODE, head + "/usr/bin/prometheus-node-exporter --collector.drbd $ARGS\n"),
            WriteFile.text(
                POSTGRES,
                head
                    + "/usr/bin/env \"DATA_SOURCE_NAME=user=prometheus host=/run/postgresql"
                    + " dbname=postgres port="
                    + port()
                    + "\" /usr/bin/prometheus-postgres-exporter $ARGS\n"),
            Services.RELOAD_UNITS,
            input.platform().services().enable(SERVICES.toArray(String[]::new)),
            input.platform().services().restart(SERVICES.toArray(String[]::new)),
            STARTED.recordDigest());
    return StepBuilder.of("alert.exporters-start")
        .probing(run, STARTED.probe())
        .missingIf(
            context -> !context.yes(run) || !STARTED.isCurrent(context.facts()),
            "alerts.missing.service")
        .runs(actions);
  }

  private RuleSet ruleSet() {
    return new RuleSet(
        "prometheus",
        input.spec().alerts().prometheus().stream()
            .flatMap(from ->
                Stream.of(Exporter.values()).map(each -> new Port(each.port(), "tcp", from)))
            .toList());
  }

  private StepBuilder ports() {
    return StepBuilder.openPorts(input, "alert.exporter-ports", "exporter-ports", ruleSet());
  }

  /// Removes the exporters, but keeps the packages and the database role.
  public StepBuilder removal(String id) {
    var actions = new ArrayList<>(input.platform().firewall().close(ruleSet()));
    actions.add(STARTED.clear());
    actions.add(FileScripts.restore(NODE));
    actions.add(FileScripts.restore(POSTGRES));
    actions.add(
        Run.script(
            """
            systemctl daemon-reload || exit
            for each in $(cat %1$s); do
              ! systemctl cat "$each" >/dev/null 2>&1 || systemctl disable --now "$each" || exit
            done
            rm %1$s
            """
                .formatted(ADDED_SERVICES)));
    return StepBuilder.removal(id, SET_UP.script())
        .plannedIf(input.alerts().exporting())
        .runs(actions);
  }
}
