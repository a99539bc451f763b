package futago.ui.drill;

import futago.operation.action.DiskDifferences;
import futago.ui.drill.DrillModel.State;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/// The buttons to run, confirm and stop a drill. If data could be lost, the user confirms by typing
/// a token.
final class DrillBar extends VBox {
  private final DrillModel model;
  private final Language language;
  private final TextField token = Widgets.styled(new TextField(), "#drill-word");
  private final Button run;
  private final Button yes;
  private final Button no;
  private final Button breakLock;
  private final Button stop;
  private final Button close;
  private Class<?> shown = State.class;

  DrillBar(DrillModel model, Language language) {
    super(9);
    this.model = model;
    this.language = language;
    run = button("ui.drill.run", model::requestConfirmation, "#drill-run", "primary");
    run.setGraphic(Icon.PLAY.of(18));
    yes = button("ui.drill.yes", () -> model.confirm(token.getText()), "#drill-yes", "danger");
    no = button("ui.cancel", model::dismiss, "#drill-no");
    breakLock = button("ui.drill.break-lock", model::breakLock, "#drill-break-lock", "danger");
    stop = button("ui.drill.stop", model::stop, "#drill-stop", "danger-outline");
    close = button("ui.drill.close", model::dismiss, "#drill-close", "primary");
    token.setMaxWidth(260);
    token
        .accessibleTextProperty()
        .bind(
            language.bindText(
                () -> language.format("ui.drill.type", model.token()),
                model.chosen(),
                model.state()));
    token.textProperty().addListener((_, _, typed) -> yes.setDisable(!model.isConfirmation(typed)));
    token.setOnAction(_ -> model.confirm(token.getText()));
    Widgets.styled(this, "#drill-bar").setMinHeight(USE_PREF_SIZE);
    model.state().addListener((_, _, _) -> update());
    model.plan().addListener((_, _, _) -> enableStart());
    model.possible().addListener((_, _, _) -> enableStart());
    language.locale().addListener((_, _, _) -> draw());
    update();
  }

  private Button button(String key, Runnable action, String... names) {
    return Widgets.button(language.bind(key), action, names);
  }

  private void update() {
    draw();
    State now = model.state().get();
    if (!now.getClass().equals(shown)) {
      shown = now.getClass();
      focus(now);
    }
  }

  private void focus(State now) {
    switch (now) {
      case State.Confirming _ -> {
        token.clear();
        (model.token().isEmpty() ? no : token).requestFocus();
      }
      case State.Locked _ -> no.requestFocus();
      case State.Running _ -> stop.requestFocus();
      case State.Ended _ -> close.requestFocus();
      case State.Choosing _, State.Refused _, State.Failed _ -> {
        // The drill selector keeps the focus.
      }
    }
  }

  private void enableStart() {
    run.setDisable(!model.isPossible());
    breakLock.setDisable(!model.isPossible());
  }

  private void draw() {
    enableStart();
    yes.setDisable(!model.isConfirmation(token.getText()));
    switch (model.state().get()) {
      case State.Choosing _, State.Refused _, State.Failed _ ->
          show(List.of(), Widgets.spacer(), run);
      case State.Confirming confirming -> show(question(confirming), Widgets.spacer(), no, yes);
      case State.Locked _ -> show(List.of(), Widgets.spacer(), no, breakLock);
      case State.Running running -> {
        stop.setDisable(running.stopping());
        show(
            List.of(
                questionLabel(
                    language.format(running.stopping() ? "ui.drill.stopping" : "ui.drill.going"))),
            Widgets.spacer(),
            stop);
      }
      case State.Ended _ -> show(List.of(), Widgets.spacer(), close);
    }
  }

  private List<Node> question(State.Confirming confirming) {
    if (model.token().isEmpty()) {
      return List.of(questionLabel(language.format("ui.drill.sure")));
    }
    Label type = questionLabel(language.format("ui.drill.type", model.token()));
    DiskDifferences differences = confirming.plan().differences();
    return differences.exist()
        ? List.of(questionLabel(language.format(differences.refusal().what())), type, token)
        : List.of(type, token);
  }

  private static Label questionLabel(String text) {
    return Widgets.growWidth(Widgets.wrappingLabel(text, "drill-question"));
  }

  private void show(List<Node> above, Node... buttons) {
    getChildren().setAll(above);
    getChildren().add(Widgets.row(8, buttons));
  }
}
