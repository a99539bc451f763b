package futago.cli.build;

import futago.cli.context.Cli;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.stage.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Shows how `cluster.json` differs from the running cluster, before anything changes.
final class ChangeList {
  private ChangeList() {}

  /// The lines to print; none if nothing differs.
  static List<String> lines(Cli cli, Site site) throws RemoteException, InterruptedException {
    List<Change> changes = site.changes();
    if (changes.isEmpty()) {
      return List.of();
    }
    var lines = new ArrayList<String>();
    lines.add(cli.text("change.heading"));
    changes.forEach(change -> lines.add("  " + cli.texts().format(change.describe())));
    List<Change.Impact> impacts = changes.stream().map(Change::impact).toList();
    if (Collections.max(impacts) == Change.Impact.RESTART
        && Collections.frequency(impacts, Change.Impact.RESTART) > 1) {
      lines.add(cli.text("change.one-restart"));
    }
    return lines;
  }
}
