package futago.slide;

import futago.command.Action;
import futago.text.Message;
import futago.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Renders slides as plain text for a terminal. Prose is wrapped, but commands and files are not,
/// so that they can be copied.
///
/// @param texts the texts, which should be in the language of the slides
/// @param fullScripts whether to show long scripts in full instead of their short equivalents
public record SlideText(Texts texts, boolean fullScripts) {
  private static final int WIDTH = 80;
  private static final String INDENT = "    ";
  private static final String DEEPER = "  ";

  /// Renders slides in order, with a heading for each stage.
  public List<String> lines(List<Slide> slides) {
    var out = new ArrayList<String>();
    int stage = 0;
    for (Slide slide : slides) {
      if (slide.stageNumber() != stage) {
        stage = slide.stageNumber();
        String rule = "=".repeat(WIDTH);
        out.add(rule);
        out.add(format("slide.stage", Integer.toString(stage), slide.stageTitle()));
        out.add(rule);
        out.add("");
      }
      out.addAll(lines(slide));
      out.add("");
    }
    return out;
  }

  /// Renders actions that are not part of a plan.
  public List<String> work(List<Action> actions) {
    var out = new ArrayList<String>();
    add(actions.stream().map(new SlideLines(texts)::of).toList(), DEEPER, out);
    return out;
  }

  /// Renders one slide.
  public List<String> lines(Slide slide) {
    var out = new ArrayList<String>();
    String number = slide.stageNumber() + "." + slide.number();
    out.add(number + " " + slide.title() + "  [" + slide.id() + "]");
    TerminalLines.wrap(slide.why(), WIDTH - INDENT.length())
        .forEach(line -> out.add(INDENT + line));
    slide.work().forEach(block -> add(block, out));
    if (!slide.verification().isEmpty()) {
      out.add("");
      out.add(INDENT + format("slide.proof"));
      slide.verification().forEach(block -> add(block, out));
    }
    return out;
  }

  private void add(NodeBlock block, List<String> out) {
    out.add("");
    out.add(
        INDENT
            + block.badges().stream()
                .map(badge -> "[" + badge + "]")
                .collect(Collectors.joining(" ")));
    add(block.lines(), INDENT + DEEPER, out);
  }

  private void add(List<SlideLine> lines, String indent, List<String> out) {
    lines.forEach(line -> add(line, indent, out));
  }

  private void add(SlideLine line, String indent, List<String> out) {
    switch (line) {
      case SlideLine.Command command -> add(command, indent, out);
      case SlideLine.FileText file -> {
        out.add(indent + format("slide.file", file.path(), file.owner(), file.mode()));
        addQuoted(file.text(), indent, out);
      }
      case SlideLine.Change change -> {
        for (SlideLine.Place place : change.places()) {
          out.add(indent + format("slide.change", change.path(), place.where()));
          addQuoted(place.text(), indent, out);
        }
      }
      case SlideLine.Wait wait -> {
        out.add(
            indent
                + format("slide.wait", wait.what(), Durations.formatLimit(wait.timeout(), texts)));
        add(wait.poll(), indent + DEEPER, out);
      }
      case SlideLine.Condition condition -> {
        out.add(indent + format("slide.only-if", condition.condition()));
        add(condition.test(), indent + DEEPER, out);
        out.add(indent + format("slide.then"));
        add(condition.then(), indent + DEEPER, out);
      }
    }
  }

  private void add(SlideLine.Command command, String indent, List<String> out) {
    String prompt = command.user().equals("root") ? "# " : command.user() + "$ ";
    Optional<SlideLine.Brief> brief = command.brief().filter(_ -> !fullScripts);
    if (brief.isPresent()) {
      for (String line : brief.get().text().lines().toList()) {
        // An indented line continues the command above it.
        out.add(indent + (line.startsWith(" ") ? "" : prompt) + line);
      }
      TerminalLines.wrap(brief.get().note(), WIDTH - indent.length() - DEEPER.length())
          .forEach(line -> out.add(indent + DEEPER + line));
      return;
    }
    for (String line : command.text().lines().toList()) {
      out.add(indent + prompt + line);
      prompt = "> ";
    }
    command
        .input()
        .ifPresent(input -> {
          out.add(indent + format("slide.input"));
          addQuoted(input, indent, out);
        });
  }

  private static void addQuoted(String text, String indent, List<String> out) {
    text.lines().forEach(line -> out.add((indent + "| " + line).stripTrailing()));
  }

  private String format(String key, Object... arguments) {
    return texts.format(Message.of(key, arguments));
  }
}
