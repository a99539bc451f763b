package futago.stage.drbd;

import futago.command.Action;
import futago.command.FileMode;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.WriteFile;
import futago.engine.Step;
import futago.engine.Target;
import futago.platform.DiskProgram;
import futago.platform.DrbdHandlers;
import futago.platform.DrbdTools;
import futago.platform.ResourceNames;
import futago.platform.program.VersionRecord;
import futago.spec.DiskSpec;
import futago.spec.NodeSpec;
import futago.stage.CommonProbes;
import futago.stage.Inspections;
import futago.stage.LargeDisk;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The DRBD stage, from the backing disk to the mounted file system. {@link Replication} brings up
/// the resource and synchronizes the nodes.
public final class DrbdSteps {
  private final PlanInput input;
  private final String resource;
  private final String device;
  private final String mount;
  private final Probe state;

  public DrbdSteps(PlanInput input) {
    this.input = input;
    this.resource = input.spec().drbd().resource();
    this.device = input.spec().drbd().device();
    this.mount = input.spec().drbd().mount();
    this.state = Replication.state(input);
  }

  public List<Step> inOrder() {
    var replication = new Replication(input);
    var rollback = new RollbackSteps(input);
    var tunnel = new TunnelSteps(input);
    return StepBuilder.inOrder(
        new BackingDisk(input).step(),
        handlers(),
        rollback.program(),
        rollback.service(),
        GlobalCommonConf.disableUsageCount(input),
        GlobalCommonConf.replicateDuringResync(input),
        tunnel.program(),
        tunnel.keys(),
        tunnel.service(),
        tunnel.check(),
        ResourceFile.key(input),
        ResourceFile.step(input),
        replication.start(),
        adjust(),
        tunnel.disable(),
        replication.initialSync(),
        primary(),
        fileSystem(),
        mountPoint(),
        mounted(),
        new Reconnection(input).step(),
        new StorageSteps(input).step(),
        DiskIdentity.step(input));
  }

  /// Installs the wrappers that DRBD calls, ahead of its stock fence-peer handlers, when it loses
  /// the peer. With a witness, the fence-peer handler comes with the record instead.
  private StepBuilder handlers() {
    return StepBuilder.of("drbd.handlers")
        .plannedIf(!input.platform().drbdScripts().isEmpty())
        .runs(node ->
            input.platform().drbdScripts().stream()
                .filter(file ->
                    input.spec().witness().isEmpty() || !file.equals(DrbdTools.FUTAGO_FENCE_PEER))
                .map(file -> handlerFile(file, node))
                .toList());
  }

  private Action handlerFile(String file, NodeSpec node) {
    return file.equals(DrbdTools.NODE_NAME_FILE)
        ? WriteFile.text(file, node.name() + "\n")
        : WriteFile.text(file, VersionRecord.stamped(file, script(file))).with(FileMode.EXECUTABLE);
  }

  private String script(String file) {
    return new DrbdHandlers(input.spec(), input.platform().drbd()).text(file);
  }

  /// Applies a changed resource file to a running DRBD, without stopping the database.
  private StepBuilder adjust() {
    // Fails if `drbdadm adjust` would change something.
    Probe isAsDescribed =
        Probe.yesOrNo(
            "drbd-adjusted",
            """
            [ -e /proc/drbd ] || exit 0
            drbdadm cstate %1$s >/dev/null; case $? in 0) ;; [1-9] | [1-9][0-9]) exit 0 ;; *) exit 2 ;; esac
            change=$(drbdadm --dry-run adjust %1$s)
            case $?:$change in 0:) ;; 0:*drbd* | [1-9]:* | [1-9][0-9]:*) exit 1 ;; *) exit 2 ;; esac
            """
                .formatted(Shell.quote(resource)));
    // Pacemaker or futago-rollback might be attaching or detaching the disk at the same moment.
    Run adjust =
        Run.script(
                """
                drbdadm adjust %1$s && exit 0
                sleep 15
                (%2$s) || drbdadm adjust %1$s
                """
                    .formatted(Shell.quote(resource), isAsDescribed.script()))
            .within(Duration.ofMinutes(10))
            .withBrief(Message.of("stage.brief.adjust"), "drbdadm adjust " + resource);
    return StepBuilder.of("drbd.adjust")
        .probing(isAsDescribed)
        .doneWhen(context -> context.yes(isAsDescribed))
        .orMissing("stage.missing.not-adjusted", resource)
        // A new host has no data that Pacemaker could promote.
        .runs(input.replacesNode() ? List.of(adjust) : List.of(adjust, fencePeerIfDisconnected()));
  }

  /// Runs the fence-peer handler if the primary is writing without its peer. DRBD calls the handler
  /// only when the connection drops. If that happened before a handler was configured, the peer is
  /// already stale and Pacemaker must not promote it. Pacemaker might have taken the resource down
  /// meanwhile, for which drbdadm exits with 10.
  ///
  /// Exit statuses 3 to 7 describe the peer's state (drbd.conf(5), `fence-peer`). Any other status
  /// is accepted if the nodes have reconnected in the meantime, as after an address change.
  public OnlyIf fencePeerIfDisconnected() {
    return new OnlyIf(
        Message.of("stage.condition.writes-alone"),
        Run.script(
            """
            role=$(drbdadm role "$1") && state=$(drbdadm cstate "$1")
            case $? in 0) ;; 10) exit 1 ;; *) exit 2 ;; esac
            case $role in Primary*) ;; *) exit 1 ;; esac
            case $state in WFConnection* | Connecting* | StandAlone*) ;; *) exit 1 ;; esac
            seen=$(cibadmin --query -o resources 2>&1)
            case $?:$seen in 0:*"id=\\"$2\\""*) ;; 0:* | *'not connected'* | *'connection failed'*) exit 1 ;; *) exit 2 ;; esac
            """,
            resource,
            ResourceNames.DRBD_CLONE),
        List.of(
            Run.script(
                "drbdadm fence-peer \"$1\"; case $? in [3-7]) ;; *) ! drbdadm cstate \"$1\""
                    + " | grep -Eq '^(WFConnection|Connecting|StandAlone)' ;; esac",
                resource)));
  }

