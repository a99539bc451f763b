package futago.stage.ossettings;

import futago.command.Action;
import futago.command.EditFile;
import futago.command.FileScripts;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.WriteFile;
import futago.engine.Step;
import futago.engine.StepState;
import futago.platform.Firewall.Port;
import futago.platform.Firewall.RuleSet;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.stage.AppliedSpec;
import futago.stage.AutomationGuards;
import futago.stage.CommonProbes;
import futago.stage.OldSecrets;
import futago.stage.PlanInput;
import futago.stage.ServiceConfigDigest;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Configures host names, firewall ports, logging and clocks. {@link LinkSteps} checks the network,
/// and {@link ProtectionSteps} checks the fence devices and the witness.
public record SettingsSteps(PlanInput input) {
  private static final String LOG_RULES = "/etc/rsyslog.d/30-futago-ha-log.conf";
  private static final String LOG_ROTATION = "/etc/logrotate.d/futago-ha-log";
  private static final String RSYSLOG = "/etc/rsyslog.conf";
  private static final String LOG_BLOCK = "ha-log";
  private static final String SELINUX = "/etc/selinux/config";

  /// Returns the steps for current distributions in order.
  public List<Step> inOrder() {
    var links = new LinkSteps(input);
    var protection = new ProtectionSteps(input);
    return StepBuilder.inOrder(
        hostName(),
        hosts(),
        firewall("ossettings.firewall"),
        log(),
        new Clocks(input).step(),
        SelinuxForDrbd.step(input),
        AutomationGuards.atBoot(input),
        AutomationGuards.keepAddresses(input),
        links.clientNetwork(),
        links.secondNetwork(),
        links.link(),
        protection.fenceDevice(),
        protection.witnessPort(),
        protection.witness(),
        OldSecrets.step());
  }

  /// Returns the steps of the 2014 talk in its order.
  public List<Step> inOrderOfTalk() {
    return StepBuilder.inOrder(
        hostName(),
        hosts(),
        firewall("ossettings.iptables"),
        input.spec().el6().selinuxOff()
            ? selinuxOff()
            // This step changes nothing; its slide explains the consequences.
            : StepBuilder.of("ossettings.selinux-unchanged").runs(Run.asRoot("getenforce")),
        logOfTalk(),
        new LinkSteps(input).link(),
        OldSecrets.step());
  }

  /// Sets the host name, because the node name must match `uname -n` (slide "ノード名は「uname
  /// -n」で返ってくるホスト名と同じ").
  private StepBuilder hostName() {
    Probe name = Probe.text("uname", "[A-Za-z0-9_.-]+", "uname -n");
    return StepBuilder.of("ossettings.host-name")
        .probing(name)
        .doneWhen(context -> isFullNameOfRunningNode(context.text(name), context.node()))
        .missingIf(
            context -> !context.text(name).equals(context.node().name()),
            "stage.missing.host-name",
            name)
        .runs(node ->
            List.of(
                input.platform().hostName().persist(node.name()),
                Run.asRoot("hostname", node.name())));
  }

  /// A running Corosync cluster does not depend on the host name, so a domain that the owner has
  /// added stays.
  private boolean isFullNameOfRunningNode(String hostName, NodeSpec node) {
    return input.platform().name().hasCorosync()
        && !input.hosts().applied().fields().isEmpty()
        && !input.isNewcomer(node)
        && hostName.startsWith(node.name() + ".");
  }

  /// Adds both nodes to `/etc/hosts`, so that resolving the peer does not depend on DNS. The block
  /// goes before Debian's `127.0.1.1` line, because the first match wins and the node's name must
  /// resolve to its cluster address.
  private StepBuilder hosts() {
    String lines =
        input.spec().nodes().stream()
            .map(host -> host.address() + "\t" + names(host))
            .collect(Collectors.joining("\n"));
    return StepBuilder.of("ossettings.hosts")
        .runs(
            new EditFile(
                "/etc/hosts",
                List.of(new EditFile.Block("hosts", lines, "^127\\.0\\.1\\.1")),
                true));
  }

  /// Keeps a fully qualified name first, because `hostname -f` prints the first name on the line.
  private String names(NodeSpec host) {
    String fullName = input.hosts().fullNames().get(host.name());
    return fullName == null ? host.name() : fullName + " " + host.name();
  }

  /// Opens the ports of PostgreSQL, the membership layer and DRBD if a firewall is active (slide
  /// "PostgreSQL、Heartbeat、DRBDで使うポートを開く").
  private StepBuilder firewall(String id) {
    return StepBuilder.openPorts(input, id, "firewall", portsDuringChange(input));
  }

