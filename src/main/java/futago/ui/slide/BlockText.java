package futago.ui.slide;

import futago.slide.Durations;
import futago.slide.SlideLine;
import futago.text.Message;
import futago.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Converts a slide block to a list of captions and code pieces, for both display and copying.
///
/// @param full whether long shell scripts are shown in full instead of summarized
record BlockText(Texts texts, boolean full) {
  /// A caption or a piece of code.
  ///
  /// @param caption whether this is a caption, which is copied as a comment
  /// @param text the caption or the code
  /// @param depth the number of enclosing conditions
  record Piece(boolean caption, String text, int depth) {}

  List<Piece> pieces(List<SlideLine> lines) {
    var pieces = new ArrayList<Piece>();
    lines.forEach(line -> add(line, 0, pieces));
    return pieces;
  }

  /// Returns the text to copy. Captions become comments, so that conditions stay visible.
  /// Conditional code is commented out too, because a shell would run it unconditionally.
  static String code(List<Piece> pieces) {
    return pieces.stream()
        .map(piece ->
            piece.caption() || piece.depth() > 0
                ? piece.text().replaceAll("(?m)^", "# " + "  ".repeat(piece.depth()))
                : piece.text())
        .collect(Collectors.joining("\n"));
  }

  private void add(SlideLine line, int depth, List<Piece> pieces) {
    switch (line) {
      case SlideLine.Command command -> command(command, depth, pieces);
      case SlideLine.FileText file -> {
        caption(pieces, depth, "slide.file", file.path(), file.owner(), file.mode());
        code(pieces, depth, file.text());
      }
      case SlideLine.Change change -> {
        for (SlideLine.Place place : change.places()) {
          caption(pieces, depth, "slide.change", change.path(), place.where());
          code(pieces, depth, place.text());
        }
      }
      case SlideLine.Wait wait -> {
        caption(
            pieces, depth, "slide.wait", wait.what(), Durations.formatLimit(wait.timeout(), texts));
        command(wait.poll(), depth, pieces);
      }
      case SlideLine.Condition condition -> {
        caption(pieces, depth, "slide.only-if", condition.condition());
        command(condition.test(), depth, pieces);
        caption(pieces, depth, "slide.then");
        condition.then().forEach(then -> add(then, depth + 1, pieces));
      }
    }
  }

  private void command(SlideLine.Command command, int depth, List<Piece> pieces) {
    boolean root = command.user().equals("root");
    if (!root) {
      caption(pieces, depth, "ui.slide.as-user", command.user());
    }
    Optional<SlideLine.Brief> brief = command.brief().filter(_ -> !full);
    if (brief.isPresent()) {
      code(pieces, depth, brief.get().text());
      pieces.add(new Piece(true, brief.get().note(), depth));
      return;
    }
    code(pieces, depth, command.text());
    command
        .input()
        .ifPresent(input -> {
          caption(pieces, depth, "slide.input");
          code(pieces, depth, input);
        });
  }

  private void caption(List<Piece> pieces, int depth, String key, Object... arguments) {
    pieces.add(new Piece(true, texts.format(Message.of(key, arguments)), depth));
  }

  private static void code(List<Piece> pieces, int depth, String text) {
    String shown = text.stripTrailing();
    boolean joins =
        !pieces.isEmpty() && !pieces.getLast().caption() && pieces.getLast().depth() == depth;
    if (joins) {
      Piece last = pieces.removeLast();
      pieces.add(new Piece(false, last.text() + "\n" + shown, depth));
    } else {
      pieces.add(new Piece(false, shown, depth));
    }
  }
}
