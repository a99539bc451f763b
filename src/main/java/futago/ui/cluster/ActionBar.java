package futago.ui.cluster;

import futago.text.Message;
import futago.ui.theme.KeyRepeatGuard;
import futago.ui.theme.Language;
import futago.ui.theme.Menus;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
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

/// The cluster actions: the switchover, a menu of the others and the headline's next step. An
/// unavailable action is dimmed but stays focusable, so that a screen reader can announce the
/// reason.
final class ActionBar extends HBox {

  private static final double WIDTH = 184;

  private final ActionModel model;
  private final Language language;
  private final Button switchover = new Button();
  private final Button remedy = Widgets.noShrink(Widgets.styled(new Button(), "primary"));
  private final MenuButton more =
      Widgets.noShrink(Widgets.styled(new MenuButton(), "#action-more"));
  private final MainButton.Elsewhere elsewhere;
  private Optional<MainButton> main = Optional.empty();
  private boolean usedMouse;

  ActionBar(ActionModel model, MainButton.Elsewhere elsewhere, Language language) {
    super(8);
    this.elsewhere = elsewhere;
    this.model = model;
    this.language = language;
    getChildren().addAll(switchover, more, remedy);
    // This width keeps the menu in place when the label changes, unless the names are long.
    switchover.setMinWidth(WIDTH);
    switchover.setMnemonicParsing(false);
    remedy.setMnemonicParsing(false);
    Widgets.styled(this, "#cluster-actions", "cluster-actions").setAlignment(Pos.CENTER_LEFT);
    Menus.fill(more, this::others);
    more.setOnShown(_ -> shown());
    more.textProperty().bind(language.bind("ui.cluster.action.more"));
    // Hide the buttons until the first poll, or they would change under the pointer.
    switchover.visibleProperty().bind(model.loaded());
    more.visibleProperty().bind(model.loaded());
    model.loaded().addListener((_, _, _) -> passFocusOn());
    language.observe(this::update, model.offers(), model.nextStep(), model.operation().state());
  }

  /// Focuses the first button as soon as it is visible.
  void focus() {
    (switchover.isVisible() ? switchover : this).requestFocus();
  }

  private void passFocusOn() {
    if (isFocused()) {
      focus();
    }
  }

  private void update() {
    ActionOffer move = model.offers().get().getFirst();
    fill(switchover, move.id(), move.label(), obstacle(move), () -> model.choose(move));
    // The button stays the same while an action runs.
    if (!model.isBusy()) {
      main = MainButton.of(model.nextStep().getValue(), model, elsewhere);
    }
    Widgets.setShown(remedy, main.isPresent());
    remedy.setId(null);
    main.ifPresent(each ->
        fill(
            remedy,
            each.id(),
            each.label(),
            each.offer().map(this::obstacle).orElse(""),
            each.press()));
  }

  private List<MenuItem> others() {
    return model.offers().get().stream()
        .skip(1)
        .filter(offer -> main.filter(each -> each.id().equals(offer.id())).isEmpty())
        .map(this::item)
        .toList();
  }

  private String obstacle(ActionOffer offer) {
    if (!model.isBusy() && model.canGuide(offer)) {
      return "";
    }
    return model.isBusy()
        ? language.format("ui.cluster.action.busy")
        : offer.obstacle().stream().map(language::format).collect(Collectors.joining("\n"));
  }

  private void fill(Button button, String id, Message label, String obstacle, Runnable press) {
    button.setId("action-" + id);
    button.setText(language.format(label));
    button.setOnAction(_ -> press.run());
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