  /// The required ports, and any old port that a service still uses until it moves to its new one.
  static RuleSet portsDuringChange(PlanInput input) {
    RuleSet wanted = ports(input);
    Set<Integer> numbers = wanted.ports().stream().map(Port::number).collect(Collectors.toSet());
    Map<Boolean, List<Port>> closesNow =
        wanted.obsolete().stream()
            .collect(
                Collectors.partitioningBy(port ->
                    numbers.contains(port.number()) && !tunnelPorts(port.number()).contains(port)));
    List<Port> open =
        Stream.concat(wanted.ports().stream(), closesNow.get(false).stream()).toList();
    return new RuleSet(wanted.name(), open, closesNow.get(true));
  }

  /// Closes the old port after PostgreSQL or DRBD has moved to a new one, or has left the tunnel.
  public StepBuilder closeOldPorts() {
    return StepBuilder.openPorts(
            input, "pacemaker.old-ports", "firewall-without-old-ports", ports(input))
        .plannedIf(
            (input.hosts().applied().usesTunnel() && !input.spec().usesTunnel())
                || Stream.of("postgresql.port", "drbd.port")
                    .anyMatch(field -> input.changes().formerValue(field).isPresent()));
  }

  /// Returns the ports that the cluster needs. Both nodes get the same rules; allowing a node's own
  /// address is harmless, because no other host can connect from it.
  static RuleSet ports(PlanInput input) {
    ClusterSpec spec = input.spec();
    List<Port> ports =
        ports(
            input,
            spec.connectionSources(),
            spec.postgresql().port(),
            spec.nodes().stream().flatMap(NodeSpec::addresses),
            spec.drbd().port(),
            spec.usesTunnel());
    return new RuleSet(
        RuleSet.CLUSTER,
        ports,
        formerPorts(input).stream().filter(port -> !ports.contains(port)).distinct().toList());
  }

  /// Returns the ports that were opened for the currently applied spec.
  private static List<Port> formerPorts(PlanInput input) {
    ClusterSpec spec = input.spec();
    AppliedSpec applied = input.hosts().applied();
    Stream<String> clients =
        applied.value("postgresql.clients").stream().flatMap(list -> Stream.of(list.split(", ")));
    Stream<String> addresses =
        applied.fields().entrySet().stream()
            .filter(field -> field.getKey().matches("nodes\\[\\d](\\.replication)?\\.address"))
            .map(Map.Entry::getValue)
            .sorted();
    return ports(
        input,
        Stream.concat(spec.connectionSources(), clients),
        applied.value("postgresql.port").map(Integer::valueOf).orElse(spec.postgresql().port()),
        Stream.concat(spec.nodes().stream().flatMap(NodeSpec::addresses), addresses),
        applied.value("drbd.port").map(Integer::valueOf).orElse(spec.drbd().port()),
        applied.usesTunnel());
  }

  private static List<Port> ports(
      PlanInput input,
      Stream<String> clients,
      int database,
      Stream<String> nodes,
      int drbd,
      boolean tunnel) {
    var ports = new ArrayList<Port>();
    clients.forEach(from -> ports.add(new Port(database, "tcp", from)));
    for (String from : nodes.toList()) {
      for (int port : input.platform().membership().ports(input.spec())) {
        ports.add(new Port(port, "udp", from));
      }
      ports.add(new Port(drbd, "tcp", from));
    }
    if (tunnel) {
      ports.addAll(tunnelPorts(drbd));
    }
    return ports;
  }

  /// WireGuard sends from whichever address the route prefers, and answers no stranger, so its port
  /// is open to any source.
  private static List<Port> tunnelPorts(int drbd) {
    return Stream.concat(
            Stream.of(new Port(drbd, "udp", "")),
            ClusterSpec.TUNNEL_ADDRESSES.stream().map(from -> new Port(drbd, "tcp", from)))
        .toList();
  }

  /// Disables SELinux, now and at every boot (slide "SELinuxの設定は難しいので無効にする").
  private static StepBuilder selinuxOff() {
    Probe isEnforcing =
        Probe.yesOrNo(
            "selinux-enforcing",
            """
            command -v getenforce >/dev/null || exit 1
            case $(getenforce) in Enforcing) ;; Permissive | Disabled) exit 1 ;; *) exit 2 ;; esac
            """);
    return StepBuilder.of("ossettings.selinux")
        .probing(isEnforcing)
        .missingIf(context -> context.yes(isEnforcing), "stage.missing.selinux-on")
        .runs(
            // setenforce fails if SELinux is already disabled.
            new OnlyIf(
                Message.of("stage.condition.selinux-enforcing"),
                Run.script(isEnforcing.script()),
                List.of(Run.asRoot("setenforce", "0"))),
            new EditFile(
                SELINUX, List.of(new EditFile.Setting("SELINUX", "=", "disabled")), false));
  }

