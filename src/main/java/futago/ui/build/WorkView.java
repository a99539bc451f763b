package futago.ui.build;

import futago.engine.RunOutcome;
import futago.spec.Advice;
import futago.text.Message;
import futago.ui.slide.SlideView;
import futago.ui.theme.FileDialogs;
import futago.ui.theme.Language;
import futago.ui.theme.Scrolling;
import futago.ui.theme.Widgets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The Build page: all stages at the top; the steps and the growing stack on the left; and the
/// slide, the node panes and the buttons.
public final class WorkView extends BorderPane {
  private static final double STACK_SHARE = 0.4;

  /// The slide's share of the height during a run of several steps. It is fixed, so that the panes
  /// do not jump.
  private static final double RUNNING_SHARE = 0.4;

  /// The most that the slide takes between runs.
  private static final double SLIDE_SHARE = 0.56;

  /// The most that it takes above a long result, such as that of `crm_mon`.
  private static final double RESULT_SHARE = 0.44;

  private static final int SHORT_RESULT_LINES = 9;

  /// The most that it takes in presentation mode, and after a failure or conflict.
  private static final double LARGE_SHARE = 0.66;

  private final WorkModel model;
  private final RunButtons buttons;
  private final Label outdated;

  /// The parts of the window that the page uses.
  ///
  /// @param files prompts for the file to save output to
  /// @param presenting whether presentation mode is on
  /// @param explain shows the explanation of the selected stage
  /// @param form opens the cluster's form; empty if it has none
  /// @param saveBundle saves the diagnostics for a bug report
  /// @param clock the nodes' clock
  /// @param introNote a note to show once, on the first slide
  /// @param introduction draws a page of the talk's introduction
  /// @param shells present on a practice cluster
  public record Context(
      FileDialogs files,
      ObservableValue<Boolean> presenting,
      Runnable explain,
      Optional<FormOpener> form,
      Runnable saveBundle,
      InstantSource clock,
      Optional<Message> introNote,
      IntFunction<Region> introduction,
      Optional<Shells> shells) {}

  public WorkView(WorkModel model, Language language, Context context) {
    this.model = model;
    RunModel run = model.run();
    ObservableValue<Boolean> presenting = context.presenting();
    ObservableValue<Boolean> notPresenting = presenting.map(shown -> !shown);
    var slide = new SlideView(model.slides(), language, model::turn, context.explain());
    new Notices(model, language, slide, model.slides()::titleOf, context);
    boolean isPractice = context.shells().isPresent();
    buttons =
        new RunButtons(
            model,
            language,
            presenting.map(shown -> shown || isPractice),
            context.form().map(form -> () -> form.open("", List.of())));
    run.phase().addListener((_, _, phase) -> focus(phase, slide));
    model
        .introduction()
        .addListener((_, _, page) -> {
          if (page.isEmpty()) {
            buttons.focus();
          }
        });
    ObservableValue<Boolean> showsStep = model.introduction().map(Optional::isEmpty);
    outdated =
        Widgets.wrappingLabel(
            language.bind("ui.run.outdated"), "#outdated", "fencing", "fencing-text");
    outdated(false);
    VBox centre =
        Widgets.styled(
            new VBox(
                10,
                outdated,
                specWarnings(language),
                Widgets.showWhen(
                    Widgets.growHeight(
                        new IntroductionView(model, language, context.introduction())),
                    model.introduction().map(Optional::isPresent)),
                Widgets.showWhen(slide, showsStep),
                Widgets.showWhen(
                    Widgets.growHeight(new NodePanes(model, language, context)), showsStep),
                buttons),
            "work");
    centre.setMinSize(0, 0);
    sizeSlide(slide, centre.heightProperty(), presenting);
    setCenter(centre);
    var stack = new StackView(model.slides(), run, language);
    stack.prefHeightProperty().bind(heightProperty().multiply(STACK_SHARE));
    var steps = new StepListView(model.slides(), run, language, model::select);
    setLeft(
        Widgets.showWhen(
            Widgets.styled(
                new VBox(
                    new ProgressView(run, language, context.clock()),
                    Widgets.growHeight(steps),
                    Widgets.wrappingLabel(language.bind("ui.rail.legend"), "faint", "rail-legend"),
                    stack),
                "rail-side"),
            notPresenting));
    setTop(new StageBar(model.slides(), run, language, model::select));
    setMinSize(0, 0);
  }

  /// Warns about `cluster.json` until the first step runs, as `apply` does before its steps.
  private Label specWarnings(Language language) {
    List<Message> warnings = Advice.aboutFenceSecrets(model.slides().plan().spec());
    Label label =
        Widgets.wrappingLabel(
            language.bindText(
                () -> warnings.stream().map(language::format).collect(Collectors.joining("\n"))),
            "#spec-warnings",
            "fencing",
            "fencing-text");
    Widgets.setShown(label, !warnings.isEmpty());
    model
        .run()
        .phase()
        .addListener((_, _, phase) -> {
          if (phase == RunModel.Phase.RUNNING) {
            Widgets.setShown(label, false);
          }
        });
    return label;
  }

  /// The panes get all of the height that the slide does not need.
  private void sizeSlide(
      SlideView slide, ReadOnlyDoubleProperty height, ObservableValue<Boolean> presenting) {
    RunModel run = model.run();
    slide
        .prefHeightProperty()
        .bind(
            Bindings.when(model.isTouring().isEqualTo(true))
                .then(height.multiply(RUNNING_SHARE))
                .otherwise(USE_COMPUTED_SIZE));
    slide
        .maxHeightProperty()
        .bind(
            Bindings.createDoubleBinding(
                () -> height.get() * share(presenting.getValue()),
                height,
                run.outcome(),
                model.slides().index(),
                presenting));
  }

  private double share(boolean presented) {
    return switch (model.run().outcome().get().orElse(null)) {
      case RunOutcome.Failed _, RunOutcome.Refused _ -> LARGE_SHARE;
      case RunOutcome.Done _ when model.outputLines() > SHORT_RESULT_LINES -> RESULT_SHARE;
      case null, default -> presented ? LARGE_SHARE : SLIDE_SHARE;
    };
  }

  /// Shows or hides the warning that the form or the file has changed since the plan was built.
  public void outdated(boolean now) {
    Widgets.setShown(outdated, now);
  }

  /// Focuses the main run button.
  public void focus() {
    buttons.focus();
  }

  /// Scrolls down a slide that does not fit.
  ///
  /// @return whether there was more to show
  public boolean pageDown() {
    return model.introduction().get().isEmpty()
        && lookup(".slide-scroll") instanceof ScrollPane pane
        && Scrolling.down(pane);
  }

  /// Moves the focus explicitly, because a disabled button loses it to an arbitrary control. It
  /// goes to the slide during a run, and afterward to the control that continues. A user who is
  /// typing on a node keeps it.
  private void focus(RunModel.Phase phase, SlideView slide) {
    if (lookupAll(".pane-prompt").stream().anyMatch(Node::isFocusWithin)) {
      return;
    }
    switch (phase) {
      case RUNNING -> slide.focus();
      case IDLE ->
          Optional.ofNullable(lookup("#conflict-word"))
              .ifPresentOrElse(Node::requestFocus, buttons::focus);
      case LOOKING, STOPPING -> {}
    }
  }
}
