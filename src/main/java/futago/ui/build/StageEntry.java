package futago.ui.build;

import futago.engine.StepId;
import futago.slide.Slide;
import futago.ui.slide.SlideModel;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Bounds;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// One stage in the stage list.
final class StageEntry extends VBox {
  private final int number;
  private final SlideModel slides;
  private final RunModel run;
  private final Language language;
  private final StackPane circle = Widgets.styled(new StackPane(), "stage-circle");
  private final Label title = Widgets.label("", "stage-title");
  private final Label detail = Widgets.label("", "stage-detail");
  private final Button head;
  private final VBox steps = Widgets.styled(new VBox(), "stage-steps");
  private final List<StepId> ids;
  private final Consumer<StepId> wanted;

  /// Created when the stage is first expanded.
  private final List<StepEntry> entries = new ArrayList<>();

  private Optional<StepEntry> selected = Optional.empty();
  private Optional<StageState> shown = Optional.empty();

  StageEntry(
      int number, SlideModel slides, RunModel run, Language language, Consumer<StepId> select) {
    this.number = number;
    this.slides = slides;
    this.run = run;
    this.language = language;
    this.ids = slides.ofStage(number).stream().map(Slide::id).toList();
    this.wanted = select;
    circle.setMinSize(26, 26);
    circle.setMaxSize(26, 26);
    var labels = new VBox(1, title, detail);
    labels.setMinWidth(0);
    head =
        Widgets.styled(
            new Button("", Widgets.row(12, circle, labels)),
            "#stage-" + ids.getFirst().stage(),
            "stage-head");
    head.setMaxWidth(Double.MAX_VALUE);
    head.setOnAction(_ -> select.accept(firstToSee()));
    getChildren().addAll(head, steps);
    Widgets.styled(this, "stage");
    updateTexts();
  }

  /// Expands or collapses the stage, and highlights the selected step.
  void select(boolean open, StepId step) {
    if (open && entries.isEmpty()) {
      fill();
    }
    Widgets.setShown(steps, open);
    Widgets.toggleStyle(this, "open", open);
    entries.forEach(entry -> entry.select(entry.step().equals(step)));
    selected = entries.stream().filter(entry -> entry.step().equals(step)).findFirst();
  }

  /// The bounds of the selected step, in the coordinates of the stage list.
  Optional<Bounds> selectedBounds() {
    layout();
    return selected
        .map(entry -> steps.localToParent(entry.getBoundsInParent()))
        .map(this::localToParent);
  }

  private void fill() {
    for (Slide slide : slides.ofStage(number)) {
      var entry = new StepEntry(slide.id(), run, language, () -> wanted.accept(slide.id()));
      entry.title(slide.title());
      entries.add(entry);
      steps.getChildren().add(entry);
    }
  }

  /// Redraws the stage if its state has changed.
  void update() {
    StageState state = StageState.of(ids.stream().map(this::countedStatus).toList());
    if (!shown.equals(Optional.of(state))) {
      shown = Optional.of(state);
      show(state);
    }
  }

  /// A step counts only once the run has reached it, as in the overall progress.
  private StepStatus countedStatus(StepId step) {
    return run.isNotNeeded(step) ? StepStatus.WAITING : run.status(step).get();
  }

  private void show(StageState state) {
    getStyleClass().removeIf(style -> style.startsWith("stage-"));
    getStyleClass().add(state.kind().style());
    Widgets.setChildren(
        circle,
        switch (state.kind()) {
          case DONE -> Icon.CHECK.of(16);
          case FAILED -> Icon.FAILED.of(16);
          case WAITING, ACTIVE -> new Label(Integer.toString(number));
        });
    detail.setText(
        switch (state.kind()) {
          case WAITING, DONE -> language.format("ui.rail.steps", state.count());
          case ACTIVE, FAILED ->
              language.format("ui.rail.progress", state.completed(), state.count());
        });
    head.setAccessibleText(
        language.format(
            "ui.rail.stage",
            title.getText(),
            language.format(state.kind().title()),
            state.completed(),
            state.count()));
  }

  /// Updates the texts after a language change.
  void updateTexts() {
    List<Slide> own = slides.ofStage(number);
    title.setText(own.getFirst().stageTitle());
    for (int i = 0; i < entries.size(); i++) {
      entries.get(i).title(own.get(i).title());
    }
    shown = Optional.empty();
    update();
  }

  private StepId firstToSee() {
    return ids.stream()
        .filter(step -> !run.status(step).get().isCompleted())
        .findFirst()
        .orElse(ids.getFirst());
  }
}
