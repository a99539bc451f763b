package futago.operation.importing;

import futago.cluster.model.Finding;
import futago.operation.Proposal;
import futago.text.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/// Everything that an inspection has to say, so that the user learns all of it at once.
public final class ImportFindings {
  private final ImportRequest.Mode mode;
  private final SequencedSet<Entry> entries = new LinkedHashSet<>();

  /// How much a finding matters, from most to least.
  public enum Severity {
    /// The import cannot start.
    OBSTACLE("import.finding.obstacle"),
    /// Something will differ from the source.
    WARNING("import.finding.warning"),
    NOTE("import.finding.note");

    private final String key;

    Severity(String key) {
      this.key = key;
    }
  }

  /// One finding.
  ///
  /// @param message the finding, including what to do about it
  public record Entry(Severity severity, Message message) {
    Message line() {
      return Message.of(severity.key, message);
    }
  }

  ImportFindings(ImportRequest.Mode mode) {
    this.mode = mode;
  }

  void obstacle(String key, Object... arguments) {
    add(Severity.OBSTACLE, Message.of(key, arguments));
  }

  /// Adds something that prevents the move, but not a rehearsal.
  void obstacleToMove(String key, Object... arguments) {
    add(
        mode == ImportRequest.Mode.REHEARSE ? Severity.WARNING : Severity.OBSTACLE,
        Message.of(key, arguments));
  }

  void warning(String key, Object... arguments) {
    add(Severity.WARNING, Message.of(key, arguments));
  }

  void note(String key, Object... arguments) {
    add(Severity.NOTE, Message.of(key, arguments));
  }

  void add(Severity severity, Message message) {
    entries.add(new Entry(severity, message));
  }

  /// Returns the findings, the most important first.
  public List<Entry> all() {
    return entries.stream().sorted(Comparator.comparing(Entry::severity)).toList();
  }

  boolean hasObstacles() {
    return entries.stream().anyMatch(entry -> entry.severity() == Severity.OBSTACLE);
  }

  /// Returns one line for each finding.
  List<Message> lines() {
    return all().stream().map(Entry::line).toList();
  }

  /// Returns the answer to a check, which is also the refusal of any other request.
  Proposal verdict(String source) {
    var lines = new ArrayList<>(lines());
    lines.addFirst(
        Message.of(hasObstacles() ? "import.check.failed" : "import.check.passed", source));
    return hasObstacles()
        ? new Proposal.Refused(
            new Finding(joined(lines), Message.of("import.check.unchanged")), false)
        : new Proposal.NothingToDo(joined(lines));
  }

  /// Joins halves, so that a long list does not nest deeply.
  private static Message joined(List<Message> lines) {
    int half = lines.size() / 2;
    return half == 0
        ? lines.getFirst()
        : Message.of(
            "import.lines",
            joined(lines.subList(0, half)),
            joined(lines.subList(half, lines.size())));
  }
}
