package futago.simulator.pacemaker.agent;

import futago.simulator.machine.FileTree;
import futago.simulator.machine.Machine;
import java.io.IOException;

/// Simulates what `ocf:futago:pgsql` does about the owner's choice of a copy. A simulated cluster
/// has no WAL archive, so a choice only starts a new timeline.
final class Timelines {
  private static final String NOTE = "/run/futago-forced";

  private Timelines() {}

  /// Starts a new timeline if the owner has chosen this node's copy.
  static void followChoice(Machine machine) throws IOException {
    FileTree files = machine.files();
    if (!files.exists(NOTE)) {
      return;
    }
    files.delete(NOTE);
    files.install("/run/futago-pgsql/timeline", "started 2 none\n");
  }
}
