package futago.operation.build;

import futago.cluster.health.VersionNotice;
import futago.cluster.model.Finding;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.Shell;
import futago.command.UnansweredProbeException;
import futago.operation.NodeSurvey;
import futago.operation.PlanningException;
import futago.platform.Detection;
import futago.platform.DrbdSeries;
import futago.platform.DrbdTools;
import futago.platform.OsRelease;
import futago.platform.Platform;
import futago.platform.SystemAutomation;
import futago.platform.program.AlertProgram;
import futago.platform.program.RecordProgram;
import futago.platform.program.VersionRecord;
import futago.remote.ProbeRunner;
import futago.remote.RemoteException;
import futago.remote.RemoteException.Kind;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.stage.AppliedSpec;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.FenceDevice;
import futago.stage.HostFacts;
import futago.stage.NodePaths;
import futago.stage.Witness;
import futago.stage.alert.Exporters;
import futago.stage.backup.BackupProbes;
import futago.stage.backup.RehearsalMark;
import futago.stage.drbd.DiskContents;
import futago.stage.postgresql.Access;
import futago.text.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The initial read-only inspection of both nodes, from which a plan is built. It finds their
/// platform, the node that has the data, and whether a database exists.
///
/// @param spec the desired configuration
/// @param facts the probe results by node name
/// @param hasNewDisks whether the cluster is stopped and neither data disk belongs to it
public record HostSurvey(ClusterSpec spec, Map<String, Facts> facts, boolean hasNewDisks) {
  private static final Probe FENCED =
      Probe.yesOrNo(
          "fenced",
          """
          for file in %1$s; do [ -e "$file" ] || exit 1; done
          grep -q 'stonith-enabled="true"' %1$s
          """
              .formatted(NodePaths.ANY_RESOURCES));

  private static final Probe WITNESSED =
      Probe.yesOrNo(
          "witnessed",
          """
          [ -e /etc/corosync/corosync.conf ] || exit 1
          grep -q '^ *device {' /etc/corosync/corosync.conf
          """);

  private static final Probe ENROLLED =
      Probe.yesOrNo("record-enrolled", "[ -d " + RecordProgram.KEY_DIRECTORY + " ]");

  /// Prints the version of the loaded DRBD module, or else of the module that the kernel would
  /// load. There might be none yet.
  private static final Probe DRBD =
      Probe.yesOrNo(
          "drbd-module",
          "(?s)(version: )?[0-9].*",
          "",
          "if [ -e /proc/drbd ]; then cat /proc/drbd; else modinfo -F version drbd; fi");

  /// Detects automation that could disrupt a cluster: unattended upgrades, and tools that rewrite
  /// host names or addresses. Ubuntu and Debian's cloud images have these by default.
  private static final Probe AUTOMATION =
      Probe.yesOrNo(
          "busy",
          """
          for file in /etc/needrestart/needrestart.conf /etc/apt/apt.conf.d/50unattended-upgrades \\
            /etc/cloud/cloud.cfg /run/systemd/network/*.network /etc/systemd/network/*.network \\
            /etc/NetworkManager/NetworkManager.conf
          do
            [ ! -e "$file" ] || exit 0
          done
          exit 1
          """);

  private static final Probe ROOT = CommonProbes.isRoot();

  public HostSurvey {
    facts = Map.copyOf(facts);
  }

  /// Creates a survey that has not inspected the data disks.
  public HostSurvey(ClusterSpec spec, Map<String, Facts> facts) {
    this(spec, facts, false);
  }

  /// Thrown if a cluster cannot be built on the hosts.
  public static final class UnsupportedHostException extends PlanningException {
    private static final long serialVersionUID = 1L;

    UnsupportedHostException(Message what) {
      this(Kind.UNSUPPORTED_HOST, what);
    }

    UnsupportedHostException(Kind kind, Message what) {
      super(kind, List.of(what));
    }

    /// Returns a message with what was found on which node, and what is required.
    public Message userMessage() {
      return problems().getFirst();
    }
  }

  /// Probes both nodes, with one round trip each.
  ///
  /// @param connections the connections by node name
  /// @throws RemoteException if a node cannot be probed
  /// @throws UnsupportedHostException if a node gives no valid answer
  public static HostSurvey take(ClusterSpec spec, Map<String, RemoteNode> connections)
      throws RemoteException, InterruptedException, UnsupportedHostException {
    Map<NodeSpec, Facts> probed =
        NodeSurvey.inParallel(
            spec.nodes(),
            node -> ProbeRunner.runOrFail(probes(spec, node), connections.get(node.name())));
    var facts = new HashMap<String, Facts>();
    for (NodeSpec node : spec.nodes()) {
      List<Probe> probes = probes(spec, node);
      Facts answers = probed.get(node);
      try {
        // Skip the database probe, because an unresponsive database must not prevent an uninstall.
        probes.stream().filter(probe -> !probe.equals(Access.probe(spec))).forEach(answers::text);
      } catch (UnansweredProbeException e) {
        throw new UnsupportedHostException(PlanningException.Kind.UNANSWERED, e.userMessage());
      }
      facts.put(node.name(), answers);
    }
    return new HostSurvey(spec, facts);
  }

