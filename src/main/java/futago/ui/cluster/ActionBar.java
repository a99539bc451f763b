package futago.ui.cluster;

import futago.ui.theme.KeyRepeatGuard;
import futago.ui.theme.Language;
import futago.ui.theme.Menus;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CustomMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;

/// The cluster actions: two buttons and a menu for the rest. An unavailable action is dimmed but
/// stays focusable, so that a screen reader can announce the reason.
final class ActionBar extends HBox {

  private static final double WIDTH = 196;

  private final ActionModel model;
  private final Language language;
  private final Button first = Widgets.noShrink(Widgets.styled(new Button(), "primary"));
  private final Button second = Widgets.noShrink(new Button());
  private final MenuButton more =
      Widgets.noShrink(Widgets.styled(new MenuButton(), "#action-more"));
  private List<String> shown = List.of();
  private boolean usedMouse;

  ActionBar(ActionModel model, Language language) {
    super(8);
    this.model = model;
    this.language = language;
    getChildren().addAll(first, second, more);
    for (Button button : List.of(first, second)) {
      // A fixed width keeps the next button in place when the label changes.
      button.setPrefWidth(WIDTH);
      button.setMnemonicParsing(false);
    }
    Widgets.styled(this, "#cluster-actions", "cluster-actions").setAlignment(Pos.CENTER_LEFT);
    Menus.fill(more, this::others);
    more.setOnShown(_ -> shown());
    more.textProperty().bind(language.bind("ui.cluster.action.more"));
    // Hide the buttons until the first poll, or they would change under the pointer.
    getChildren().forEach(button -> button.visibleProperty().bind(model.loaded()));
    model.loaded().addListener((_, _, _) -> passFocusOn());
    language.observe(this::update, model.offers(), model.suggested(), model.operation().state());
  }

  /// Focuses the first button as soon as it is visible.
  void focus() {
    (first.isVisible() ? first : this).requestFocus();
  }

  private void passFocusOn() {
    if (isFocused()) {
      focus();
    }
  }

  private void update() {
    List<ActionOffer> visibleOffers = buttonOffers();
    fill(first, visibleOffers.get(0));
    fill(second, visibleOffers.get(1));
  }

  private List<MenuItem> others() {
    return model.offers().get().stream()
        .filter(offer -> !shown.contains(offer.id()))
        .map(this::item)
        .toList();
  }

  /// Returns the actions for the two buttons, which stay the same while an action runs.
  private List<ActionOffer> buttonOffers() {
    if (model.isBusy() && !shown.isEmpty()) {
      return model.offers().get().stream().filter(offer -> shown.contains(offer.id())).toList();
    }
    List<ActionOffer> wanted = model.buttonOffers();
    shown = wanted.stream().map(ActionOffer::id).toList();
    return wanted;
  }

  private String obstacle(ActionOffer offer) {
    if (!model.isBusy() && model.canGuide(offer)) {
      return "";
    }
    return model.isBusy()
        ? language.format("ui.cluster.action.busy")
        : offer.obstacle().stream().map(language::format).collect(Collectors.joining("\n"));
  }

  private void fill(Button button, ActionOffer offer) {
    button.setId("action-" + offer.id());
    button.setText(language.format(offer.label()));
    button.setOnAction(_ -> model.choose(offer));
    String obstacle = obstacle(offer);
    Widgets.toggleStyle(button, "unavailable", !obstacle.isEmpty());
    button.setAccessibleHelp(obstacle);
    // The tooltip shows a long node name in full.
    String hint = obstacle.isEmpty() ? button.getText() : obstacle;
    if (button.getTooltip() == null || !button.getTooltip().getText().equals(hint)) {
      var tip = new Tooltip(hint);
      tip.setWrapText(true);
      tip.setMaxWidth(420);
      button.setTooltip(tip);
    }
  }

  private MenuItem item(ActionOffer offer) {
    String obstacle = obstacle(offer);
    return Menus.item(
        new Label(language.format(offer.label())),
        obstacle,
        () -> choose(offer),
        "#action-" + offer.id(),
        obstacle.isEmpty() ? "available" : "unavailable");
  }

  private void choose(ActionOffer offer) {
    model.choose(offer);
    if (!usedMouse) {
      KeyRepeatGuard.install(getScene());
    }
  }

  private void shown() {
    usedMouse = false;
    Node content = ((CustomMenuItem) more.getItems().getFirst()).getContent();
    content.getScene().addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> usedMouse = true);
  }
}
