package futago.ui.slide;

import futago.slide.Gist;
import futago.slide.NodeBlock;
import futago.slide.Slide;
import futago.ui.theme.Icon;
import futago.ui.theme.Keys;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Shows the current slide: position, title, summary and rationale. When expanded, it shows the
/// exact commands for each node.
public final class SlideView extends VBox {
  private final SlideModel model;
  private final Language language;
  private final Label place = Widgets.label("", "slide-place");
  private final Label title = Widgets.wrappingLabel("", "#slide-title", "slide-title");
  private final Label why = Widgets.wrappingLabel("", "slide-why");
  private final VBox blocks = Widgets.styled(new VBox(8), "blocks");
  private final ScrollPane scroll = Widgets.growHeight(Widgets.scroll(blocks, "slide-scroll"));
  private final ExpandButton fold;
  private final Consumer<Boolean> turning;

  private Optional<Node> notice = Optional.empty();

  /// @param turning goes to the next or previous slide
  /// @param explain shows the explanation of the stage
  public SlideView(
      SlideModel model, Language language, Consumer<Boolean> turning, Runnable explain) {
    super(6);
    this.model = model;
    this.language = language;
    this.turning = turning;
    this.fold = new ExpandButton(language, () -> show(model.current().get()));
    scroll.setMinHeight(48);
    // A scroll pane would measure its content without wrapping it.
    scroll.prefHeightProperty().bind(blocks.heightProperty());
    scroll.setFocusTraversable(true);
    scroll.accessibleTextProperty().bind(language.bind("ui.slide.work"));
    getChildren().addAll(head(explain), title, scroll, fold);
    Widgets.styled(this, "slide").setMinSize(0, 0);
    model.current().addListener((_, _, slide) -> show(slide));
    show(model.current().get());
  }

  /// Focuses the commands so that the keyboard scrolls them.
  public void focus() {
    scroll.requestFocus();
  }

  /// Shows a notice above the commands; empty removes it.
  public void notice(Optional<Node> wanted) {
    notice = wanted;

    show(model.current().get());
  }

  private HBox head(Runnable explain) {
    Button more =
        Widgets.button(
            Icon.HELP.of(14),
            language.bind("ui.slide.explain", Keys.EXPLAIN),
            explain,
            "#slide-explain",
            "link");
    return Widgets.row(4, place, more, Widgets.spacer(), turn(false), turn(true));
  }

  private Button turn(boolean forward) {
    Button button =
        Widgets.iconOnly(
            forward ? Icon.NEXT : Icon.PREVIOUS,
            language.bind(forward ? "ui.slide.next" : "ui.slide.previous"),
            () -> turning.accept(forward),
            forward ? "#slide-next" : "#slide-previous");
    button.disableProperty().bind(model.index().isEqualTo(forward ? model.slides().size() - 1 : 0));
    return button;
  }

  private void show(Slide slide) {
    place.setText(
        language.format("ui.slide.place", slide.stageTitle(), slide.number(), slide.count()));
    title.setText(slide.title());
    why.setText(slide.why());
    Gist gist = Gist.of(slide, language.texts());
    keepFocus(blocks);
    if (gist.hidden() == 0) {
      keepFocus(fold);
    }
    fold.setHiddenLines(gist.hidden());
    blocks.getChildren().clear();
    notice.ifPresent(blocks.getChildren()::add);
    if (fold.isOpen()) {
      addEverything(slide);
    } else {
      blocks.getChildren().addAll(new GistCards(model.highlighter(), language).of(gist));
      blocks.getChildren().add(why);
      gist.points()
          .flatMap(point -> point.note().stream())
          .distinct()
          .forEach(note -> blocks.getChildren().add(Widgets.wrappingLabel(note, "block-caption")));
    }
    scroll.setVvalue(0);
  }

  private void addEverything(Slide slide) {
    add(slide.work());
    if (!slide.verification().isEmpty()) {
      blocks
          .getChildren()
          .add(Widgets.wrappingLabel(language.format("slide.proof"), "slide-proof"));
      add(slide.verification());
    }
  }

  /// Moves the focus out of a node that is about to go away. Otherwise it would jump to the top
  /// bar.
  @SuppressWarnings("ReferenceEquality") // a node of the scene is only ever itself
  private void keepFocus(Node going) {
    Node owner = getScene() == null ? null : getScene().getFocusOwner();
    for (Node node = owner; node != null; node = node.getParent()) {
      if (node == going) {
        scroll.requestFocus();
        return;
      }
    }
  }

  private void add(List<NodeBlock> parts) {
    parts.forEach(block -> blocks.getChildren().add(BlockCard.of(block, model, language)));
  }
}
