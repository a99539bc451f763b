package futago.ui.build;

import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/// The buttons that run a step, a stage or everything, and the Stop button.
final class RunButtons extends HBox {
  private final Button main;

  /// @param form opens the cluster's form, if it has one
  RunButtons(WorkModel model, Language language, Optional<Runnable> form) {
    super(10);
    RunModel run = model.run();
    BooleanBinding busy = run.phase().isNotEqualTo(RunModel.Phase.IDLE);
    BooleanBinding over =
        Bindings.createBooleanBinding(() -> run.next().isEmpty(), run.completedCount());
    main =
        Widgets.button(
            Icon.RETURN.of(16),
            language.bindKey(
                () ->
                    switch (model.choice().get()) {
                      case THIS_STEP, NOTHING -> "ui.run.step";
                      case UP_TO_HERE -> "ui.run.up-to-here";
                      case GO_ON -> "ui.run.go-on";
                      case RETRY -> "ui.run.retry";
                    },
                model.choice()),
            model::runChoice,
            "#run-step",
            "primary");
    model
        .choice()
        .addListener(
            (_, _, now) -> main.setId(now == WorkModel.Choice.RETRY ? "retry" : "run-step"));
    // A fixed width keeps the next button in place when the label changes.
    main.setPrefWidth(190);
    main.setContentDisplay(ContentDisplay.RIGHT);
    main.setDefaultButton(true);
    main.disableProperty().bind(busy);
    Button stage = Widgets.button(language.bind("ui.run.stage"), model::runStage, "#run-stage");
    stage.disableProperty().bind(busy.or(over));
    Button all = Widgets.button(language.bind("ui.run.all"), model::runAll, "#run-all");
    all.disableProperty().bind(busy.or(over));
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
        main,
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

  void focus() {
    main.requestFocus();
  }
}
