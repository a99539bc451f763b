package futago.stage.pacemaker;

import futago.command.FileMode;
import futago.command.Template;
import futago.command.WriteFile;
import futago.platform.PostgresqlScripts;
import futago.platform.ResourceAgent;
import futago.platform.program.HealthProgram;
import futago.platform.program.NodeLibrary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The files of the resource agent `ocf:futago:pgsql`.
public final class AgentFiles {
  private static final List<String> PARTS =
      List.of(
          "pgsql.xml",
          "fallback.sh",
          "forced.sh",
          "timeline.sh",
          "private-server.sh",
          "scratch.sh",
          "processes.sh",
          "observe.sh",
          "monitor.sh",
          "stop.sh",
          "start.sh",
          "upgrade.sh",
          "reindex.sh",
          "collation.sh");

  /// The upgrade's program uses these too.
  private static final List<String> SHARED_PARTS =
      List.of("collated-indexes.sql", "refresh-collations.sql");

  private AgentFiles() {}

  /// Returns the files. The program comes last, so that it never runs without its parts.
  public static List<WriteFile> files() {
    var files = new ArrayList<WriteFile>();
    files.add(part("superuser.sh", PostgresqlScripts.part("superuser")));
    files.add(part("fall-back.sh", PostgresqlScripts.fallback()));
    PARTS.forEach(name ->
        files.add(part(name, Template.render(NodeLibrary.resource("agent", name), Map.of()))));
    SHARED_PARTS.forEach(
        name -> files.add(part(name, Template.render("upgrade/" + name, Map.of()))));
    String program =
        Template.render(
            "agent/futago-pgsql.sh",
            Map.of(
                "runDirectory", ResourceAgent.RUN_DIRECTORY,
                "healthDirectory", HealthProgram.RUN_DIRECTORY,
                "fullDiskKiB", GuardFiles.FULL_DISK_KIB));
    files.add(WriteFile.text(ResourceAgent.PROGRAM, program).with(FileMode.EXECUTABLE));
    return files;
  }

  private static WriteFile part(String name, String text) {
    return WriteFile.text(ResourceAgent.PARTS_DIRECTORY + "/" + name, text);
  }
}
