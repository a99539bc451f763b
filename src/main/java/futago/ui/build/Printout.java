package futago.ui.build;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// What is kept of one command's output: the last lines, and earlier ones that matter. Thread-safe.
final class Printout {
  private static final int KEPT = 24;
  private static final int LONGEST_COMMAND = 120;

  private final Optional<PaneLine> command;
  private final Predicate<String> matters;
  private final List<Numbered> kept = new ArrayList<>();
  private long count;

  private record Numbered(long number, String text, String style) {
    boolean isMarked() {
      return style.equals(PaneLine.MARKED);
    }
  }

  Printout(Optional<PaneLine> command, Predicate<String> matters) {
    this.command =
        command.map(line -> new PaneLine(line.style(), text -> shortened(text.of(line))));
    this.matters = matters;
  }

  private static String shortened(String text) {
    return text.length() > LONGEST_COMMAND ? text.substring(0, LONGEST_COMMAND) + " …" : text;
  }

  synchronized void add(String line, String style) {
    if (line.isBlank()) {
      return;
    }
    kept.add(new Numbered(count++, line, matters.test(line) ? PaneLine.MARKED : style));
    if (kept.size() > KEPT) {
      kept.remove(
          kept.stream().filter(each -> !each.isMarked()).findFirst().orElse(kept.getFirst()));
    }
  }

  /// The number of lines so far, except blank ones.
  synchronized long count() {
    return count;
  }

  synchronized boolean isEmpty() {
    return count == 0;
  }

  synchronized boolean hasResult() {
    return kept.stream().anyMatch(Numbered::isMarked);
  }

  synchronized List<String> text() {
    return kept.stream().map(Numbered::text).toList();
  }

  /// Returns the command with all that is kept.
  synchronized List<PaneLine> whole() {
    return lines(_ -> true);
  }

  /// Returns the command with the lines that matter, or else with its last lines.
  synchronized List<PaneLine> excerpt(int last) {
    return lines(
        hasResult() && count > last ? Numbered::isMarked : each -> each.number() >= count - last);
  }

  private List<PaneLine> lines(Predicate<Numbered> isShown) {
    List<Numbered> shown = kept.stream().filter(isShown).toList();
    var lines = new ArrayList<>(command.stream().toList());
    if (shown.size() < count) {
      lines.add(PaneLine.omitted(count - shown.size()));
    }
    shown.forEach(each -> lines.add(PaneLine.of(each.style(), each.text())));
    return lines;
  }
}
