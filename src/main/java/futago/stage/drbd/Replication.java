package futago.stage.drbd;

import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.WaitFor;
import futago.engine.StepState;
import futago.engine.Target;
import futago.platform.DiskProgram;
import futago.platform.DrbdSeries;
import futago.spec.NodeSpec;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.Inspections;
import futago.stage.LargeDisk;
import futago.stage.NodePaths;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.stage.Waits;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Brings up the DRBD resource on both nodes and runs the initial sync.
final class Replication {
  /// The slides' rate for the initial sync, which nearly saturates a gigabit link.
  private static final long INITIAL_MIB_PER_SECOND = 110;

  /// Only a new cluster's data may be declared UpToDate. This node must have fresh metadata, and
  /// the peer must have no valid data either, or DRBD would already be syncing from it.
  private static final String IS_NEW_PAIR =
      """
      link=$(drbdadm cstate "$1") && disks=$(drbdadm dstate "$1") && data=$(drbdadm get-gi "$1") || exit 2
      case "$link $disks $data" in 'Connected Inconsistent/Inconsistent 0000000000000004:'*) ;; *) exit 1 ;; esac
      """;

  private final PlanInput input;
  private final String resource;
  private final Probe state;
  private final SplitBrainCheck splitBrainCheck;

  Replication(PlanInput input) {
    this.input = input;
    this.resource = input.spec().drbd().resource();
    this.state = state(input);
    this.splitBrainCheck = new SplitBrainCheck(input);
  }

  /// Prints the device's line from `/proc/drbd`, such as ` 0: cs:Connected ro:Primary/Secondary
  /// ds:UpToDate/UpToDate C r-----`, and fails if DRBD is not up. DRBD 9 has no such line, so it is
  /// built from the `drbdsetup` output for the first peer, without the peer's role.
  static Probe state(PlanInput input) {
    return Probe.yesOrNo(
        "drbd-state",
        "(\\d+: )?cs:.*",
        "",
        CommonProbes.shell(
                "drbd-state",
                Map.of(
                    "minor", input.spec().drbd().minor(),
                    "resource", Shell.quote(input.spec().drbd().resource())))
            .stripTrailing());
  }

  private List<Probe> probes(NodeSpec node) {
    return Stream.concat(
            Stream.of(state, CommonProbes.resources()), splitBrainCheck.probes(node).stream())
        .toList();
  }

  /// Writes DRBD's metadata to the end of the disk and brings the resource up on both nodes (slide
  /// "メタデータを作成し、DRBDリソースを起動"). Existing metadata is kept, because DRBD needs it to determine the
  /// resync direction.
  StepBuilder start() {
    return StepBuilder.of("drbd.start")
        .shows(Inspections.replication(input))
        .probing(this::probes)
        .rule(this::isStarted)
        // On the discarded side, fresh metadata triggers a full sync from the peer.
        .cleansUpWith(_ -> List.of(down(resource), Run.asRoot(createMetadata(List.of("--force")))))
        .runs(this::startActions)
        .waitsFor(node -> List.of(connected(node)));
  }

  private List<Action> startActions(NodeSpec node) {
    String device = input.spec().diskOf(node).backing();
    Run loadModule = Run.asRoot("modprobe", "drbd");
    // Write the marker file before the metadata, so that Disk never takes the metadata for foreign
    // data. The sync is needed because metadata writes bypass all caches: after a power loss, the
    // node could have metadata but an empty marker file.
    Run writeMarker =
        Run.script(
            DiskProgram.locate(device)
                + "mkdir -p -m 0700 %1$s; readlink -f \"$disk\" > %1$s/disk && sync"
                    .formatted(NodePaths.STATE));
    boolean isBuilt = !input.hosts().applied().fields().isEmpty();
    if (isBuilt && !input.replacesNode()) {
      // A diskless node must stay connected, or its peer suspends writes until it has fenced it.
      return List.of(
          loadModule, writeMarker, metadata(device), Run.asRoot("drbdadm", "adjust", resource));
    }
    return List.of(
        loadModule,
        writeMarker,
        // The resource might be up without its disk or its peer.
        down(resource),
        metadata(device),
        Run.asRoot("drbdadm", "up", resource));
  }

  private Optional<StepState> isStarted(CheckContext context) {
    boolean managed = context.managed();
    // Old metadata on a new host is erased with its disk, and says nothing about this cluster.
    if (!input.replacesNode() && splitBrainCheck.isSplitBrain(context)) {
      return Optional.of(splitBrainCheck.choice(context));
    }
    boolean isDiskless = context.text(state).contains("ds:Diskless/");
    if (isDiskless && !input.replacesNode() && changesConnection()) {
      return context.refused("change.conflict.diskless");
    }
    boolean isUp = context.yes(state) && !isDiskless;
    // Pacemaker starts DRBD, and stops it on a node in standby mode, but it never creates metadata.
    return Optional.of(
        isUp || (managed && splitBrainCheck.hasMetadata(context))
            ? StepState.satisfied()
            : StepState.missing("stage.missing.drbd-down", resource));
  }

  /// Whether DRBD might have to reconnect, which cuts a diskless node off from the only copy.
  private boolean changesConnection() {
    String fields = "drbd\\.(port|tunnel)|nodes\\[\\d](\\.replication)?\\.address";
    return input.changes().all().stream().anyMatch(change -> change.field().matches(fields));
  }

