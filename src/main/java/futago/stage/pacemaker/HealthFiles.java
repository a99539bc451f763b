package futago.stage.pacemaker;

import futago.command.WriteFile;
import futago.platform.PostgresqlScripts;
import futago.platform.ResourceAgent;
import futago.platform.SuperuserGroup;
import futago.platform.program.HealthProgram;
import futago.platform.program.NodeLibrary;
import futago.platform.program.StorageProgram;
import futago.spec.ClusterSpec;
import futago.stage.NodeService;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The files of `futago-health`.
///
/// @param psql the path of `psql` on the nodes
public record HealthFiles(ClusterSpec spec, String psql) {
  private static final String HEADER =
      "# Written by Futago, the same on both nodes. To undo: futago remove.\n";

  /// The scripts that Futago 0.1.0 installed.
  static final List<String> OBSOLETE = List.of(path("configuration"), path("configuration-errors"));

  /// The order follows the same rules as in [GuardFiles].
  private static final List<String> SCRIPTS =
      List.of(
          "cluster",
          "clock",
          "uptime",
          "drbd",
          "superuser-logins",
          "keep-settings",
          "clock-steps",
          HealthProgram.SERVICE,
          "node",
          "superuser",
          "role",
          "session",
          "client",
          "peer",
          "warnings",
          "server",
          "readiness",
          "list-requirements",
          "unmet-requirements",
          "history",
          "causes",
          "events",
          "rollback",
          "status",
          "settings");

  static final String PROGRAM = path(HealthProgram.SERVICE);
  private static final WriteFile LAUNCHER = NodeService.launcher(HealthProgram.SERVICE, PROGRAM);

  static List<String> paths() {
    return Stream.concat(
            SCRIPTS.stream().map(HealthFiles::path), Stream.of(LAUNCHER.path(), HealthProgram.UNIT))
        .toList();
  }

  private static String path(String script) {
    return HealthProgram.DIRECTORY + "/" + script + ".sh";
  }

  /// The scripts and the systemd unit.
  public List<WriteFile> files() {
    Map<String, Object> values =
        Map.ofEntries(
            Map.entry("virtualIp", spec.virtualIp().address()),
            Map.entry("port", spec.postgresql().port()),
            Map.entry("psql", psql),
            Map.entry("version", spec.postgresql().version()),
            Map.entry("role", HealthProgram.ROLE),
            Map.entry("database", spec.postgresql().access().database().orElse("")),
            Map.entry("owner", spec.postgresql().access().owner().orElse("")),
            Map.entry(
                "superuserGroup",
                spec.postgresql().access().allSuperusersAreLocal() ? SuperuserGroup.ROLE : ""),
            Map.entry("synchronization", SuperuserGroup.synchronization()),
            Map.entry("agentDirectory", ResourceAgent.RUN_DIRECTORY),
            Map.entry("fullBytes", StorageProgram.FULL_BYTES),
            Map.entry("runDirectory", HealthProgram.RUN_DIRECTORY),
            Map.entry("stateDirectory", HealthProgram.STATE_DIRECTORY));
    return paths().stream()
        .map(path ->
            path.equals(LAUNCHER.path()) ? LAUNCHER : WriteFile.text(path, text(path, values)))
        .toList();
  }

  /// Futago's commands check the configuration and the standby with the same scripts.
  private String text(String path, Map<String, Object> values) {
    String name = path.substring(path.lastIndexOf('/') + 1);
    return switch (name) {
      case "superuser.sh" -> PostgresqlScripts.part("superuser");
      case "list-requirements.sh" -> HEADER + PostgresqlScripts.listRequirements();
      case "keep-settings.sh" -> HEADER + PostgresqlScripts.keepRunningSettings();
      case "unmet-requirements.sh" -> HEADER + PostgresqlScripts.unmetRequirements();
      default -> NodeLibrary.render("health", name, spec, values);
    };
  }
}
