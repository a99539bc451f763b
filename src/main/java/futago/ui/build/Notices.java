package futago.ui.build;

import futago.engine.RunOutcome;
import futago.engine.StepFailure;
import futago.engine.StepId;
import futago.text.Message;
import futago.ui.settings.FieldLocator;
import futago.ui.slide.SlideView;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Shows a run's outcome above the slide's commands: failure, conflict, cancellation or completion.
final class Notices {
  private final WorkModel model;
  private final Language language;
  private final SlideView slide;
  private final WorkView.Context context;
  private final Function<StepId, String> titles;
  private Optional<Message> unread;

  Notices(
      WorkModel model,
      Language language,
      SlideView slide,
      Function<StepId, String> titles,
      WorkView.Context context) {
    this.context = context;
    this.model = model;
    this.language = language;
    this.slide = slide;
    this.titles = titles;
    model.run().outcome().addListener((_, _, _) -> update());
    model.control().error().addListener((_, _, _) -> update());
    // Show the introductory note only until the user changes the slide or starts a run.
    unread = context.introNote();
    model.slides().index().addListener((_, _, _) -> read());
    model.run().phase().addListener((_, _, _) -> read());
    language.observe(this::update);
  }

  private void read() {
    if (unread.isPresent()) {
      unread = Optional.empty();
      update();
    }
  }

  private Optional<Button> form(String node, Message... message) {
    return context
        .form()
        .filter(_ -> Stream.of(message).anyMatch(FieldLocator::refersToField))
        .map(form ->
            Widgets.button(
                Icon.EDIT.of(16),
                language.bind("ui.form"),
                () -> form.open(node, List.of(message)),
                "#notice-form"));
  }

  private void update() {
    Optional<Message> error = model.control().error().get();
    if (error.isPresent()) {
      slide.notice(Optional.of(simple("failure", Icon.FAILED, language.format(error.get()))));
      return;
    }
    slide.notice(
        model
            .run()
            .outcome()
            .get()
            .flatMap(this::notice)
            .or(() ->
                unread.map(message ->
                    Widgets.wrappingLabel(
                        language.format(message), "#notice-first", "first-words"))));
  }

  private Optional<Node> notice(RunOutcome outcome) {
    return switch (outcome) {
      case RunOutcome.Done done ->
          model.run().next().isPresent() || done.summary().applied() == 0
              ? Optional.empty()
              : Optional.of(
                  simple(
                      "good",
                      Icon.CHECK,
                      language.format("ui.run.done", language.formatUnbroken(model.run().took()))));
      case RunOutcome.Failed failed -> {
        StepFailure first = failed.failures().getFirst();
        yield Optional.of(
            new FailureCard(language, titles, context.saveBundle())
                .of(
                    failed.failures(),
                    form(first.node(), first.remedy(), first.what()),
                    skip(first.step())));
      }
      case RunOutcome.Refused refused ->
          Optional.of(
              ConflictCard.of(
                  refused.refusals(),
                  language,
                  form(
                      refused.refusals().getFirst().node(),
                      refused.refusals().getFirst().conflict().found()),
                  model.control()::dryRun,
                  model::retryErasing));
      case RunOutcome.Cancelled cancelled ->
          Optional.of(
              simple(
                  "stopped",
                  Icon.STOP,
                  language.format("ui.run.stopped", titles.apply(cancelled.next()))));
    };
  }

  private Optional<Runnable> skip(StepId step) {
    return model.canSkip(step) ? Optional.of(() -> model.skip(step)) : Optional.empty();
  }

  private static Region simple(String style, Icon icon, String text) {
    return Widgets.styled(
        new VBox(Widgets.heading(icon, text)), "#notice-" + style, "card", "notice", style);
  }
}
