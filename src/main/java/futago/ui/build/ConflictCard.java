package futago.ui.build;

import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toList;

import futago.engine.Refusal;
import futago.engine.StepState.Conflict;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Shows conflicts with existing data or configuration, each with a field for its confirmation
/// token. Overwriting requires every token; if one of two sides must be discarded, it requires
/// exactly one of theirs.
public final class ConflictCard {
  private ConflictCard() {}

  /// Creates the card in the current language.
  ///
  /// @param refusals the conflicts
  /// @param form a button that opens the related form field, if any
  /// @param recheck repeats the dry run, in case the user has resolved the conflict
  /// @param erase resumes the run with permission to overwrite the given subjects
  public static Region of(
      List<Refusal> refusals,
      Language language,
      Optional<Button> form,
      Runnable recheck,
      Consumer<Set<String>> erase) {
    boolean overwrites =
        refusals.stream().anyMatch(refusal -> !refusal.conflict().subject().isEmpty());
    VBox card =
        Widgets.styled(
            new VBox(
                8,
                Widgets.heading(
                    Icon.WARNING,
                    language.format(overwrites ? "ui.conflict.title" : "ui.conflict.fix"))),
            "#conflict-card",
            "card",
            "notice",
            "conflict");
    Set<String> subjects =
        refusals.stream()
            .map(refusal -> refusal.conflict().subject())
            .filter(subject -> !subject.isEmpty())
            .collect(Collectors.toCollection(LinkedHashSet::new));
    refusals.forEach(refusal ->
        card.getChildren().add(Widgets.wrappingLabel(language.format(refusal.conflict().found()))));
    Button again = Widgets.button(Icon.RETRY.of(16), language.bind("ui.conflict.look"), recheck);
    HBox buttons = new HBox(8, again);
    form.ifPresent(buttons.getChildren()::add);
    // A conflict without a token, such as another run in progress, cannot be overridden.
    if (subjects.isEmpty()) {
      card.getChildren().add(buttons);
      return card;
    }
    card.getChildren().add(Widgets.wrappingLabel(language.format("ui.conflict.cure"), "remedy"));
    var fields = new ArrayList<TextField>();
    Button go =
        Widgets.button(
            language.bind("ui.conflict.go"),
            () -> erase.accept(typed(fields)),
            "#conflict-go",
            "danger");
    go.setDisable(true);
    for (String subject : subjects) {
      TextField field = Widgets.styled(new TextField(), "#conflict-word", "mono");
      field.setPromptText(subject);
      field.setAccessibleText(language.format("ui.conflict.type", subject));
      field.setMaxWidth(360);
      field.textProperty().addListener((_, _, _) -> go.setDisable(!isEnough(fields, refusals)));
      field.setUserData(subject);
      field.setOnAction(_ -> {
        if (!go.isDisabled()) {
          go.fire();
        }
      });
      fields.add(field);
      card.getChildren()
          .add(
              new VBox(
                  4, Widgets.wrappingLabel(language.format("ui.conflict.type", subject)), field));
    }
    buttons.getChildren().addFirst(go);
    card.getChildren().add(buttons);
    return card;
  }

  private static Set<String> typed(List<TextField> fields) {
    return fields.stream()
        .filter(field -> field.getText().strip().equals(field.getUserData()))
        .map(field -> field.getText().strip())
        .collect(Collectors.toSet());
  }

  private static boolean isEnough(List<TextField> fields, List<Refusal> refusals) {
    Set<String> typed = typed(fields);
    Map<Boolean, List<String>> tokens =
        refusals.stream()
            .map(Refusal::conflict)
            .filter(it -> !it.subject().isEmpty())
            .collect(partitioningBy(Conflict::isSide, mapping(Conflict::subject, toList())));
    List<String> sides = tokens.get(true);
    return typed.containsAll(tokens.get(false))
        && (sides.isEmpty() || sides.stream().filter(typed::contains).count() == 1);
  }
}
