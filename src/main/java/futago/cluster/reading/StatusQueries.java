package futago.cluster.reading;

import futago.cluster.model.DrbdDevice;
import futago.cluster.model.DrbdSurvey;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerService;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.Service;
import futago.command.Facts;
import futago.command.Probe;
import futago.platform.Detection;
import futago.platform.OsRelease;
import futago.platform.Platform;
import futago.platform.program.VersionRecord;
import futago.remote.NodeLock;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// All status probes for a node, and the interpretation of their output.
final class StatusQueries {
  /// The shell's exit status for "command not found".
  private static final int NO_SUCH_PROGRAM = 127;

  private static final Facts.Answer NOT_ASKED = new Facts.Answer(1, "");

  /// Up to Pacemaker 2.0.2 the option is `--as-xml`. Pacemaker 1.0 rejects both options with exit
  /// status 1.
  private static final Probe XML =
      Probe.unchecked(
          "crm_mon.xml",
          "crm_mon -1 -r --output-as=xml && futago_xml=yes || { futago_status=$?; case"
              + " $futago_status in 1 | 64) crm_mon -1 -r --as-xml ;; *) (exit $futago_status) ;;"
              + " esac; }");

  private static final Probe TEXT = text(CrmMonText.SOURCE);

  /// Includes the node attributes, which the XML output always contains.
  private static final Probe TEXT_WITH_ATTRIBUTES = text(CrmMonText.SOURCE + " -A");

  private static final Probe CONSTRAINTS = Probe.unchecked("constraints", Constraints.SOURCE);

  /// The text output of Pacemaker 1.0 does not distinguish maintenance mode from individually
  /// unmanaged resources. It is skipped if [#XML] has succeeded in the same shell.
  private static final Probe MAINTENANCE =
      Probe.unchecked(
          "maintenance",
          "[ -n \"$futago_xml\" ] || cibadmin --query -o crm_config | grep"
              + " 'name=\"maintenance-mode\"'");

  private static final Pattern IS_ON = Pattern.compile("value=\"(?i:true|yes|on|y|1)\"");

  /// Matches the timestamps that change with every poll.
  private static final Pattern TIMES =
      Pattern.compile("<last_update [^>]*>|last_updated=\"[^\"]*\"|(?m)^Last updated: .*$");

  private final String address;
  private final DrbdStatusQueries drbd;
  private final Probe dataDisk;
  private final List<Probe> witness;
  private final List<Probe> record;

  /// The probes for backups and alerts, if the spec enables them.
  private final List<Probe> backupAndAlertProbes;

  /// Empty unless the cluster has two networks.
  private final List<Probe> links;

  /// The properties of a node that need to be detected only once.
  ///
  /// @param xml whether its `crm_mon` supports XML output
  /// @param platform its platform
  /// @param system its operating system
  record Capabilities(boolean xml, PlatformName platform, Optional<OsRelease> system) {}

  StatusQueries(ClusterSpec spec) {
    this.address = spec.virtualIp().address();
    this.drbd = new DrbdStatusQueries(spec.drbd());
    this.dataDisk = DataDiskQuery.probe(spec.drbd());
    this.links = spec.hasReplicationNetwork() ? List.of(LinkStatus.PROBE) : List.of();
    this.witness = WitnessVoteQuery.of(spec);
    this.record = RecordStatusQuery.of(spec);
    this.backupAndAlertProbes =
        Stream.concat(BackupStatusQuery.of(spec).stream(), AlertStatusQuery.of(spec).stream())
            .toList();
  }

  /// All probes, for the first poll of a node.
  List<Probe> allProbes() {
    return Stream.of(
            Stream.of(XML, TEXT_WITH_ATTRIBUTES, CONSTRAINTS, NodeLock.HELD),
            Stream.of(HealthStatusQuery.STATUS, HealthStatusQuery.UNIT, VersionRecord.PROBE),
            Stream.of(ConfiguredResources.PROBE, MAINTENANCE, dataDisk, GuardStatusQuery.PROBE),
            drbd.allProbes().stream(),
            links.stream(),
            witness.stream(),
            record.stream(),
            backupAndAlertProbes.stream(),
            Stream.of(SoftwareQuery.PROBE),
            Detection.probes().stream())
        .flatMap(each -> each)
        .toList();
  }

  /// The probes for state that can change at any moment.
  List<Probe> volatileProbes(Capabilities known) {
    return Stream.concat(
            known.xml()
                ? Stream.concat(Stream.of(XML, HealthStatusQuery.STATUS), record.stream())
                : Stream.of(TEXT_WITH_ATTRIBUTES),
            drbd.volatileProbes().stream())
        .toList();
  }