  /// Creates the metadata if there is none. The disk was inspected in an earlier step, possibly
  /// minutes ago, and `--force` suppresses all prompts, so a different program checks it again.
  private OnlyIf metadata(String device) {
    Run create =
        BlankDeviceGuard.orOlderMetadata(
            device, createMetadata(input.platform().drbd().createOptions()));
    Run forgetOldDisk = Run.script(DiskProgram.callIfInstalled("forget-missing \"$1\""), device);
    return new OnlyIf(
        Message.of("stage.condition.no-metadata", device),
        // Only this message means that there is no metadata. dump-md also fails on valid metadata,
        // as after every crash, and overwriting it would lose track of which node has the latest
        // data.
        Run.script(
            """
            seen=$(drbdadm dump-md "$1" 2>&1)
            case $?:$seen in 12[67]:* | 1[3-9][0-9]:*) exit 2 ;; *'No valid meta data found'*) ;; *) exit 1 ;; esac
            """,
            resource),
        input.platform().name().hasCorosync() ? List.of(forgetOldDisk, create) : List.of(create));
  }

  private String[] createMetadata(List<String> options) {
    List<String> argv = new ArrayList<>(List.of("drbdadm", "create-md"));
    argv.addAll(options);
    argv.add(resource);
    return argv.toArray(String[]::new);
  }

  /// Takes the resource down if it is up.
  static OnlyIf down(String resource) {
    return new OnlyIf(
        Message.of("stage.condition.drbd-up", resource),
        // drbdadm has several messages and exit statuses for a resource that is not up.
        Run.script(
            "drbdadm cstate \"$1\" >/dev/null; case $? in 0) ;; [1-9] | [1-9][0-9]) exit 1 ;; *)"
                + " exit 2 ;; esac",
            resource),
        List.of(Run.asRoot("drbdadm", "down", resource)));
  }

  private WaitFor connected(NodeSpec node) {
    return WaitFor.until(
        Message.of("stage.wait.drbd-connected", input.spec().peerOf(node).name()),
        Run.script(
            "%s; drbdadm cstate %s | grep -Eqv 'WFConnection|Connecting|StandAlone|Unconnected|Timeout|Broken|NetworkFailure|WFReportParams|Disconnecting'"
                .formatted(input.platform().drbd().status(), resource)),
        Duration.ofMinutes(3));
  }

  /// Runs the initial sync from ACT to SBY at an increased rate (slide "データの初期同期を行う").
  StepBuilder initialSync() {
    // In DRBD 9, the resync rate is a per-peer option.
    boolean nine = input.platform().drbd().series() == DrbdSeries.NINE;
    Run raiseRate =
        Run.asRoot(
            "drbdadm",
            nine ? "peer-device-options" : "disk-options",
            "--resync-rate=" + initialRate(),
            resource);
    var actions = new ArrayList<Action>();
    LargeDisk.of(input).ifPresent(_ -> actions.add(skipSync()));
    actions.addAll(
        List.of(
            raiseRate,
            beginSync(),
            Waits.upToDateOnBoth(input),
            Run.asRoot("drbdadm", "adjust", resource)));
    return StepBuilder.of("drbd.initial-sync")
        .shows(Inspections.replication(input))
        .on(Target.ACT)
        .probing(this::probes)
        .rule(this::isSynchronous)
        .runs(actions);
  }

  /// Declares two new disks equal. That is true enough only while they hold no file system.
  private OnlyIf skipSync() {
    return new OnlyIf(
        Message.of("stage.condition.both-empty"),
        Run.script(
            IS_NEW_PAIR
                + """
                disk=$(drbdadm sh-ll-dev "$1") && blockdev --flushbufs "$disk" || exit 2
                seen=$(blkid -p -S 1048576 "$disk" 2>&1)
                case $?:$seen in 2:) ;; [08]:*) exit 1 ;; *) exit 2 ;; esac
                """,
            resource),
        List.of(Run.asRoot("drbdadm", "new-current-uuid", "--clear-bitmap", resource + "/0")));
  }

  private OnlyIf beginSync() {
    return new OnlyIf(
        Message.of("stage.condition.inconsistent"),
        Run.script(IS_NEW_PAIR, resource),
        List.of(forcePrimary()));
  }

  private String initialRate() {
    long configured = input.spec().drbd().resyncBytesPerSecond() >> 20;
    return Math.max(INITIAL_MIB_PER_SECOND, configured) + "M";
  }

  private Optional<StepState> isSynchronous(CheckContext context) {
    String now = context.text(state);
    if (context.managed() || now.contains("ds:UpToDate/UpToDate")) {
      return Optional.of(StepState.satisfied());
    }
    return Optional.of(
        now.contains("ds:Inconsistent/Inconsistent") && splitBrainCheck.anyData(context)
            ? new StepState.Conflict(Message.of("stage.conflict.no-whole-copy"), "")
            : StepState.missing("stage.missing.not-in-sync"));
  }

  /// Forces this node to primary. That overwrites the peer's disk, so the kernel's state is checked
  /// again first.
  private Run forcePrimary() {
    return Run.script(
            """
            seen=$(
            %s
            )
            case $seen in
              *cs:Connected*ds:Inconsistent/Inconsistent*) exec drbdadm primary --force "$1" ;;
              *) echo "a disk has data by now, or nobody can tell: $seen" >&2; exit 1 ;;
            esac
            """
                .formatted(state.script()),
            resource)
        .withBrief(Message.of("stage.brief.both-new"), "drbdadm primary --force " + resource);
  }
}
