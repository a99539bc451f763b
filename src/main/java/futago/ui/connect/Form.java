package futago.ui.connect;

import futago.text.Message;
import futago.ui.look.Language;
import futago.ui.look.Parts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;

/// What the parts of the form have in common. Makes its fields and keeps them, so that one can be
/// found again.
record Form(ConnectModel model, Language language, List<FieldView> fields) {
  private static final int NARROW = 30;

  Form(ConnectModel model, Language language) {
    this(model, language, new ArrayList<>());
  }

  /// A field to type into.
  FieldView field(FormField field) {
    return field(field, language.saying(field.name()));
  }

  /// A field whose name changes.
  FieldView field(FormField field, ObservableValue<String> name) {
    var view = new FieldView(this, field, name);
    fields.add(view);
    return view;
  }

  /// A box to tick for what is true or not.
  CheckBox flag(FormField field) {
    CheckBox box = Parts.called(new CheckBox(), field.id());
    box.textProperty().bind(language.saying(field.name()));
    var flag = model.text(field);
    box.setSelected(flag.get().equals("true"));
    box.selectedProperty().addListener((_, _, now) -> flag.set(now.toString()));
    flag.addListener((_, _, now) -> box.setSelected(now.equals("true")));
    return box;
  }

  /// How to log in to a host.
  VBox login(FormField.Login login) {
    return new VBox(
        10,
        grid(List.of(50, 22, 28), login.host(), login.port(), login.user()),
        field(login.identity()),
        flag(login.sudo()));
  }

  /// A host's name as it is typed.
  Label host(int node, String style) {
    var typed = model.text(FormField.nodeName(node));
    String otherwise = node == 0 ? "ui.connect.first" : "ui.connect.second";
    return Parts.label(
        language.following(
            () -> typed.get().isBlank() ? language.say(otherwise) : typed.get().strip(), typed),
        style);
  }

  /// A card of the form.
  static VBox card(Node... parts) {
    return Parts.called(new VBox(10, parts), "card", "form-card");
  }

  /// Rows of fields in columns of so many per cent. What is wrong with a narrow one stands below
  /// its row, as wide as that: in its own width a sentence would be a tower of words.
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
        row.getChildren().add(cell.problemApart());
      }
    }
    return row;
  }

  /// Shows a field only while that holds.
  void only(FormField field, ObservableValue<Boolean> when) {
    fields.stream().filter(view -> view.field().equals(field)).forEach(it -> Parts.only(it, when));
  }

  /// Gives the focus to the field of that place.
  void focus(FormField field) {
    fields.stream().filter(view -> view.field().equals(field)).forEach(FieldView::focus);
  }

  /// Leads to the field that a message is about, and says it there.
  ///
  /// @param node the name of the node of which it was said
  void point(String node, Message said) {
    int place = model.text(FormField.nodeName(1)).get().strip().equals(node) ? 1 : 0;
    Optional<FormField> meant =
        FieldsMeant.by(said, place, model.diskKind().get() == ConnectModel.DiskKind.IMAGE);
    fields.stream()
        .filter(view -> meant.equals(Optional.of(view.field())))
        .forEach(view -> view.point(said));
  }
}