  /// Inspects the data disks of a stopped cluster, because the record of its build is on the system
  /// disks and outlives the data. This takes a second round trip, because it needs the platform.
  HostSurvey withDisks(Platform platform, Map<String, RemoteNode> connections)
      throws RemoteException, InterruptedException {
    if (!isBuiltButStopped()) {
      return this;
    }
    Map<NodeSpec, Boolean> isNew =
        NodeSurvey.inParallel(
            spec.nodes(),
            node -> {
              Probe disk = DiskContents.probe(spec, platform.disks(), node);
              Facts found = ProbeRunner.runOrFail(List.of(disk), connections.get(node.name()));
              return found.isAnswered(disk) && !DiskContents.isOurs(found.text(disk));
            });
    return new HostSurvey(spec, facts, !isNew.containsValue(false));
  }

  private static List<Probe> probes(ClusterSpec spec, NodeSpec node) {
    return Stream.of(
            Stream.of(ROOT, FENCED, WITNESSED, ENROLLED, DRBD, AUTOMATION, BackupProbes.SET_UP),
            Stream.of(Witness.isFirstOnTrial(spec)),
            Stream.of(AlertProgram.SET_UP, Exporters.SET_UP, VersionRecord.PROBE),
            Stream.of(BackupProbes.readOnly(spec), RehearsalMark.PROBE, Container.PROBE),
            Stream.of(mounted(spec), CommonProbes.resources(), database(spec)),
            secrets(spec, node),
            HostFacts.PROBES.stream(),
            Stream.of(HostFacts.diskSize(spec.diskOf(node))),
            spec.postgresql().access().owner().map(_ -> Access.probe(spec)).stream(),
            Detection.probes().stream())
        .flatMap(each -> each)
        .toList();
  }

  /// Returns the active node (ACT): the one that has the replicated file system mounted, or else
  /// the one that the spec designates.
  public NodeSpec act() {
    return spec.nodes().stream()
        .filter(node -> facts.get(node.name()).yes(mounted(spec)))
        .findFirst()
        .orElseGet(spec::firstNode);
  }

  /// Whether the database already exists, including its owner role if the spec has one. The user
  /// then need not choose a password.
  public boolean hasDatabase() {
    if (spec.postgresql().access().owner().isPresent()) {
      Facts ofAct = facts.get(act().name());
      return ofAct.isAnswered(Access.probe(spec))
          && Access.has("owner", spec, new CheckContext(act(), ofAct, facts));
    }
    return hasDataDirectory();
  }

  /// Whether a stopped cluster still has its database, which cannot be inspected.
  boolean hasStoppedDatabase() {
    return isBuiltButStopped() && !hasNewDisks;
  }

  /// Whether a cluster with this owner role has been built, and Pacemaker runs on neither node.
  private boolean isBuiltButStopped() {
    AppliedSpec applied = hostFacts().applied();
    return applied.complete()
        && applied.value("postgresql.owner").equals(spec.postgresql().access().owner())
        && !CommonProbes.isManaged(facts);
  }

  /// Whether PostgreSQL has been initialized, running or not.
  boolean hasDataDirectory() {
    return CommonProbes.isManaged(facts) || CommonProbes.anyYes(facts, database(spec));
  }

  public HostFacts hostFacts() {
    return HostFacts.of(spec, facts, act().name(), hasDataDirectory());
  }

  /// Whether the existing cluster has fence devices that Futago configured.
  public boolean fenced() {
    return CommonProbes.anyYes(facts, FENCED);
  }

  /// Whether the existing cluster uses a witness. One that is only partly set up, or partly
  /// removed, counts only if the spec no longer has it, because it must then be removed.
  public boolean witnessed() {
    boolean isConfigured = CommonProbes.anyYes(facts, WITNESSED);
    return spec.witness().isPresent()
        ? isConfigured && !CommonProbes.anyYes(facts, Witness.isFirstOnTrial(spec))
        : isConfigured || CommonProbes.anyYes(facts, ENROLLED);
  }

  /// Whether the existing cluster has backups configured.
  public boolean backedUp() {
    return CommonProbes.anyYes(facts, BackupProbes.SET_UP);
  }

  /// Whether the existing cluster has alerts configured.
  public boolean alerting() {
    return CommonProbes.anyYes(facts, AlertProgram.SET_UP);
  }

  /// Whether the existing cluster has Prometheus exporters that Futago configured.
  public boolean exporting() {
    return CommonProbes.anyYes(facts, Exporters.SET_UP);
  }

  /// Returns the nodes whose fence device needs a password that the peer does not have yet.
  public List<NodeSpec> fenceDevicesWithoutSecret() {
    return spec.nodes().stream()
        .filter(node -> node.fencing().isPresent())
        .filter(node ->
            !secrets(spec, spec.peerOf(node)).allMatch(facts.get(spec.peerOf(node).name())::yes))
        .toList();
  }

