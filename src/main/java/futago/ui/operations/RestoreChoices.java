package futago.ui.operations;

import futago.ui.databases.DatabasesModel;
import futago.ui.theme.Choice;
import futago.ui.theme.ChoiceField;
import futago.ui.theme.Language;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.TextField;

/// The drop-down lists of the restore form. They offer what exists now; something that has been
/// dropped must be typed.
record RestoreChoices(
    DatabasesModel model, TextField database, TextField tables, Language language) {
  private static final int MOST_CHOICES = 40;

  /// A comma inside quotes is part of a name.
  private static final Pattern NAME = Pattern.compile("(\"[^\"]*\"|[^,、，])+");

  /// Splits the text of the table field.
  static List<String> names(String text) {
    return NAME.matcher(text)
        .results()
        .map(name -> name.group().strip())
        .filter(name -> !name.isEmpty())
        .toList();
  }

  Node databaseField() {
    language.observe(this::readTables, database.textProperty(), model.catalog().value());
    return new ChoiceField(
        database,
        language,
        () ->
            model.databaseNames().stream()
                .map(name -> new Choice(name, "", true, () -> database.setText(name)))
                .toList(),
        model.catalog().value());
  }

  Node tableField() {
    return new ChoiceField(
        tables, language, this::tableChoices, model.tables().value(), database.textProperty());
  }

  private void readTables() {
    model.databaseNames().stream()
        .filter(database.getText().strip()::equals)
        .forEach(model::readTables);
  }

  /// What the user has begun to type narrows the list, and a choice replaces it.
  private List<Choice> tableChoices() {
    List<String> all =
        model
            .tables()
            .value()
            .get()
            .filter(read -> read.database().equals(database.getText().strip()))
            .map(DatabasesModel.Tables::names)
            .orElse(List.of());
    var chosen = new ArrayList<>(names(tables.getText()));
    String begun = chosen.isEmpty() ? "" : chosen.getLast().toLowerCase(Locale.ROOT);
    List<String> matching =
        all.stream().filter(name -> name.toLowerCase(Locale.ROOT).contains(begun)).toList();
    boolean isBegun = !chosen.isEmpty() && !all.contains(chosen.getLast()) && !matching.isEmpty();
    if (isBegun) {
      chosen.removeLast();
    }
    List<String> offered = isBegun ? matching : all;
    var choices = new ArrayList<Choice>();
    offered.stream()
        .limit(MOST_CHOICES)
        .forEach(name -> choices.add(new Choice(name, "", true, () -> choose(chosen, name))));
    if (offered.size() > MOST_CHOICES) {
      String more = language.format("databases.more-tables", offered.size() - MOST_CHOICES);
      choices.add(new Choice(more, "", false, () -> {}));
    }
    return choices;
  }

  private void choose(List<String> chosen, String name) {
    tables.setText(
        Stream.concat(chosen.stream(), Stream.of(name))
            .distinct()
            .collect(Collectors.joining(", ")));
  }
}
