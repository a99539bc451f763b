package futago.ui.settings;

import futago.spec.AlertsSpec;
import futago.ui.theme.Segments;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// The alert section of the form, collapsed unless the spec configures alerts.
final class AlertCard {
  private static final Map<String, String> NAMES =
      Map.of(
          "slack",
          "Slack",
          "teams",
          "Teams",
          "mattermost",
          "Mattermost",
          "discord",
          "Discord",
          "json",
          "JSON",
          "en",
          "English",
          "ja",
          "日本語");

  private AlertCard() {}

  static VBox of(Form form) {
    ConnectModel model = form.model();
    Function<FormField, ObservableValue<Boolean>> typed =
        field -> model.text(field).map(text -> !text.isBlank());
    StringProperty language = model.text(AlertFields.LANGUAGE);
    // A different URL might be a different service, so reset the explicit kind.
    model
        .text(AlertFields.WEBHOOK)
        .addListener(
            (_, before, _) -> {
              if (!before.isBlank()) {
                model.text(AlertFields.KIND).set("");
              }
            });
    var fields =
        new VBox(
            10,
            Widgets.wrappingLabel(form.language().bind("ui.alert.form"), "remedy"),
            form.grid(List.of(50, 50), AlertFields.MAIL, AlertFields.BY),
            Widgets.showWhen(
                form.grid(List.of(50, 50), AlertFields.USER, AlertFields.FROM),
                typed.apply(AlertFields.MAIL)),
            form.grid(List.of(50, 50), AlertFields.WEBHOOK, AlertFields.NTFY),
            Widgets.showWhen(
                choice(
                    form,
                    AlertFields.KIND,
                    List.of("slack", "teams", "mattermost", "discord", "json"),
                    model
                        .spec()
                        .flatMap(
                            spec ->
                                model
                                    .text(AlertFields.KIND)
                                    .map(
                                        kind ->
                                            spec.stream()
                                                .flatMap(it -> it.alerts().channels().stream())
                                                .filter(
                                                    channel ->
                                                        channel.kind().field().equals("webhook"))
                                                .map(channel -> channel.kind().id())
                                                .findFirst()
                                                .orElse(kind)))),
                typed.apply(AlertFields.WEBHOOK)),
            choice(
                form,
                AlertFields.LANGUAGE,
                List.of("en", "ja"),
                language.map(it -> it.isEmpty() ? "en" : it)),
            Widgets.wrappingLabel(form.language().bind("ui.alert.outside"), "remedy"),
            form.grid(List.of(50, 50), AlertFields.ALIVE, AlertFields.WATCH),
            form.field(AlertFields.PROMETHEUS));
    // When the user enters the first channel, default the alert language to the GUI's.
    List<StringProperty> channels =
        Stream.of(AlertFields.MAIL, AlertFields.WEBHOOK, AlertFields.NTFY)
            .map(model::text)
            .toList();
    for (StringProperty channel : channels) {
      channel.addListener(
          (_, before, _) -> {
            boolean first =
                before.isEmpty()
                    && channels.stream().filter(it -> !it.get().isEmpty()).count() == 1;
            if (first && fields.isFocusWithin() && language.get().isEmpty()) {
              language.set(form.language().texts().locale().getLanguage().equals("ja") ? "ja" : "");
            }
          });
    }
    return Form.card(
        new CollapsibleSection(
                form,
                "#more-alerts",
                "stage.alert.title",
                path -> path.startsWith("alerts") || path.startsWith("prometheus"),
                fields)
            .openWhen(model.spec(), spec -> !spec.alerts().equals(AlertsSpec.NONE)));
  }

  private static Node choice(
      Form form, FormField field, List<String> values, ObservableValue<String> chosen) {
    return new VBox(
        3,
        Widgets.label(form.language().bind(field.name()), "field-name"),
        Widgets.styled(
            Segments.of(
                values,
                value -> new SimpleStringProperty(NAMES.get(value)),
                chosen,
                form.model().text(field)::set),
            field.id()));
  }
}
