package futago.ui.slide;

import futago.slide.Gist;
import futago.slide.NodeBlock;
import futago.slide.Slide;
import futago.slide.SlidePage;
import futago.slide.StepOrigins;
import futago.ui.theme.Icon;
import futago.ui.theme.Keys;
import futago.ui.theme.Language;
import futago.ui.theme.ShrinkToFit;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Shows the current slide: position, title, rationale and summary, which shrink to fit. When
/// expanded, it shows the exact commands for each node, and scrolls.
public final class SlideView extends VBox {
  private final SlideModel model;
  private final Language language;
  private final Label place = Widgets.label("", "slide-place");
  private final Label title = Widgets.wrappingLabel("", "#slide-title", "slide-title");
  private final Label why = Widgets.wrappingLabel("", "slide-why");
  private final VBox blocks = Widgets.styled(new VBox(8), "blocks");
  private final Label origin = Widgets.noShrink(Widgets.label("", "#slide-origin", "origin"));
  private final ShrinkToFit fitted = new ShrinkToFit(blocks);
  private final ScrollPane scroll = Widgets.growHeight(Widgets.scroll(fitted, "slide-scroll"));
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
    this.fold = new ExpandButton(language, this::show);
    scroll.setMinHeight(48);
    scroll.setPrefHeight(48);
    scroll.setFocusTraversable(true);
    scroll.accessibleTextProperty().bind(language.bind("ui.slide.work"));
    title.setMaxWidth(Double.MAX_VALUE);
    getChildren()
        .addAll(
            head(explain),
            Widgets.row(8, Widgets.growWidth(title), Widgets.noShrink(fold)),
            scroll);
    Widgets.styled(this, "slide").setMinSize(0, 0);
    model.current().addListener((_, _, _) -> show());
    model.page().addListener((_, _, _) -> show());
    model.activeNode().addListener((_, _, _) -> show());
    show();
  }

  @Override
  public Orientation getContentBias() {
    return Orientation.HORIZONTAL;
  }

  /// A scroll pane would measure its content without wrapping it.
  @Override
  protected double computePrefHeight(double width) {
    return super.computePrefHeight(width) - scroll.getPrefHeight() + fitted.prefHeight(width) + 1;
  }

  /// Focuses the commands so that the keyboard scrolls them.
  public void focus() {
    scroll.requestFocus();
  }

  /// Shows a notice above the commands; empty removes it.
  public void notice(Optional<Node> wanted) {
    notice = wanted;
    show();
  }

  private HBox head(Runnable explain) {
    Button more =
        Widgets.button(
            Icon.HELP.of(14),
            language.bind("ui.slide.explain", Keys.EXPLAIN),
            explain,
            "#slide-explain",
            "link");
    return Widgets.row(6, place, origin, more, Widgets.spacer(), turn(false), turn(true));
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

  private void show() {
    Slide slide = model.current().get().withActive(model.activeNode().get());
    int pages = SlidePage.count(slide.id());
    SlidePage page = SlidePage.of(slide, Math.min(model.page().get(), pages), language.texts());
    place.setText(
        language.format("ui.slide.place", slide.stageTitle(), slide.number(), slide.count()));
    boolean isFromTalk = StepOrigins.isFromTalk(slide.id());
    origin.setText(language.format(isFromTalk ? "ui.slide.from-talk" : "ui.slide.added"));
    Widgets.toggleStyle(origin, "from-talk", isFromTalk);
    title.setText(
        pages == 1
            ? page.title()
            : language.format("ui.slide.page", page.title(), model.page().get(), pages));
    Gist gist = page.gist();
    keepFocus(blocks);
    if (gist.hidden() == 0) {
      keepFocus(fold);
    }
    fold.setHiddenLines(gist.hidden());
    blocks.getChildren().clear();
    notice.ifPresent(blocks.getChildren()::add);
    why.setText(fold.isOpen() ? slide.why() : page.why());
    blocks.getChildren().add(why);
    scroll.setFitToHeight(!fold.isOpen() && notice.filter(SlideView::isCard).isEmpty());
    if (fold.isOpen()) {
      addEverything(slide);
    } else {
      blocks.getChildren().addAll(new GistCards(model.highlighter(), language).of(gist));
      gist.points()
          .flatMap(point -> point.note().stream())
          .distinct()
          .forEach(note -> blocks.getChildren().add(Widgets.wrappingLabel(note, "block-caption")));
    }
    scroll.setVvalue(0);
    requestLayout();
  }

  /// A failure or a conflict can be long, and must keep its size.
  private static boolean isCard(Node notice) {
    return notice.getStyleClass().contains("card");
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