  /// The probes whose answers stay valid while the answers to [#volatileProbes] are unchanged.
  List<Probe> detailProbes(Capabilities known) {
    Stream<Probe> pacemaker =
        known.xml()
            ? Stream.of(
                TEXT,
                CONSTRAINTS,
                NodeLock.HELD,
                dataDisk,
                GuardStatusQuery.PROBE,
                HealthStatusQuery.UNIT,
                VersionRecord.PROBE)
            : Stream.of(CONSTRAINTS, NodeLock.HELD, ConfiguredResources.PROBE, MAINTENANCE);
    return Stream.of(pacemaker, drbd.detailProbes().stream(), links.stream(), witness.stream())
        .flatMap(each -> each)
        .toList();
  }

  /// The probes of [#detailProbes], plus those that are not worth an extra process while the node
  /// is busy with a transition.
  List<Probe> allDetailProbes(Capabilities known) {
    return known.xml()
        ? Stream.of(
                detailProbes(known),
                List.of(ConfiguredResources.PROBE, SoftwareQuery.PROBE),
                backupAndAlertProbes)
            .flatMap(List::stream)
            .toList()
        : detailProbes(known);
  }

  /// A fingerprint of the volatile state. Cached details are valid while it is unchanged.
  ///
  /// @param answers the answers to [#volatileProbes] or [#allProbes]
  String fingerprint(Map<String, Facts.Answer> answers, Capabilities known) {
    Probe mon = known.xml() ? XML : TEXT_WITH_ATTRIBUTES;
    return TIMES.matcher(answers.get(mon.name()).output()).replaceAll("")
        + drbd.states(answers)
        + HealthStatusQuery.state(
            answers.getOrDefault(HealthStatusQuery.STATUS.name(), NOT_ASKED).output());
  }

  private static Probe text(String command) {
    return Probe.unchecked("crm_mon.text", command + " && echo '" + CrmMonText.END + "'");
  }

  /// The result for a node whose output is truncated.
  static NodeAnswer truncated(String node) {
    return NodeAnswer.none(
        NodeReport.unreadable(node, Finding.of("cluster.unreadable-answer", node)));
  }

  /// Parses a node's answers.
  ///
  /// @param outputs the answers by probe name; a missing probe was not run
  /// @param known the node's properties from an earlier poll
  NodeAnswer answer(String node, Map<String, Facts.Answer> outputs, Optional<Capabilities> known) {
    var answers = new HashMap<String, Facts.Answer>(outputs);
    allProbes().forEach(probe -> answers.putIfAbsent(probe.name(), NOT_ASKED));
    return answer(new Facts(node, answers), known);
  }

  /// Detects the properties to reuse in later polls. Empty if Pacemaker is not running on the node.
  ///
  /// @param outputs the answers to [#allProbes]
  static Optional<Capabilities> capabilities(NodeAnswer answer, Map<String, Facts.Answer> outputs) {
    return answer.view().isEmpty()
        ? Optional.empty()
        : answer
            .platform()
            .map(platform ->
                new Capabilities(
                    supportsXml(outputs.get(XML.name())), platform, answer.report().system()));
  }

  private NodeAnswer answer(Facts facts, Optional<Capabilities> known) {
    Optional<DrbdDevice> device = Optional.empty();
    DrbdSurvey survey = DrbdSurvey.NONE;
    Optional<Finding> error = Optional.empty();
    try {
      device = drbd.device(facts);
      survey = drbd.survey(facts);
    } catch (UnreadableException e) {
      error = Optional.of(parseError(facts, e));
    }
    Optional<PacemakerView> view = Optional.empty();
    PacemakerService service = PacemakerService.UNKNOWN;
    try {
      view = view(facts);
      service = service(facts, view);
    } catch (UnreadableException e) {
      error = Optional.of(parseError(facts, e));
    }
    return new NodeAnswer(
        new NodeReport(
            facts.node(),
            true,
            false,
            error,
            service,
            device,
            links.isEmpty() ? List.of() : LinkStatus.of(facts),
            DataDiskQuery.parse(facts.of(dataDisk).output(), facts.of(NodeLock.HELD).yes()),
            GuardStatusQuery.parse(facts.of(GuardStatusQuery.PROBE).output()),
            RecordStatusQuery.parse(facts),
            HealthStatusQuery.parse(
                facts.node(),
                facts.of(HealthStatusQuery.STATUS).output(),
                facts.of(HealthStatusQuery.UNIT).output()),
            survey,
            view.filter(own -> own.dc().isPresent()).stream()
                .flatMap(PacemakerView::primitives)
                .filter(resource -> resource.nodes().contains(facts.node()))
                .toList(),
            view.map(PacemakerView::text),
            known.flatMap(Capabilities::system).or(() -> system(facts)),
            SoftwareQuery.parse(facts.of(SoftwareQuery.PROBE).output()),
            VersionRecord.of(facts)),
        view,
        configured(facts).address(view.map(PacemakerView::service).orElse(Service.OURS).address()),
        drbd.generations(facts),
        drbd.disconnectedAt(facts),
        drbd.unfenced(facts),
        facts.of(NodeLock.HELD).yes(),
        known
            .map(Capabilities::platform)
            .or(() -> platform(facts))
            .or(() -> platformByOutputFormat(facts)),
        WitnessVoteQuery.hasVote(facts),
        BackupStatusQuery.rawOutput(facts),
        AlertStatusQuery.rawOutput(facts));
  }