  /// Promotes ACT, because only a primary's device is writable. ACT is already primary after the
  /// initial sync, unless it has rebooted since.
  private StepBuilder primary() {
    return StepBuilder.of("drbd.primary")
        .on(Target.ACT)
        .probing(state, CommonProbes.resources())
        .doneWhen(context -> context.managed() || context.text(state).contains("ro:Primary/"))
        .orMissing("stage.missing.not-primary")
        .runs(Run.asRoot("drbdadm", "primary", resource));
  }

  /// Creates the file system on the replicated device (slide "ファイルシステムの作成とマウント"). A file system
  /// from an earlier run is kept.
  private StepBuilder fileSystem() {
    return StepBuilder.of("drbd.file-system")
        .on(Target.ACT)
        .probing(node -> List.of(fileSystemType(node), CommonProbes.resources()))
        .doneWhen(context ->
            context.managed() || context.text(fileSystemType(context.node())).equals("ext4"))
        .missingIf(
            context -> context.text(fileSystemType(context.node())).equals("none"),
            "stage.missing.file-system",
            device)
        .rule(context ->
            context.refusedUnlessConfirmed(
                device,
                "stage.conflict.file-system",
                device,
                context.text(fileSystemType(context.node()))))
        .cleansUpWith(_ -> List.of(input.platform().disks().wipe(device)))
        .runs(makeFileSystem().within(Duration.ofMinutes(30)));
  }

  private Run makeFileSystem() {
    if (!input.platform().name().hasCorosync()) {
      return BlankDeviceGuard.guard(device, "mkfs.ext4", device);
    }
    if (LargeDisk.of(input).isEmpty()) {
      // Two disks can hold different bytes after a discard, and an image would lose its space.
      return BlankDeviceGuard.guard(device, "mkfs.ext4", "-E", "nodiscard", device);
    }
    String size = LargeDisk.FIRST_GIB + "G";
    String script = CommonProbes.shell("first-file-system", Map.of());
    return BlankDeviceGuard.guard(device, "sh", "-c", script, "futago", device, size)
        .withBrief(
            Message.of("stage.brief.first-file-system", device, LargeDisk.FIRST_GIB),
            "mkfs.ext4 %s %s".formatted(device, size));
  }

  /// Detects the file system on the backing disk, because the DRBD device cannot be read on a
  /// secondary. Internal metadata is at the end of the disk, so the file system starts at offset 0,
  /// and only the beginning is inspected. The page cache is dropped first, because it does not see
  /// DRBD's writes.
  private Probe fileSystemType(NodeSpec node) {
    // An image can only be inspected as a disk once it is attached to its loop device.
    String behind =
        input.spec().diskOf(node) instanceof DiskSpec.Image
            ? input.platform().disks().backingFile(DiskSpec.LOOP)
            : "echo itself";
    return Probe.text(
        "file-system",
        "[A-Za-z0-9_-]+",
        DiskProgram.locate(input.spec().diskOf(node).backing())
            + CommonProbes.shell(
                "file-system", Map.of("disk", DiskProgram.LOCATED, "behind", behind)));
  }

  /// Creates the mount point on both nodes, because the standby needs it after a switchover.
  private StepBuilder mountPoint() {
    String quoted = Shell.quote(mount);
    Probe isThere =
        Probe.yesOrNo(
            "mount-point",
            "(?s).*",
            "",
            "[ -d %1$s ] || exit 1\n%2$s && exit 0\n%3$s"
                .formatted(
                    quoted, CommonProbes.isMounted(quoted), CommonProbes.contentsOf(quoted)));
    return StepBuilder.of("drbd.mount-point")
        .probing(isThere)
        .missingIf(context -> !context.yes(isThere), "stage.missing.mount-point", mount)
        .doneWhen(context -> context.text(isThere).isEmpty())
        .rule(context ->
            context.refusedUnlessConfirmed(
                mount,
                "stage.conflict.mount-point",
                mount,
                context.text(isThere).replace('\n', ' ')))
        .cleansUpWith(_ -> List.of(CommonProbes.moveAside(mount)))
        .runs(Run.asRoot("mkdir", "-p", mount));
  }

  /// Mounts the file system on ACT manually. Pacemaker takes this over in the Pacemaker stage.
  private StepBuilder mounted() {
    Probe isMounted =
        Probe.yesOrNo("mounted", "grep -q '^%s %s ' /proc/mounts".formatted(device, mount));
    return StepBuilder.of("drbd.mount")
        .shows(Inspections.fileSystems(input))
        .on(Target.ACT)
        .probing(isMounted, CommonProbes.resources())
        .doneWhen(context -> context.managed() || context.yes(isMounted))
        .orMissing("stage.missing.mount", mount)
        .runs(Run.asRoot("mount", "-t", "ext4", device, mount));
  }
}
