package futago.ui.settings;

import futago.ui.theme.Icon;
import futago.ui.theme.Segments;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;

/// The question of who is alerted. It shows one type of channel at a time.
final class AlertCard {
  private static final List<ChannelType> TYPES = List.of(ChannelType.values());

  private final Form form;
  private final ConnectModel model;
  private final Value<ChannelType> chosen = new Value<>(ChannelType.MAIL);

  private AlertCard(Form form) {
    this.form = form;
    this.model = form.model();
  }

  static VBox of(Form form, AlertTester tester) {
    return new Question<>(form.language(), "alerts", form.model().safeguards().alerts)
        .answer(Safeguards.Alerts.SEND, new AlertCard(form).content(tester))
        .answer(Safeguards.Alerts.NONE);
  }

  private VBox content(AlertTester tester) {
    var content =
        new VBox(
            10,
            new HBox(12, form.labeled("ui.alert.channel", types()), Widgets.spacer(), language()));
    TYPES.forEach(type -> content.getChildren().add(new ChannelPage(form, type, chosen, tester)));
    defaultToGuiLanguage(content);
    return content;
  }

  private SegmentedButton types() {
    SegmentedButton types =
        Segments.of(
            TYPES,
            type -> form.language().bind("ui.alert.type." + type.id() + ".name"),
            chosen,
            chosen::set);
    for (ChannelType type : TYPES) {
      ToggleButton button =
          Widgets.styled(
              types.getButtons().get(TYPES.indexOf(type)), "#alert-type-" + type.id(), "channel");
      form.language().observe(() -> mark(button, type), model.problems());
      for (FormField field : type.fields()) {
        model
            .text(field)
            .addListener((_, _, _) -> {
              mark(button, type);
              // An opened file might use only channels whose pages are hidden.
              if (type.isFilledIn(model) && !chosen.get().isFilledIn(model)) {
                chosen.set(type);
              }
            });
      }
    }
    return types;
  }

  private void mark(ToggleButton button, ChannelType type) {
    if (type.hasProblem(model)) {
      button.setGraphic(Widgets.styled(Icon.WARNING.of(15), "wrong"));
      button.setAccessibleHelp(form.language().format("ui.alert.wrong"));
    } else if (type.isFilledIn(model)) {
      button.setGraphic(Widgets.styled(Icon.CHECK.of(15), "filled"));
      button.setAccessibleHelp(form.language().format("ui.alert.filled"));
    } else {
      button.setGraphic(null);
      button.setAccessibleHelp(null);
    }
  }

  private Node language() {
    StringProperty language = model.text(AlertFields.LANGUAGE);
    Node choice =
        Segments.of(
            List.of("en", "ja"),
            id -> new SimpleStringProperty(id.equals("ja") ? "日本語" : "English"),
            language.map(id -> id.isEmpty() ? "en" : id),
            language::set);
    return form.labeled(
        AlertFields.LANGUAGE.name(), Widgets.styled(choice, AlertFields.LANGUAGE.id()));
  }

  /// Sets the alert language to the GUI's when the user enters the first channel.
  private void defaultToGuiLanguage(Node content) {
    StringProperty language = model.text(AlertFields.LANGUAGE);
    List<StringProperty> channels =
        Stream.of(AlertFields.MAIL, AlertFields.WEBHOOK, AlertFields.NTFY)
            .map(model::text)
            .toList();
    for (StringProperty channel : channels) {
      channel.addListener((_, before, _) -> {
        boolean first =
            before.isEmpty() && channels.stream().filter(it -> !it.get().isEmpty()).count() == 1;
        if (first && content.isFocusWithin() && language.get().isEmpty()) {
          language.set(form.language().texts().locale().getLanguage().equals("ja") ? "ja" : "");
        }
      });
    }
  }
}
