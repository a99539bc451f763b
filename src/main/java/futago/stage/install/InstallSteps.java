package futago.stage.install;

import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.engine.Step;
import futago.engine.StepState;
import futago.platform.Services;
import futago.spec.NodeSpec;
import futago.spec.PostgresqlSpec;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.DatabaseSoftware;
import futago.stage.FenceDevice;
import futago.stage.Inspections;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The package installation stage for current distributions. {@link TalkPackages} covers the
/// systems of the 2014 talk.
public final class InstallSteps {
  /// The first line distinguishes Futago's corosync.conf from the packaged one.
  private static final Probe OURS =
      Probe.yesOrNo("corosync-ours", CommonProbes.isOurs("/etc/corosync/corosync.conf"));

  private final PlanInput input;
  private final RequiredPackages packages;

  public InstallSteps(PlanInput input) {
    this.input = input;
    this.packages = new RequiredPackages(input);
  }

  /// Returns the steps in order.
  ///
  /// @param later the later steps whose files the preflight checks validate
  public List<Step> inOrder(List<Step> later) {
    boolean isDebian = input.platform().repositories().isEmpty();
    return Stream.of(
            List.<Step>of(new PreflightStep(input, new PreflightChecks(input, later)).step()),
            isDebian ? new DebianSources(input).inOrder() : new ElSources(input).inOrder(),
            packages(isDebian))
        .flatMap(List::stream)
        .toList();
  }

  private List<Step> packages(boolean isDebian) {
    PostgresqlSpec postgresql = input.spec().postgresql();
    var software = new DatabaseSoftware(input.platform(), postgresql.version());
    return StepBuilder.inOrder(
        packages.installStopped("install.postgresql", packages.postgresql()),
        contrib(software),
        software.locales(postgresql.content().locales()),
        software.extensions(postgresql.content().extensions()),
        samePostgresUser(input),
        packages.installStopped("install.pacemaker", packages.cluster()),
        // The module ships with Debian's kernel, but comes from ELRepo on Enterprise Linux.
        packages.installStopped(
            isDebian ? "install.drbd" : "install.drbd-with-module", packages.drbd()),
        drbdModule(),
        packages.install("install.system", input.platform().systemPackages()),
        fenceAgents(),
        new WitnessServer(input).step(),
        new DebianClusters(postgresql.port()).step().plannedIf(isDebian),
        stopWhatPackagesStarted());
  }

  /// Restore drills check the indexes with amcheck, which Enterprise Linux packages separately. On
  /// a node that is in service, the package could update the running server.
  private StepBuilder contrib(DatabaseSoftware software) {
    List<String> contrib = software.packages().packageOf("amcheck").stream().toList();
    Probe installed = input.platform().packages().installed(contrib);
    return StepBuilder.of("install.contrib")
        .plannedIf(!contrib.isEmpty())
        .probing(installed)
        .doneWhen(context -> !input.isNewCluster() && !input.isNewcomer(context.node()))
        .rule(context -> RequiredPackages.missingFrom(contrib, installed, context))
        .runs(_ -> input.platform().packages().install(contrib));
  }

  /// Updates the package lists if any package needs to be installed.
  static StepBuilder refresh(PlanInput input) {
    var packages = new RequiredPackages(input);
    return packages
        .step("install.lists", packages.all())
        .runs(input.platform().packages().refresh());
  }

  /// Checks that `postgres` has the same UID and GID on both nodes. DRBD replicates numeric file
  /// owners, so with different ids PostgreSQL starts on only one node, which would go unnoticed
  /// until the first failover. Red Hat's packages always use 26; Debian's use the next free id,
  /// which depends on what was installed earlier.
  ///
  /// Futago cannot determine which node should change, and files might belong to either id, so it
  /// shows the commands and the user decides. The conflict is reported only for the planned
  /// standby, which has no data in a new cluster.
  static StepBuilder samePostgresUser(PlanInput input) {
    Probe numbers =
        Probe.yesOrNo(
            "postgres-numbers",
            "\\d+\\n\\d+",
            "",
            """
            # There is no such user before PostgreSQL is installed.
            grep -q '^postgres:' /etc/passwd || exit
            id -u postgres && id -g postgres || exit 2
            """);
    String act = input.act().name();
    return StepBuilder.of("install.same-user")
        .verificationOnly()
        .probing(numbers)
        .doneWhen(context -> !context.allYes(numbers))
        .rule(context -> {
          String[] mine = context.text(numbers).split("\n", -1);
          String[] wanted = context.all().get(act).text(numbers).split("\n", -1);
          return Arrays.equals(mine, wanted)
              ? Optional.empty()
              : context.refused(
                  "stage.conflict.postgres-user", mine[0], mine[1], act, wanted[0], wanted[1]);
        })
        .orFound(
            context -> Message.of("stage.found.user", context.text(numbers).replace('\n', ':')))
        .runs(Run.asRoot("id", "postgres"));
  }

