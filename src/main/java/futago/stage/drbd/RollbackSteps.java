package futago.stage.drbd;

import futago.command.Action;
import futago.command.FileMode;
import futago.command.Run;
import futago.command.WriteFile;
import futago.platform.program.RollbackProgram;
import futago.stage.NodeService;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import java.util.ArrayList;
import java.util.List;

/// Installs and removes `futago-rollback`. It must run on both nodes before the resource file names
/// it as a handler.
public record RollbackSteps(PlanInput input) {
  private static final String UNIT = RollbackProgram.SERVICE + ".service";

  StepBuilder program() {
    return StepBuilder.of("drbd.rollback")
        .plannedIf(nodeService().isPlanned())
        .runs(List.<Action>copyOf(files()));
  }

  StepBuilder service() {
    return nodeService().start(StepBuilder.of("drbd.rollback-service"), "rollback-runs");
  }

  /// Runs once Pacemaker has stopped, and before the file system is unmounted. The stamp stays with
  /// the data.
  public StepBuilder removal() {
    var actions = new ArrayList<Action>();
    actions.add(nodeService().stop());
    actions.addAll(nodeService().removeFiles());
    actions.add(
        Run.asRoot("rm", "-rf", RollbackProgram.RUN_DIRECTORY, RollbackProgram.STATE_DIRECTORY));
    return nodeService().removal("remove.rollback", actions);
  }

  /// `NodeLibrary` explains the order. On a new node, nothing calls the program before this step
  /// has finished.
  private List<WriteFile> files() {
    var program = new RollbackProgram(input.spec());
    var files = new ArrayList<WriteFile>();
    RollbackProgram.LIBRARY.forEach(name -> files.add(part(program, name)));
    files.add(
        WriteFile.text(RollbackProgram.PATH, program.text(RollbackProgram.SERVICE + ".sh"))
            .with(FileMode.EXECUTABLE));
    RollbackProgram.PARTS.forEach(name -> files.add(part(program, name)));
    files.add(WriteFile.text("/etc/systemd/system/" + UNIT, program.text(UNIT)));
    return files;
  }

  private static WriteFile part(RollbackProgram program, String name) {
    return WriteFile.text(RollbackProgram.PARTS_DIRECTORY + "/" + name, program.text(name));
  }

  private NodeService nodeService() {
    return new NodeService(
        input,
        RollbackProgram.SERVICE,
        RollbackProgram.PARTS_DIRECTORY,
        files().stream().map(WriteFile::path).toList());
  }
}
