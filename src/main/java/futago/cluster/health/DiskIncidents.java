package futago.cluster.health;

import futago.cluster.model.HistoryLogs;
import futago.cluster.model.HistoryRecord;
import futago.cluster.model.HistoryRecord.Clue;
import futago.cluster.model.OutageCause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The events of the disks, which the history lists with or without an outage.
final class DiskIncidents {
  /// Both nodes record a conflict, each by its own clock.
  private static final Duration SAME_CONFLICT = Duration.ofMinutes(10);

  private DiskIncidents() {}

  static List<Incident> of(HistoryLogs logs) {
    var incidents = new ArrayList<Incident>();
    var unpaired = new ArrayList<Clue>();
    for (HistoryRecord record : logs.records()) {
      if (record instanceof Clue clue
          && clue.cause().isDiskEvent()
          && !unpaired.removeIf(earlier -> isSameConflict(earlier, clue))) {
        unpaired.add(clue);
        incidents.add(incident(clue));
      }
    }
    return incidents;
  }

  private static boolean isSameConflict(Clue earlier, Clue later) {
    return earlier.cause() == OutageCause.ROLLBACK_CONFLICT
        && later.cause() == OutageCause.ROLLBACK_CONFLICT
        && earlier.subject().equals(later.subject())
        && !earlier.node().equals(later.node())
        && later.time().isBefore(earlier.time().plus(SAME_CONFLICT));
  }

  private static Incident incident(Clue clue) {
    return new Incident(
        clue.time(),
        0,
        false,
        clue.cause(),
        clue.subject(),
        Optional.empty(),
        Optional.empty(),
        false);
  }
}
