package futago.ui.cluster;

import futago.ui.theme.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// The lines of one node's `crm_mon`, colored by the state that they show.
record CrmMonLines(List<String> lines) {
  private static final Pattern TIMESTAMP = Pattern.compile("(?i)last (updated|change)");

  /// The first match decides.
  private static final List<Map.Entry<Pattern, String>> STATES =
      List.of(
          Map.entry(
              Pattern.compile("OFFLINE|UNCLEAN|FAILED|Failed|WITHOUT quorum|Stopped|DC: NONE"),
              "state-bad"),
          Map.entry(
              Pattern.compile("Starting|Stopping|Promoting|Demoting|pending|standby|unmanaged"),
              "state-changing"),
          Map.entry(Pattern.compile("Slaves:|Unpromoted:"), "state-waiting"),
          Map.entry(Pattern.compile("Online:|Started|Masters:|Promoted:"), "state-good"));

  static CrmMonLines of(String text) {
    return new CrmMonLines(
        text.lines().map(String::stripTrailing).filter(line -> !line.isEmpty()).toList());
  }

  /// Returns the lines that can differ between two nodes only if they disagree.
  List<String> state() {
    return lines.stream().filter(TIMESTAMP.asPredicate().negate()).toList();
  }

  /// Returns the lines of the state that an earlier output did not have.
  List<String> changedSince(CrmMonLines earlier) {
    return state().stream().filter(line -> !earlier.lines().contains(line)).toList();
  }

  List<Terminal.Line> styled(List<String> changed) {
    return lines.stream().map(line -> styled(line, changed.contains(line))).toList();
  }

  private static Terminal.Line styled(String line, boolean isChanged) {
    var styles = new ArrayList<String>();
    STATES.stream()
        .filter(state -> state.getKey().matcher(line).find())
        .findFirst()
        .ifPresentOrElse(state -> styles.add(state.getValue()), () -> styles.add("state-none"));
    if (isChanged) {
      styles.add("changed");
    }
    return new Terminal.Line(line, styles);
  }
}
