package futago.ui.connect;

import futago.spec.ClusterSpec;
import futago.ui.look.Parts;
import java.util.Optional;
import java.util.function.Predicate;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Fields that most people never need, behind a line that opens them.
final class Fold extends VBox {
  private final ToggleButton line;

  /// @param id the line's name for tests
  /// @param title what the line says, a text key
  /// @param inside whether a field, by its path, is among them
  Fold(Form form, String id, String title, Predicate<String> inside, Node content) {
    super(10);
    line = Parts.fold(form.language().saying(title), id);
    Parts.only(content, line.selectedProperty());
    getChildren().addAll(new HBox(line), content);
    // What is wrong must not be hidden.
    Runnable reveal =
        () -> {
          if (form.model().problems().get().keySet().stream().anyMatch(inside)) {
            line.setSelected(true);
          }
        };
    form.model().problems().addListener((_, _, _) -> reveal.run());
    line.selectedProperty().addListener((_, _, _) -> reveal.run());
  }

  /// Opens it as soon as a file has what is inside.
  Fold openWhere(ObservableValue<Optional<ClusterSpec>> spec, Predicate<ClusterSpec> has) {
    line.setSelected(spec.getValue().filter(has).isPresent());
    spec.addListener(
        (_, before, now) -> {
          if (now.filter(has).isPresent() && before.filter(has).isEmpty()) {
            line.setSelected(true);
          }
        });
    return this;
  }

  void open() {
    line.setSelected(true);
  }
}