  /// Installs DRBD's kernel module if it is packaged separately, both for the running kernel and
  /// for the kernel of the next boot.
  private StepBuilder drbdModule() {
    Probe without =
        Probe.text(
            "kernels-without-drbd",
            "([0-9]\\S*(\\n|$))*",
            CommonProbes.shell("kernels-without-drbd", Map.of()));
    return StepBuilder.of("install.drbd-module")
        .plannedIf(!input.platform().drbd().module().isEmpty())
        .probing(without)
        .missingIfOutput(without, "stage.missing.drbd-module")
        .runs(
            // Install them one at a time, so that an unavailable package does not block the other.
            input.platform().drbd().module().stream()
                .flatMap(each -> input.platform().packages().install(List.of(each)).stream())
                .toList());
  }

  /// Installs the fence agents. An agent that no package provides is accepted if it was installed
  /// manually.
  private StepBuilder fenceAgents() {
    return StepBuilder.of("install.fence-agents")
        .plannedIf(input.spec().hasFenceDevices())
        .probing(node -> List.of(packages.installed(), hasAgent(node)))
        .rule(context -> {
          String agent = peerAgent(context.node());
          return input.platform().fencePackages().of(agent).isEmpty()
                  && !context.yes(hasAgent(context.node()))
              ? context.refused("stage.conflict.no-fence-agent", agent, input.platform().title())
              : packages.state(packages.fencing(), context);
        })
        .runs(input.platform().packages().install(packages.fencing()));
  }

  private String peerAgent(NodeSpec node) {
    return FenceDevice.of(input.spec().peerOf(node)).spec().agent();
  }

  private Probe hasAgent(NodeSpec node) {
    return Probe.yesOrNo(
        "fence-agent",
        "command -v %s >/dev/null || exit 1".formatted(Shell.quote(peerAgent(node))));
  }

  /// Stops the services that the packages started or enabled. Corosync has a single-host
  /// configuration, and PostgreSQL and DRBD must be started by Pacemaker (slide
  /// "DRBDはPacemakerによって起動されるので").
  ///
  /// Once Futago's corosync.conf is in place, Corosync and Pacemaker are left running. So is
  /// PostgreSQL's service if it runs a server of the owner beside the cluster.
  private StepBuilder stopWhatPackagesStarted() {
    Services services = input.platform().services();
    String postgresql =
        input.platform().postgresql().service(input.spec().postgresql().version()) + ".service";
    Probe hasOwnServer =
        Probe.yesOrNo(
            "own-server",
            """
            for file in /etc/postgresql/*/*/postgresql.conf /var/lib/pgsql/%s/data/postmaster.pid; do
              [ ! -e "$file" ] || exit 0
            done
            exit 1
            """
                .formatted(input.spec().postgresql().version()));
    List<String> notYet = List.of("pacemaker.service", "corosync.service");
    return StepBuilder.of(
            input.platform().packages().startsServices()
                ? "install.services-off"
                : "install.services-not-at-boot")
        .shows(Inspections.drbdAtBoot(input))
        .probing(OURS, hasOwnServer, CommonProbes.services(input))
        .rule(context ->
            Stream.of(
                    context.yes(hasOwnServer) ? List.<String>of() : List.of(postgresql),
                    List.of("drbd.service"),
                    context.yes(OURS) ? List.<String>of() : notYet)
                .flatMap(List::stream)
                .filter(service -> isOn(context, service))
                .reduce((one, other) -> one + ", " + other)
                .map(names -> StepState.missing("stage.missing.services-on", names)))
        .runs(
            new OnlyIf(
                Message.of("stage.condition.no-own-server"),
                Run.script(Shell.not(hasOwnServer.script()))
                    .withBrief(Message.of("stage.brief.own-server"), "ls /etc/postgresql"),
                List.of(services.disableNow(postgresql))),
            services.disableNow("drbd.service"),
            new OnlyIf(
                Message.of("stage.condition.corosync-not-ours"),
                Run.script("! " + OURS.script()),
                List.of(services.disableNow(notYet.toArray(String[]::new)))));
  }

  private boolean isOn(CheckContext context, String service) {
    String state = CommonProbes.stateOf(input, context.facts(), service);
    return state.startsWith("active") || state.endsWith(" enabled");
  }
}
