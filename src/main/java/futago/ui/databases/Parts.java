package futago.ui.databases;

import futago.text.Message;
import futago.text.TerminalText;
import futago.ui.theme.Language;
import futago.ui.theme.Menus;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Creates the cards, rows and buttons of the Databases page.
record Parts(Language language) {
  private static final double NAME_WIDTH = 190;

  /// Creates a card with a heading, and controls at its right.
  VBox card(String title, Node body, Node... controls) {
    HBox head =
        Widgets.row(8, stretched(Widgets.wrappingLabel(language.bind(title), "section-title")));
    head.getChildren().addAll(controls);
    return Widgets.styled(new VBox(8, head, body), "card", "catalog-card");
  }

  /// Creates a list that is redrawn from each answer, and shows the wait or the failure otherwise.
  <T> VBox list(Reading<T> reading, String id, Function<T, List<? extends Node>> rows) {
    VBox list = Widgets.styled(new VBox(), id);
    language.observe(
        () ->
            list.getChildren()
                .setAll(reading.value().get().map(rows).orElseGet(() -> List.of(absence(reading)))),
        reading.value(),
        reading.problem());
    return list;
  }

  private Node absence(Reading<?> reading) {
    List<Message> problem = reading.problem().get();
    return problem.isEmpty()
        ? Widgets.row(8, Widgets.spinner(16), note(Message.of("databases.reading")))
        : Widgets.wrappingLabel(lines(problem), "finding-what");
  }

  /// Creates a row with a name, a note below it, a description and buttons.
  HBox row(String name, Message note, Message description, Node... buttons) {
    var first =
        new VBox(Widgets.wrappingLabel(TerminalText.clean(name), "catalog-name"), note(note));
    first.setMinWidth(NAME_WIDTH);
    first.setMaxWidth(NAME_WIDTH);
    return row(
        name, first, stretched(Widgets.wrappingLabel(language.format(description))), buttons);
  }

  private HBox row(String name, Node first, Node second, Node[] buttons) {
    HBox row = Widgets.styled(Widgets.row(8, first, second), "catalog-row");
    for (Node button : buttons) {
      button.setAccessibleText(name + ": " + ((Labeled) button).getText());
      row.getChildren().add(button);
    }
    row.setUserData(name);
    return row;
  }

  /// Creates a row with a description, and a statement below it.
  HBox statementRow(String name, Message description, String statement, Node... buttons) {
    var texts =
        new VBox(
            2,
            Widgets.wrappingLabel(language.format(description)),
            Widgets.truncatingLabel(statement, "mono", "faint"));
    return row(name, Widgets.growWidth(texts), new Region(), buttons);
  }

  /// The text is not bound, because rows are redrawn often, and when the language changes.
  Button button(String key, Runnable action, String name) {
    return Widgets.button(new SimpleStringProperty(language.format(key)), action, name, "small");
  }

  Label note(Message message) {
    return Widgets.wrappingLabel(language.format(message), "faint");
  }

  String lines(List<Message> messages) {
    return messages.stream().map(language::format).collect(Collectors.joining("\n"));
  }

  /// Creates a drop-down list of names.
  static MenuButton chooser(
      ObservableValue<String> shown,
      Supplier<List<String>> names,
      Consumer<String> choose,
      String id) {
    MenuButton menu = Widgets.styled(new MenuButton(), id, "small");
    menu.setMnemonicParsing(false);
    menu.textProperty().bind(shown);
    Menus.fill(
        menu,
        () ->
            names.get().stream()
                .map(name -> Menus.item(new Label(name), "", () -> choose.accept(name)))
                .toList());
    return menu;
  }

  private static Label stretched(Label label) {
    label.setMaxWidth(Double.MAX_VALUE);
    return Widgets.growWidth(label);
  }
}
