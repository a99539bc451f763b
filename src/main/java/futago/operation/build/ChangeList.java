package futago.operation.build;

import futago.stage.Change;
import futago.text.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Describes how `cluster.json` differs from the running cluster, before anything changes.
public final class ChangeList {
  private ChangeList() {}

  /// Returns one message per line; none if nothing differs.
  public static List<Message> describe(List<Change> changes) {
    if (changes.isEmpty()) {
      return List.of();
    }
    var lines = new ArrayList<Message>();
    lines.add(Message.of("change.heading"));
    changes.forEach(change -> lines.add(Message.of("change.item", change.describe())));
    List<Change.Impact> impacts = changes.stream().map(Change::impact).toList();
    if (Collections.max(impacts) == Change.Impact.RESTART
        && Collections.frequency(impacts, Change.Impact.RESTART) > 1) {
      lines.add(Message.of("change.one-restart"));
    }
    return List.copyOf(lines);
  }
}
