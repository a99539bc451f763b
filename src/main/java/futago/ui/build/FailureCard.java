package futago.ui.build;

import futago.engine.StepFailure;
import futago.engine.StepId;
import futago.manual.ManualSection;
import futago.slide.RunEventFormatter;
import futago.ui.theme.HelpRequest;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Shows a step failure: the error, its remedy, and the command with its output.
///
/// @param titles returns the title of a step
public record FailureCard(Language language, Function<StepId, String> titles, Runnable saveBundle) {
  /// Creates the card in the current language.
  ///
  /// @param failures at most one per node
  /// @param form a button that opens the related form field, if any
  /// @param skip skips the step, if that is safe
  public Region of(List<StepFailure> failures, Optional<Button> form, Optional<Runnable> skip) {
    var row = new FlowPane(8, 6);
    form.ifPresent(row.getChildren()::add);
    skip.map(without ->
            Widgets.button(
                Icon.SKIP.of(16), language.bind("ui.run.skip"), without, "#skip", "small"))
        .ifPresent(row.getChildren()::add);
    Button copy =
        Widgets.button(
            Icon.COPY.of(14),
            language.bind("ui.failure.copy"),
            () -> Widgets.copy(failures.stream().map(this::text).collect(Collectors.joining("\n"))),
            "link");
    Button bundle =
        Widgets.button(
            Icon.SAVE.of(14),
            language.bind("ui.bundle.save"),
            saveBundle,
            "#failure-bundle",
            "link");
    row.getChildren()
        .addAll(
            copy,
            bundle,
            HelpRequest.link(ManualSection.about(failures.getFirst().what()), language));
    VBox card = Widgets.styled(new VBox(12), "#failure-card", "card", "notice", "failure");
    failures.forEach(failure -> card.getChildren().add(part(failure)));
    // Put the buttons above the output, which can be long.
    ((VBox) card.getChildren().getFirst()).getChildren().add(3, row);
    return card;
  }

  private Region part(StepFailure failure) {
    var part =
        new VBox(
            6,
            Widgets.heading(Icon.FAILED, title(failure)),
            Widgets.wrappingLabel(language.format(failure.what())),
            Widgets.wrappingLabel(remedy(failure), "remedy"));
    String log = log(failure);
    if (!log.isBlank()) {
      part.getChildren().add(Widgets.wrappingLabel(log, "notice-log"));
    }
    return part;
  }

  private String title(StepFailure failure) {
    return language.format("ui.failure.title", titles.apply(failure.step()), failure.node());
  }

  private String remedy(StepFailure failure) {
    return language.format("ui.failure.cure", language.format(failure.remedy()));
  }

  private String log(StepFailure failure) {
    var log = new StringBuilder();
    failure
        .action()
        .map(new RunEventFormatter(language.texts())::action)
        .ifPresent(action -> log.append(action).append('\n'));
    log.append(failure.error().isBlank() ? failure.output() : failure.error());
    failure
        .status()
        .ifPresent(status -> log.append('\n').append(language.format("ui.failure.status", status)));
    return log.toString().strip();
  }

  private String text(StepFailure failure) {
    return String.join(
        "\n",
        title(failure),
        language.format(failure.what()),
        remedy(failure),
        log(failure),
        failure.output());
  }
}
