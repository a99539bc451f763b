package futago.ui.settings;

import futago.ui.theme.Language;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.util.Locale;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.VBox;

/// A decision with radio buttons. Each answer states its consequence, and shows its fields while it
/// is selected.
final class Question<T extends Enum<T>> extends VBox {
  private final Language language;
  private final String name;
  private final Value<T> chosen;
  private final ToggleGroup group = new ToggleGroup();

  /// @param name identifies the question in message keys and ids
  Question(Language language, String name, Value<T> chosen) {
    super(10);
    this.language = language;
    this.name = name;
    this.chosen = chosen;
    Widgets.styled(this, "card", "form-card")
        .getChildren()
        .add(Widgets.wrappingLabel(language.bind("wizard.question." + name), "section-title"));
  }

  Question<T> answer(T answer, Node... fields) {
    String id = answer.name().toLowerCase(Locale.ROOT);
    String key = "wizard.question." + name + "." + id;
    RadioButton button = Widgets.styled(new RadioButton(), "#" + name + "-" + id);
    button.textProperty().bind(language.bind(key));
    button.accessibleHelpProperty().bind(language.bind(key + ".text"));
    button.setToggleGroup(group);
    // The arrow keys select a radio button without firing it.
    button
        .selectedProperty()
        .addListener((_, _, selected) -> {
          if (selected) {
            chosen.set(answer);
          }
        });
    Label consequence = Widgets.wrappingLabel(language.bind(key + ".text"), "remedy");
    chosen.subscribe(now -> {
      button.setSelected(now == answer);
      Widgets.toggleStyle(consequence, "check-bad", now == answer && id.equals("none"));
    });
    VBox details = Widgets.styled(new VBox(8, consequence), "answer");
    if (fields.length > 0) {
      details.getChildren().add(Widgets.showWhen(new VBox(10, fields), chosen.isEqualTo(answer)));
    }
    getChildren().add(new VBox(2, button, details));
    return this;
  }
}
