package futago.ui.settings;

import futago.spec.ClusterSpec;
import futago.ui.theme.Widgets;
import java.util.Optional;
import java.util.function.Predicate;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// A collapsible section for rarely needed fields.
final class CollapsibleSection extends VBox implements Hideable {
  private final ToggleButton line;

  /// @param id the id of the toggle, for tests
  /// @param title the message key of the title
  /// @param inside whether a field path belongs to this section
  CollapsibleSection(Form form, String id, String title, Predicate<String> inside, Node content) {
    super(10);
    line = Widgets.sectionToggle(form.language().bind(title), id);
    Widgets.showWhen(content, line.selectedProperty());
    getChildren().addAll(new HBox(line), content);
    // Keep the section expanded while it contains a problem.
    Runnable reveal =
        () -> {
          if (form.model().problems().get().keySet().stream().anyMatch(inside)) {
            line.setSelected(true);
          }
        };
    form.model().problems().addListener((_, _, _) -> reveal.run());
    line.selectedProperty().addListener((_, _, _) -> reveal.run());
  }

  /// Expands the section as soon as the spec uses its settings.
  CollapsibleSection openWhen(
      ObservableValue<Optional<ClusterSpec>> spec, Predicate<ClusterSpec> has) {
    line.setSelected(spec.getValue().filter(has).isPresent());
    spec.addListener((_, before, now) -> {
      if (now.filter(has).isPresent() && before.filter(has).isEmpty()) {
        line.setSelected(true);
      }
    });
    return this;
  }

  @Override
  public void reveal() {
    line.setSelected(true);
  }
}