  /// Sends the logs of PostgreSQL, Pacemaker, Corosync and DRBD to `/var/log/ha-log`, which is
  /// rotated weekly (slide "Syslog (rsyslog) の設定を行う").
  private StepBuilder log() {
    List<Action> files =
        List.of(
            WriteFile.text(LOG_RULES, input.configuration("ha-log.rsyslog", Map.of())),
            rotation(),
            new EditFile(
                input.platform().services().settingsOf("pacemaker"),
                List.of(new EditFile.Setting("PCMK_logfacility", "=", "local0")),
                true));
    return logging("ossettings.log", "rsyslog.service", "active", LOG_RULES, files).maySkip();
  }

  /// Configures the same log on the systems of the 2014 talk. The rules go before the first rule in
  /// rsyslog.conf, so that the messages that they discard (`& ~`) reach no other rule.
  private StepBuilder logOfTalk() {
    String rules = input.configuration("ha-log.rsyslog", Map.of()).stripTrailing();
    var block = new EditFile.Block(LOG_BLOCK, rules, "^[*a-z][^[:blank:]]*[[:blank:]]+[-/]");
    List<Action> files = new ArrayList<>();
    files.add(new EditFile(RSYSLOG, List.of(block), false));
    files.add(rotation());
    if (input.spec().el6().variant().major() == 5) {
      // RHEL 5 ships the old syslogd, which cannot filter messages by content.
      files.add(
          new OnlyIf(
              Message.of("stage.condition.syslogd"),
              Run.script(input.platform().services().isActiveOrEnabled("syslog")),
              List.of(input.platform().services().disableNow("syslog"))));
    }
    return logging("ossettings.rsyslog", "rsyslog", "active enabled", RSYSLOG, files);
  }

  private WriteFile rotation() {
    return WriteFile.text(LOG_ROTATION, input.configuration("ha-log.logrotate", Map.of()));
  }

  private StepBuilder logging(
      String id, String service, String state, String rules, List<Action> files) {
    ServiceConfigDigest started = ServiceConfigDigest.rsyslog(rules);
    List<Action> actions = new ArrayList<>(files);
    actions.add(input.platform().services().enable(service));
    actions.add(input.platform().services().restart(service));
    actions.add(started.recordDigest());
    return StepBuilder.of(id)
        .probing(CommonProbes.services(input), started.probe())
        .missingIf(
            context -> !CommonProbes.stateOf(input, context.facts(), service).startsWith(state),
            "stage.missing.service-off",
            "rsyslog")
        .missingIf(
            context ->
                context.files(files) instanceof StepState.Satisfied
                    && !started.isCurrent(context.facts()),
            "stage.missing.rsyslog-restart")
        .runs(actions);
  }

  /// Restores the host names, the firewall and logging.
  public StepBuilder undo() {
    List<Action> actions = new ArrayList<>(input.platform().firewall().close(ports(input)));
    actions.add(ServiceConfigDigest.rsyslog(LOG_RULES).clear());
    actions.add(FileScripts.restore(LOG_RULES));
    actions.add(FileScripts.restore(LOG_ROTATION));
    actions.add(FileScripts.restore(input.platform().services().settingsOf("pacemaker")));
    actions.add(input.platform().services().restart("rsyslog.service"));
    actions.addAll(restoreNames());
    if (SelinuxForDrbd.isNeeded(input)) {
      actions.add(SelinuxForDrbd.undo());
    }
    if (AutomationGuards.isNeeded(input)) {
      actions.addAll(AutomationGuards.undo());
    }
    return StepBuilder.removal(
            "remove.settings",
            "[ -e %s ] || grep -q '^# futago hosts begin' /etc/hosts".formatted(LOG_RULES))
        .runs(actions);
  }

  /// Restores the settings on the systems of the 2014 talk. The SELinux mode is restored at the
  /// next boot.
  public StepBuilder undoOfTalk() {
    List<Action> actions = new ArrayList<>(input.platform().firewall().close(ports(input)));
    actions.add(FileScripts.restore(SELINUX));
    actions.add(ServiceConfigDigest.rsyslog(RSYSLOG).clear());
    actions.add(FileScripts.removeBlock(RSYSLOG, LOG_BLOCK));
    actions.add(FileScripts.restore(LOG_ROTATION));
    actions.add(input.platform().services().restart("rsyslog"));
    actions.addAll(restoreNames());
    return StepBuilder.removal(
            "remove.settings",
            "grep -q -e '^# futago hosts begin' -e '^# futago %s begin' /etc/hosts %s"
                .formatted(LOG_BLOCK, RSYSLOG))
        .runs(actions);
  }

  private List<Action> restoreNames() {
    List<Action> actions = new ArrayList<>();
    actions.add(FileScripts.removeBlock("/etc/hosts", "hosts"));
    actions.addAll(input.platform().hostName().restore());
    return actions;
  }
}
