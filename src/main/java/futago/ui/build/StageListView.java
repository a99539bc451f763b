package futago.ui.build;

import futago.engine.StepId;
import futago.slide.Slide;
import futago.ui.slide.SlideModel;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.geometry.Bounds;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

/// The vertical list of stages. The selected stage is expanded to show its steps.
public final class StageListView extends ScrollPane {
  private static final double WIDTH = 244;

  private final List<StageEntry> entries = new ArrayList<>();
  private final VBox list = Widgets.styled(new Stages(), "rail-list");
  private StageEntry open;
  private boolean revealPending;

  /// Scrolls to the expanded stage after layout. If the stage is taller than the viewport, the
  /// selected step takes priority.
  private final class Stages extends VBox {
    @Override
    protected void layoutChildren() {
      super.layoutChildren();
      double view = getViewportBounds().getHeight();
      if (!revealPending || view <= 0 || getHeight() <= view) {
        return;
      }
      revealPending = false;
      scrollTo(open.getBoundsInParent(), view);
      open.selectedBounds().ifPresent(step -> scrollTo(step, view));
    }

    private void scrollTo(Bounds part, double view) {
      double below = getHeight() - view;
      double top = getVvalue() * below;
      double last = part.getMaxY() - view;
      setVvalue(Math.clamp(top, Math.min(last, part.getMinY()), part.getMinY()) / below);
    }
  }

  /// @param select receives the step that the user selects
  public StageListView(
      SlideModel slides, RunModel run, Language language, Consumer<StepId> select) {
    for (int stage = 1; stage <= slides.plan().stages().size(); stage++) {
      var entry = new StageEntry(stage, slides, run, language, select);
      entries.add(entry);
      list.getChildren().add(entry);
    }
    setContent(list);
    setFitToWidth(true);
    setHbarPolicy(ScrollBarPolicy.NEVER);
    Widgets.styled(this, "rail").setMinWidth(WIDTH);
    setPrefWidth(WIDTH);
    accessibleTextProperty().bind(language.bind("ui.rail"));
    slides.current().addListener((_, _, slide) -> show(slide));
    run.changes().addListener((_, _, _) -> entries.forEach(StageEntry::update));
    language
        .locale()
        .addListener(
            (_, _, _) -> {
              entries.forEach(StageEntry::updateTexts);
              revealSelection();
            });
    viewportBoundsProperty()
        .addListener(
            (_, before, now) -> {
              if (before.getHeight() != now.getHeight()) {
                revealSelection();
              }
            });
    show(slides.current().get());
  }

  private void show(Slide slide) {
    for (int i = 0; i < entries.size(); i++) {
      entries.get(i).select(i + 1 == slide.stageNumber(), slide.id());
    }
    open = entries.get(slide.stageNumber() - 1);
    revealSelection();
  }

  /// Scrolls the selection back into view, for example after a change of language or height.
  private void revealSelection() {
    revealPending = true;
    list.requestLayout();
  }
}
