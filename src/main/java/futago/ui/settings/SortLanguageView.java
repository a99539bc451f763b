package futago.ui.settings;

import futago.spec.ContentSpec;
import futago.spec.SortLanguage;
import futago.text.AsciiNormalizer;
import futago.text.Message;
import futago.ui.theme.Choice;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.text.Collator;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javafx.beans.property.StringProperty;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Asks for the language by which the database sorts text, and says what the answer means.
final class SortLanguageView extends VBox {
  /// Only a new form has the preset. A loaded cluster or draft keeps what it has.
  static final FormField FIELD =
      new FormField(
          "postgresql.sortLanguage",
          FormField.Kind.TEXT,
          SortLanguage.ofUser().tag(),
          "sorting.field",
          "sorting.field.prompt");

  private static final double FIELD_WIDTH = 190;

  private final ConnectModel model;
  private final Language language;
  private final StringProperty text;

  SortLanguageView(Form form) {
    super(3);
    model = form.model();
    language = form.language();
    text = model.text(FIELD);
    FieldView input = form.field(FIELD);
    input.addChoices(this::choices);
    input.setPrefWidth(FIELD_WIDTH);
    Label meaning =
        Widgets.wrappingLabel(
            language.bindText(() -> language.format(meaning()), model.draftJson()),
            "#sort-language-meaning");
    var row = new HBox(12, Widgets.noShrink(input), Widgets.growWidth(meaning));
    row.setAlignment(Pos.BOTTOM_LEFT);
    row.setFillHeight(false);
    getChildren().addAll(row, input.detachProblemLabel());
    Widgets.showWhen(this, model.text(FormField.VERSION).map(SortLanguageView::isAsked));
  }

  /// Leaves the language out if the form does not ask for it.
  static void applyTo(Map<FormField, String> values) {
    if (!isAsked(values.get(FormField.VERSION))) {
      values.remove(FIELD);
    }
  }

  private static boolean isAsked(String version) {
    return ContentSpec.isConfigurable(AsciiNormalizer.text(version));
  }

  private Message meaning() {
    if (text.get().isBlank()) {
      boolean hasLocale = model.draftJson().getValue().path("postgresql").has("locale");
      return Message.of(hasLocale ? "sorting.by-locale" : "sorting.by-bytes");
    }
    return SortLanguage.parse(AsciiNormalizer.text(text.get()))
        .map(chosen -> Message.of("sorting.by-language", chosen.nameIn(reader())))
        .orElse(Message.of("sorting.choose"));
  }

  private List<Choice> choices() {
    return SortLanguage.all().stream()
        .map(
            each -> new Choice(each.nameIn(reader()), each.tag(), true, () -> text.set(each.tag())))
        .sorted(Comparator.comparing(Choice::value, Collator.getInstance(reader())))
        .toList();
  }

  private Locale reader() {
    return language.texts().locale();
  }
}
