package futago.ui.workshop;

import futago.practice.workshop.Attempt;
import futago.practice.workshop.Exercise;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.scene.layout.VBox;

/// What the exercises have shown, and the page to take home.
final class RecapView extends VBox {
  RecapView(Workshop workshop, Language language) {
    super(6);
    List<Attempt> finished = workshop.finished();
    long right = finished.stream().filter(Attempt::wasPredicted).count();
    Widgets.setChildren(
        Widgets.styled(this, "#exercise-recap"),
        Widgets.label(language.format("workshop.recap"), "section-title"),
        Widgets.wrappingLabel(
            language.format(
                "workshop.recap.score", finished.size(), Exercise.values().length, right),
            "remedy"),
        Widgets.button(
            Icon.SAVE.of(15),
            language.bind("workshop.handout.save"),
            () -> workshop.host().saveHandout(finished),
            "#exercise-handout",
            "small",
            "primary"));
    for (Exercise exercise : Exercise.values()) {
      getChildren().add(Widgets.bullet(language.format(exercise.lesson())));
    }
    getChildren()
        .addAll(
            Widgets.wrappingLabel(language.format("workshop.finished"), "remedy"),
            Widgets.button(
                language.bind("workshop.recap.back"),
                () -> workshop.select(Exercise.SWITCHOVER),
                "#exercise-again",
                "link"));
  }
}