  /// Returns the probe for whether a node has the password of its peer's fence device, if that
  /// device needs one.
  private static Stream<Probe> secrets(ClusterSpec spec, NodeSpec node) {
    return spec.peerOf(node).fencing().stream()
        .flatMap(_ -> FenceDevice.of(spec.peerOf(node)).secretFile().stream())
        .map(file -> Probe.yesOrNo("switch-secret", "[ -s " + Shell.quote(file) + " ]"));
  }

  /// Requires that no later Futago has configured a node, because a plan would downgrade it.
  void requireNoDowngrade() throws UnsupportedHostException {
    Optional<Finding> newer =
        VersionNotice.ofNewerCluster(
            facts.values().stream().flatMap(answers -> VersionRecord.of(answers).stream()));
    if (newer.isPresent()) {
      throw new UnsupportedHostException(
          PlanningException.Kind.NEWER_CLUSTER,
          Message.of("change.sentences", newer.get().what(), newer.get().remedy()));
    }
  }

  /// Whether the cluster was restored from the backups of another one, and has not replaced it.
  boolean isRestoredCopy() {
    return CommonProbes.anyYes(facts, BackupProbes.readOnly(spec))
        || facts.values().stream().allMatch(answers -> answers.yes(RehearsalMark.PROBE));
  }

  /// Returns the platform of both hosts.
  ///
  /// @throws UnsupportedHostException if a host is unsupported, the hosts differ, or they do not
  ///   match the spec
  public Platform platform() throws UnsupportedHostException {
    Platform act = platformOf(spec.firstNode());
    Platform sby = platformOf(spec.secondNode());
    if (!act.title().equals(sby.title())) {
      throw differ("stage.survey.different", act.title(), sby.title());
    }
    requireVariant(act);
    boolean hasAutomation =
        act.packages().program().equals("apt-get") && CommonProbes.anyYes(facts, AUTOMATION);
    return withDrbdOf(hasAutomation ? act.with(SystemAutomation.BUSY) : act);
  }

  private UnsupportedHostException differ(String key, String act, String sby) {
    return new UnsupportedHostException(
        Message.of(key, spec.firstNode().name(), act, spec.secondNode().name(), sby));
  }

  /// Adjusts the platform to the DRBD version on the hosts. If the kernel ships DRBD 8.4 with
  /// drbd-utils 9, an administrator might have installed the DRBD 9 module.
  private Platform withDrbdOf(Platform platform) throws UnsupportedHostException {
    DrbdTools drbd = platform.drbd();
    if (drbd.series() == DrbdSeries.NINE || !drbd.callsUnfence()) {
      return platform;
    }
    DrbdSeries act = series(spec.firstNode());
    DrbdSeries sby = series(spec.secondNode());
    if (act != sby) {
      throw differ("stage.survey.different-drbd", act.title(), sby.title());
    }
    return act == DrbdSeries.NINE ? platform.with(drbd.withModuleNine()) : platform;
  }

  private DrbdSeries series(NodeSpec node) {
    return DrbdSeries.of(facts.get(node.name()).text(DRBD)).orElse(DrbdSeries.EIGHT);
  }

  /// Requires the spec to name the hosts' EL6 variant, because the spec determines what is
  /// downloaded for them.
  private void requireVariant(Platform platform) throws UnsupportedHostException {
    if (platform.name() == PlatformName.EL6_HEARTBEAT
        && !platform.codename().equals(spec.el6().variant().id())) {
      throw new UnsupportedHostException(
          Message.of(
              "stage.survey.other-variant",
              spec.firstNode().name(),
              platform.title(),
              spec.el6().variant().id(),
              platform.codename()));
    }
  }

  private Platform platformOf(NodeSpec node) throws UnsupportedHostException {
    if (!facts.get(node.name()).yes(ROOT)) {
      throw new UnsupportedHostException(Message.of("stage.survey.not-root", node.name()));
    }
    Facts answers = facts.get(node.name());
    Optional<String> container = Container.kind(answers);
    // A cluster that runs nevertheless must remain manageable.
    if (container.isPresent() && !CommonProbes.isManaged(Map.of(node.name(), answers))) {
      throw new UnsupportedHostException(
          Message.of("host.container", node.name(), container.get()));
    }
    OsRelease os = Detection.os(answers);
    Platform platform =
        Detection.platform(answers)
            .orElseThrow(() ->
                new UnsupportedHostException(Detection.unsupportedReason(node.name(), answers)));
    if (spec.platform().filter(wanted -> wanted != platform.name()).isPresent()) {
      throw new UnsupportedHostException(
          Message.of(
              "stage.survey.not-as-said",
              node.name(),
              os.prettyName(),
              spec.platform().map(PlatformName::id).orElseThrow()));
    }
    return platform;
  }

  private static Probe mounted(ClusterSpec spec) {
    return Probe.yesOrNo(
        "data-mounted",
        "grep -q '^%s %s ' /proc/mounts".formatted(spec.drbd().device(), spec.drbd().mount()));
  }

  private static Probe database(ClusterSpec spec) {
    return Probe.yesOrNo(
        "database-there", "[ -s " + Shell.quote(spec.drbd().mount() + "/data/PG_VERSION") + " ]");
  }
}
