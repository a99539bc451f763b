package futago.ui.build;

import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/// The buttons that run a step, a stage or everything, and the Stop button.
final class RunButtons extends HBox {
  /// Fixed widths keep the buttons in place when a label changes.
  private static final double STEP_WIDTH = 230;

  private static final double ALL_WIDTH = 170;

  private final Button step;
  private final Button all;

  /// The window outlives the page, so it must hold this only weakly.
  private final BooleanBinding prefersSteps;

  /// A user who goes step by step must not find the focus on the button that builds everything.
  private boolean isStepping;

  /// @param prefersSteps whether the user goes step by step, and does not build everything at once
  /// @param form opens the cluster's form, if it has one
  RunButtons(
      WorkModel model,
      Language language,
      ObservableValue<Boolean> prefersSteps,
      Optional<Runnable> form) {
    super(10);
    this.prefersSteps = Bindings.createBooleanBinding(prefersSteps::getValue, prefersSteps);
    RunModel run = model.run();
    BooleanBinding busy = run.phase().isNotEqualTo(RunModel.Phase.IDLE);
    BooleanBinding over =
        Bindings.createBooleanBinding(() -> run.next().isEmpty(), run.completedCount());
    step =
        Widgets.button(
            language.bindText(
                () -> language.format(label(model.choice().get()), model.additions().get()),
                model.choice(),
                model.additions()),
            () -> {
              isStepping = true;
              model.runChoice();
            },
            "#run-step");
    model
        .choice()
        .addListener(
            (_, _, now) -> step.setId(now == WorkModel.Choice.RETRY ? "retry" : "run-step"));
    step.setPrefWidth(STEP_WIDTH);
    step.disableProperty().bind(busy);
    Button stage = Widgets.button(language.bind("ui.run.stage"), model::runStage, "#run-stage");
    stage.disableProperty().bind(busy.or(over));
    all =
        Widgets.button(
            language.bindKey(
                () -> model.isNewCluster() ? "ui.run.everything" : "ui.run.all", run.changes()),
            model::runAll,
            "#run-all");
    all.setPrefWidth(ALL_WIDTH);
    all.disableProperty().bind(busy.or(over));
    Runnable chooseMain =
        () -> {
          WorkModel.Choice choice = model.choice().get();
          boolean resumes = choice == WorkModel.Choice.RETRY || choice == WorkModel.Choice.GO_ON;
          boolean isStepMain = prefersSteps.getValue() || isStepping || resumes || over.get();
          setMain(isStepMain ? all : step, false);
          setMain(isStepMain ? step : all, true);
        };
    model.choice().subscribe(_ -> chooseMain.run());
    this.prefersSteps.subscribe(stepsFirst -> {
      chooseMain.run();
      if (stepsFirst && all.isFocused()) {
        step.requestFocus();
      }
    });
    Button stop =
        Widgets.button(
            language.bindKey(
                () ->
                    run.phase().get() == RunModel.Phase.STOPPING
                        ? "ui.run.stop-now"
                        : "ui.run.stop",
                run.phase()),
            model.control()::stop,
            "#stop",
            "danger-outline");
    BooleanBinding checking = run.phase().isEqualTo(RunModel.Phase.LOOKING);
    Label checkingLabel = Widgets.label(language.bind("ui.run.looking"), "faint", "running-words");
    Widgets.setChildren(
        this,
        step,
        stage,
        all,
        Widgets.spacer(),
        Widgets.showWhen(checkingLabel, checking),
        Widgets.showWhen(stop, busy.and(checking.not())));
    form.map(open ->
            Widgets.button(
                Icon.EDIT.of(16), language.bind("ui.form"), open, "#run-form", "link", "tool"))
        .ifPresent(button -> getChildren().add(Widgets.showWhen(new HBox(button), busy.not())));
    setFillHeight(false);
    setAlignment(Pos.CENTER_LEFT);
    setMinHeight(USE_PREF_SIZE);
  }

  private static String label(WorkModel.Choice choice) {
    return switch (choice) {
      case NEXT -> "ui.run.next";
      case ADDITIONS -> "ui.run.additions";
      case THIS_STEP, NOTHING -> "ui.run.step";
      case UP_TO_HERE -> "ui.run.up-to-here";
      case GO_ON -> "ui.run.go-on";
      case RETRY -> "ui.run.retry";
    };
  }

  private static void setMain(Button button, boolean isMain) {
    Widgets.toggleStyle(button, "primary", isMain);
    button.setDefaultButton(isMain);
    button.setGraphic(isMain ? Icon.RETURN.of(16) : null);
    button.setContentDisplay(ContentDisplay.RIGHT);
  }

  void focus() {
    (isStepping || step.isDefaultButton() ? step : all).requestFocus();
  }
}
