package futago.ui.settings;

import futago.text.Message;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;

/// The shared context of the form's sections. Creates the field views and keeps them for later
/// lookup.
record Form(ConnectModel model, Language language, List<FieldView> fields) {
  private static final int NARROW = 30;

  Form(ConnectModel model, Language language) {
    this(model, language, new ArrayList<>());
  }

  /// Creates a text field.
  FieldView field(FormField field) {
    return field(field, language.bind(field.name()));
  }

  /// Creates a text field with a changing label.
  FieldView field(FormField field, ObservableValue<String> name) {
    return field(field, name, model.text(field));
  }

  /// Creates a text field that edits a part of a value, and shows the problems of the whole value.
  FieldView field(FormField field, ObservableValue<String> name, StringProperty part) {
    var view = new FieldView(this, field, name, part);
    fields.add(view);
    return view;
  }

  /// Creates a text field that has no path in the spec. The parts in a row have equal widths.
  static VBox part(String id, ObservableValue<String> name, StringProperty text) {
    return part(Widgets.styled(new TextField(), id), name, text);
  }

  /// The same with a given input, such as a password field.
  static VBox part(TextField input, ObservableValue<String> name, StringProperty text) {
    input.textProperty().bindBidirectional(text);
    input.accessibleTextProperty().bind(name);
    VBox box = Widgets.growWidth(new VBox(3, Widgets.label(name, "field-name"), input));
    box.setPrefWidth(0);
    return box;
  }

  /// Creates a check box for a boolean field.
  CheckBox flag(FormField field) {
    CheckBox box = Widgets.styled(new CheckBox(), field.id());
    box.textProperty().bind(language.bind(field.name()));
    var flag = model.text(field);
    box.setSelected(flag.get().equals("true"));
    box.selectedProperty().addListener((_, _, now) -> flag.set(now.toString()));
    flag.addListener((_, _, now) -> box.setSelected(now.equals("true")));
    return box;
  }

  /// Creates the address and the SSH fields of a machine.
  ///
  /// @param more further controls for the collapsed section
  VBox login(int host, Node... more) {
    FormField.Login login = FormField.login(host);
    var rare =
        new VBox(
            10,
            field(login.identity()),
            grid(List.of(70, 30), login.host(), login.port()),
            flag(login.sudo()));
    rare.getChildren().addAll(more);
    List<String> paths =
        Stream.of(login.identity(), login.host(), login.port()).map(FormField::path).toList();
    return new VBox(
        6,
        grid(List.of(56, 44), FormField.hostAddress(host), login.user()),
        new CollapsibleSection(
            this, "#more-login-" + host, "wizard.more-login", paths::contains, rare));
  }

  /// Creates an explanation in small print.
  Label note(String key) {
    return Widgets.wrappingLabel(language.bind(key), "remedy");
  }

  /// Creates a label that shows a host's name as it is typed.
  Label host(int node, String style) {
    var typed = model.text(FormField.nodeName(node));
    String otherwise = node == 0 ? "ui.connect.first" : "ui.connect.second";
    return Widgets.label(
        language.bindText(
            () -> typed.get().isBlank() ? language.format(otherwise) : typed.get().strip(), typed),
        style);
  }

  /// Puts a label above a control that is not a text field.
  ///
  /// @param name the message key of the label
  VBox labeled(String name, Node control) {
    return new VBox(3, Widgets.label(language.bind(name), "field-name"), control);
  }

  static VBox card(Node... parts) {
    return Widgets.styled(new VBox(10, parts), "card", "form-card");
  }

  /// Lays out fields in rows, with column widths in percent. The validation message of a narrow
  /// field spans its entire row, because it would otherwise wrap after every word.
  VBox grid(List<Integer> widths, FormField... cells) {
    var rows = new VBox(10);
    for (int first = 0; first < cells.length; first += widths.size()) {
      int after = Math.min(first + widths.size(), cells.length);
      rows.getChildren().add(row(widths, List.of(cells).subList(first, after)));
    }
    return rows;
  }

  private VBox row(List<Integer> widths, List<FormField> cells) {
    var grid = new GridPane(12, 10);
    var row = new VBox(3, grid);
    for (int width : widths) {
      var column = new ColumnConstraints();
      column.setPercentWidth(width);
      grid.getColumnConstraints().add(column);
    }
    for (int i = 0; i < cells.size(); i++) {
      FieldView cell = field(cells.get(i));
      GridPane.setValignment(cell, VPos.TOP);
      grid.add(cell, i, 0);
      if (widths.get(i) < NARROW) {
        row.getChildren().add(cell.detachProblemLabel());
      }
    }
    return row;
  }

  /// Returns the view of a field that has already been created.
  FieldView view(FormField field) {
    return fields.stream().filter(view -> view.field().equals(field)).findFirst().orElseThrow();
  }

  void focus(FormField field) {
    fields.stream().filter(view -> view.field().equals(field)).forEach(FieldView::focus);
  }

  /// Focuses the field that a message refers to, and shows the message there.
  ///
  /// @param node the name of the node that the message is about
  void focusFieldFor(String node, Message message) {
    int place = model.text(FormField.nodeName(1)).get().strip().equals(node) ? 1 : 0;
    Optional<FormField> target =
        FieldLocator.fieldFor(
            message, place, model.diskKind().get() == ConnectModel.DiskKind.IMAGE);
    target.ifPresent(model.safeguards()::enable);
    fields.stream()
        .filter(view -> target.equals(Optional.of(view.field())))
        .forEach(view -> view.focusWithHint(message));
  }
}