  private static Optional<OsRelease> system(Facts facts) {
    return Optional.of(facts).filter(Detection::isAnswered).map(Detection::os);
  }

  private static Optional<PlatformName> platform(Facts facts) {
    return Detection.isAnswered(facts)
        ? Detection.platform(facts).map(Platform::name)
        : Optional.empty();
  }

  /// Ignores a configuration that cannot be parsed, because the status does not depend on it here.
  private static ConfiguredResources configured(Facts facts) {
    try {
      return ConfiguredResources.parse(facts.of(ConfiguredResources.PROBE).output());
    } catch (UnreadableException e) {
      return ConfiguredResources.NONE;
    }
  }

  private static Finding parseError(Facts facts, UnreadableException unreadable) {
    return Finding.of(
        Finding.Kind.UNREADABLE, "cluster.unreadable-on", facts.node(), unreadable.what());
  }

  private Optional<PacemakerView> view(Facts facts) throws UnreadableException {
    if (facts.of(XML).status() == NO_SUCH_PROGRAM) {
      return Optional.empty();
    }
    Optional<PacemakerView> view = supportsXml(facts.of(XML)) ? fromXml(facts) : fromText(facts);
    if (view.isEmpty()) {
      return view;
    }
    String constraintsXml = facts.of(CONSTRAINTS).output();
    PacemakerView served = view.get().servedBy(foreign(view.get(), facts, constraintsXml));
    Constraints constraints = Constraints.parse(constraintsXml, served.service().drbdClone());
    return Optional.of(served.with(constraints.leftBehind(), constraints.fence()));
  }

  private Optional<Service> foreign(PacemakerView view, Facts facts, String constraints)
      throws UnreadableException {
    var all = new ResourceTree(view.resources());
    if (all.isOurs()) {
      return Optional.empty();
    }
    ResourceDependencies dependencies = ResourceDependencies.parse(constraints);
    return Optional.of(new ServiceFinder(all, configured(facts), dependencies, address).service());
  }

  /// Whether `crm_mon` printed XML, which Pacemaker 1.0 cannot. The output is tested because the
  /// version is not conclusive: builds of 2.0 differ.
  private static boolean supportsXml(Facts.Answer answer) {
    return answer.output().isBlank()
        ? answer.yes()
        : answer.output().stripLeading().startsWith("<");
  }

  private static Optional<PacemakerView> fromXml(Facts facts) throws UnreadableException {
    String text = facts.of(TEXT).output().replaceFirst("\\s*" + CrmMonText.END + "\\s*$", "\n");
    return CrmMonParser.parse(facts.node(), facts.of(XML).output(), TextAttributes.without(text));
  }

  private static Optional<PacemakerView> fromText(Facts facts) throws UnreadableException {
    return CrmMonText.parse(
            facts.node(),
            facts.of(TEXT).output(),
            ConfiguredResources.parse(facts.of(ConfiguredResources.PROBE).output()))
        .map(view -> view.inMaintenance(IS_ON.matcher(facts.text(MAINTENANCE)).find()));
  }

  /// Infers the platform of an unknown distribution from the output format of its `crm_mon`.
  private static Optional<PlatformName> platformByOutputFormat(Facts facts) {
    if (facts.of(XML).status() == NO_SUCH_PROGRAM) {
      return Optional.empty();
    }
    return Optional.of(
        supportsXml(facts.of(XML)) ? PlatformName.DEBIAN_COROSYNC : PlatformName.EL6_HEARTBEAT);
  }

  private static PacemakerService service(Facts facts, Optional<PacemakerView> view) {
    if (view.isPresent()) {
      return PacemakerService.RUNNING;
    }
    return facts.of(XML).status() == NO_SUCH_PROGRAM
        ? PacemakerService.NOT_INSTALLED
        : PacemakerService.NOT_RUNNING;
  }
}
