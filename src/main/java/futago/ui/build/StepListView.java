package futago.ui.build;

import futago.engine.StepId;
import futago.slide.Slide;
import futago.ui.slide.SlideModel;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.geometry.Bounds;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

/// The steps of the selected stage. The selected step stays in view.
final class StepListView extends ScrollPane {
  private final Map<StepId, StepEntry> entries = new HashMap<>();
  private final Steps list = Widgets.styled(new Steps(), "rail-list");
  private final SlideModel slides;
  private boolean revealPending;

  /// Scrolls after its layout, when the heights of the wrapped titles are known.
  private final class Steps extends VBox {
    @Override
    protected void layoutChildren() {
      super.layoutChildren();
      double view = getViewportBounds().getHeight();
      double hidden = getHeight() - view;
      if (revealPending && view > 0 && hidden > 0) {
        revealPending = false;
        Bounds step = entries.get(slides.current().get().id()).getBoundsInParent();
        setVvalue(Math.clamp((step.getCenterY() - view / 2) / hidden, 0, 1));
      }
    }
  }

  /// @param select receives the step that the user selects
  StepListView(SlideModel slides, RunModel run, Language language, Consumer<StepId> select) {
    this.slides = slides;
    setContent(list);
    setFitToWidth(true);
    setHbarPolicy(ScrollBarPolicy.NEVER);
    Widgets.styled(this, "rail").setPrefHeight(0);
    accessibleTextProperty().bind(language.bind("ui.rail"));
    slides
        .current()
        .subscribe(current ->
            show(current, step -> new StepEntry(step, run, language, () -> select.accept(step))));
    heightProperty().addListener((_, _, _) -> revealSelection());
  }

  private void show(Slide current, Function<StepId, StepEntry> create) {
    var shown = new ArrayList<StepEntry>();
    for (Slide slide : slides.ofStage(current.stageNumber())) {
      StepEntry entry = entries.computeIfAbsent(slide.id(), create);
      entry.title(slide.title());
      entry.select(slide.id().equals(current.id()));
      shown.add(entry);
    }
    if (!list.getChildren().equals(shown)) {
      list.getChildren().setAll(shown);
    }
    revealSelection();
  }

  private void revealSelection() {
    revealPending = true;
    list.requestLayout();
  }
}
