package futago.stage.backup;

import futago.command.Probe;
import futago.command.Run;
import futago.command.WriteFile;
import futago.engine.Stage;
import futago.stage.StepBuilder;
import java.util.List;

/// Marks the hosts of a disaster rehearsal, whose cluster has the name of production. The mark is
/// on the system disks, so it also identifies a rehearsal that has failed or was stopped.
public final class RehearsalMark {
  /// The last step of `remove` deletes this directory.
  private static final String FILE = "/etc/futago/rehearsal";

  /// The mark counts only while both nodes have it.
  public static final Probe PROBE = Probe.yesOrNo("rehearsal", "[ -e " + FILE + " ]");

  private RehearsalMark() {}

  public static Stage stage() {
    WriteFile mark =
        WriteFile.text(FILE, "This host is used for a rehearsal of disaster recovery.\n");
    return new Stage("restore", List.of(StepBuilder.of("restore.rehearsal").runs(mark)));
  }

  static Run removal() {
    return Run.asRoot("rm", "-f", FILE);
  }
}
