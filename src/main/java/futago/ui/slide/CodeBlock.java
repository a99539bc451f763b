package futago.ui.slide;

import futago.command.Action;
import futago.slide.SlideLine;
import futago.slide.SlideLines;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.text.Texts;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.geometry.Insets;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

/// Shows captions and syntax-highlighted code. Long shell scripts appear in full on an expanded
/// slide; elsewhere they are summarized until the user asks for the full text.
public final class CodeBlock extends VBox {
  private static final double INDENT = 16;

  private final List<SlideLine> lines;
  private final SyntaxHighlighter spans;
  private final Texts texts;
  private final boolean alwaysFull;
  private final Button toggle = Widgets.styled(new Button(), "link", "show-whole");
  private List<BlockText.Piece> shown;
  private boolean full;

  CodeBlock(List<SlideLine> lines, SyntaxHighlighter spans, Texts texts, boolean alwaysFull) {
    super(4);
    this.lines = lines;
    this.spans = spans;
    this.texts = texts;
    this.alwaysFull = alwaysFull;
    this.full = alwaysFull;
    this.shown = pieces(full);
    setMinWidth(0);
    toggle.setOnAction(_ -> {
      full = !full;
      shown = pieces(full);
      draw();
    });
    draw();
  }

  /// Creates a block for cluster actions outside a plan, in the style of a slide.
  public static CodeBlock of(List<Action> actions, ClusterSpec spec, Texts texts) {
    return new CodeBlock(
        actions.stream().map(new SlideLines(texts)::of).toList(),
        new SyntaxHighlighter(SpecValues.of(spec)),
        texts,
        false);
  }

  /// The displayed code as copyable text.
  String code() {
    return BlockText.code(shown);
  }

  private List<BlockText.Piece> pieces(boolean wanted) {
    return new BlockText(texts, wanted).pieces(lines);
  }

  private void draw() {
    getChildren().setAll(shown.stream().map(this::piece).toList());
    if (!alwaysFull && !pieces(true).equals(pieces(false))) {
      toggle.setText(texts.format(Message.of(full ? "ui.slide.brief" : "ui.slide.whole")));
      getChildren().add(toggle);
    }
  }

  private Region piece(BlockText.Piece piece) {
    Region node =
        piece.caption()
            ? Widgets.wrappingLabel(piece.text(), "block-caption")
            : code(spans.of(piece.text()));
    VBox.setMargin(node, new Insets(0, 0, 0, INDENT * piece.depth()));
    return node;
  }

  /// Renders code with wrapping, so that a long command never widens the window.
  static TextFlow code(List<CodeSpan> spans) {
    TextFlow flow = Widgets.styled(new TextFlow(), "code");
    for (CodeSpan span : spans) {
      flow.getChildren()
          .add(Widgets.styled(new Text(span.text()), "code-text", span.kind().style()));
    }
    return flow;
  }
}
