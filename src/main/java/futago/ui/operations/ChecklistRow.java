package futago.ui.operations;

import futago.text.Message;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// One subject of the Operations page: a badge, one line and one button, with details on request.
final class ChecklistRow extends VBox {
  private static final double TITLE_WIDTH = 150;
  private static final double BADGE_WIDTH = 104;
  private static final double BUTTON_WIDTH = 88;

  private final VBox details = Widgets.styled(new VBox(8), "row-details");
  private final Language language;

  private final Label badge = Widgets.label("");
  private final Label line = Widgets.growWidth(Widgets.wrappingLabel(""));
  private final Label title;
  private final Value<Optional<Shortcut>> shortcut = new Value<>(Optional.empty());

  /// What the button of a closed row does in place of only opening it.
  ///
  /// @param label the message key of the button's label
  record Shortcut(String label, Runnable action) {}

  /// @param id identifies the row, also in tests
  /// @param titleKey the message key of the title
  ChecklistRow(String id, Icon icon, String titleKey, Value<Boolean> open, Language language) {
    this.language = language;

    title = Widgets.wrappingLabel(language.bind(titleKey), "section-title");
    title.setGraphic(icon.of(20));
    title.setGraphicTextGap(8);
    badge.setMinWidth(BADGE_WIDTH);
    line.setMaxWidth(Double.MAX_VALUE);

    Button button =
        Widgets.button(
            language.bindKey(
                () ->
                    open.get()
                        ? "ui.close"
                        : shortcut.get().map(Shortcut::label).orElse("checklist.open"),
                open,
                shortcut),
            () ->
                shortcut
                    .get()
                    .filter(_ -> !open.get())
                    .ifPresentOrElse(each -> each.action().run(), () -> open.set(!open.get())),
            "#operations-" + id,
            "small");
    button.setMinWidth(BUTTON_WIDTH);
    button
        .accessibleTextProperty()
        .bind(title.textProperty().concat(": ").concat(button.textProperty()));
    Widgets.setChildren(
        this, Widgets.row(12, title, badge, line, button), Widgets.showWhen(details, open));
    Widgets.styled(this, "#row-" + id, "card", "checklist-row");
  }

  /// Shows a state.
  ChecklistRow showing(ObservableValue<Check> check) {
    setTitleWidth(TITLE_WIDTH);
    badge.textProperty().bind(language.bindKey(() -> check.getValue().badge().label, check));
    line.textProperty()
        .bind(language.bindText(() -> language.format(check.getValue().line()), check));
    badge
        .textProperty()
        .subscribe(_ ->
            badge
                .getStyleClass()
                .setAll("label", "status-badge", check.getValue().badge().tone.style()));
    return this;
  }

  /// Shows a description, for a subject that has no state.
  ChecklistRow describing(Message text) {
    setTitleWidth(TITLE_WIDTH + BADGE_WIDTH + 12);
    Widgets.setShown(badge, false);
    line.textProperty().bind(language.bindText(() -> language.format(text)));
    return this;
  }

  ChecklistRow with(Node... parts) {
    details.getChildren().addAll(parts);
    return this;
  }

  ChecklistRow offering(Optional<Shortcut> action) {
    shortcut.set(action);
    return this;
  }

  private void setTitleWidth(double width) {
    title.setMinWidth(width);
    title.setMaxWidth(width);
  }
}
