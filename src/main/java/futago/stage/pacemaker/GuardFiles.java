package futago.stage.pacemaker;

import futago.command.Template;
import futago.command.WriteFile;
import futago.platform.program.NodeLibrary;
import futago.spec.BackupRepository;
import futago.spec.ClusterSpec;
import futago.spec.DiskSpec;
import futago.spec.WitnessSpec;
import futago.stage.NodeService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The files of `futago-guard`, the service that handles the faults that Pacemaker cannot see.
public record GuardFiles(ClusterSpec spec) {
  static final String SERVICE = "futago-guard";
  static final String DIRECTORY = "/usr/local/lib/" + SERVICE;
  static final String UNIT = "/etc/systemd/system/" + SERVICE + ".service";

  /// The drop-in directory, for the setting that restarts a crashed Corosync.
  static final String COROSYNC_SETTINGS = "/etc/systemd/system/corosync.service.d";

  private static final String COROSYNC_RESTART = COROSYNC_SETTINGS + "/futago.conf";

  /// The drop-in directory, for the setting that keeps Pacemaker running when a backend runs out of
  /// memory. Enabling the guard reloads systemd, which applies it to the running unit.
  static final String PACEMAKER_SETTINGS = "/etc/systemd/system/pacemaker.service.d";

  private static final String OOM_POLICY = PACEMAKER_SETTINGS + "/futago.conf";

  /// With less than two WAL segments available, PostgreSQL might crash or fail to start.
  static final int FULL_DISK_KIB = 32 * 1024;

  /// `NodeLibrary` explains the order. The settings come last, because the parts that are being
  /// replaced might still need earlier ones. Nothing starts the program before its launcher exists.
  private static final List<String> SCRIPTS =
      List.of(
          "cluster",
          "clock",
          "drbd",
          "quorum",
          SERVICE,
          "node",
          "pacemaker",
          "clients",
          "network",
          "storage",
          "freeze",
          "placement",
          "failures",
          "promotion",
          "transition",
          "settings");

  /// Returns the paths of all files on a node.
  static List<String> paths() {
    return Stream.concat(
            SCRIPTS.stream().map(GuardFiles::path),
            Stream.of(NodeService.launcherPath(SERVICE), UNIT, COROSYNC_RESTART, OOM_POLICY))
        .toList();
  }

  private static String path(String script) {
    return DIRECTORY + "/" + script + ".sh";
  }

  /// The scripts and the systemd settings.
  public List<WriteFile> files() {
    var files = new ArrayList<WriteFile>();
    SCRIPTS.forEach(script -> files.add(WriteFile.text(path(script), script(script))));
    files.add(NodeService.launcher(SERVICE, path(SERVICE)));
    files.add(WriteFile.text(UNIT, Template.render("guard/" + SERVICE + ".service", Map.of())));
    files.add(
        WriteFile.text(COROSYNC_RESTART, Template.render("guard/corosync-restart.conf", Map.of())));
    files.add(WriteFile.text(OOM_POLICY, Template.render("guard/pacemaker-oom.conf", Map.of())));
    return files;
  }

  /// The text of one of the scripts.
  String script(String name) {
    return NodeLibrary.render(
        "guard",
        name + ".sh",
        spec,
        Map.ofEntries(
            Map.entry(
                "image", spec.drbd().disk() instanceof DiskSpec.Image file ? file.image() : ""),
            Map.entry("fullDiskKiB", FULL_DISK_KIB),
            Map.entry("pause", spec.failover().timeouts().pauseSeconds()),
            Map.entry("virtualIp", spec.virtualIp().address()),
            Map.entry("prefix", spec.virtualIp().prefix()),
            Map.entry("port", spec.postgresql().port()),
            Map.entry("watchNetwork", spec.hasSeparateClientNetwork()),
            Map.entry("pingGateway", spec.failover().pingTargets().isEmpty()),
            Map.entry("pingTargets", String.join(" ", pingTargets()))));
  }

  /// Returns the targets that are known in advance; each node finds its own gateway. An S3 service
  /// is not a target, because it is outside the local network.
  private List<String> pingTargets() {
    if (!spec.failover().pingTargets().isEmpty()) {
      return spec.failover().pingTargets();
    }
    Stream<String> backupHost =
        spec.backup().flatMap(backup -> BackupRepository.parse(backup.to())).stream()
            .filter(place -> place.kind().usesSsh())
            .map(BackupRepository::host);
    return Stream.concat(spec.witness().map(WitnessSpec::address).stream(), backupHost)
        .distinct()
        .toList();
  }
}
