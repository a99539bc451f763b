package futago.ui.work;

import futago.engine.RunOutcome;
import futago.engine.StepId;
import futago.text.Message;
import futago.ui.look.FileQuestions;
import futago.ui.look.Language;
import futago.ui.look.Parts;
import futago.ui.look.Scrolling;
import futago.ui.run.NodePaneModel;
import futago.ui.run.NodePaneView;
import futago.ui.run.RunModel;
import futago.ui.stage.ProgressView;
import futago.ui.stage.RailView;
import futago.ui.stage.StageLine;
import futago.ui.step.SlideView;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Rail, slide, panes and, always at the lower edge, the buttons. For the projector the rail
/// becomes a line.
public final class WorkView extends BorderPane {

  /// Of the height this much is the slide's, however little it says.
  private static final double SLIDE_SHARE = 0.54;

  /// On a projector, and when something came of a run, the slide counts more than the output.
  private static final double LARGE_SHARE = 0.66;

  private final WorkModel model;
  private final RunButtons buttons;
  private final Label outdated;

  /// What it uses of the window.
  ///
  /// @param files asks where to save
  /// @param presenting whether it is shown on a projector
  /// @param explain says more about the stage that is looked at
  /// @param form empty where the cluster has none
  /// @param clock the nodes' time
  /// @param first what is said once, on the first slide
  public record Around(
      FileQuestions files,
      ObservableValue<Boolean> presenting,
      Runnable explain,
      Optional<WayToForm> form,
      InstantSource clock,
      Optional<Message> first) {}

  public WorkView(WorkModel model, Language language, Around around) {
    this.model = model;
    RunModel run = model.run();
    ObservableValue<Boolean> presenting = around.presenting();
    ObservableValue<Boolean> usual = presenting.map(shown -> !shown);
    var slide = new SlideView(model.slides(), language, model::turn, around.explain());
    new Notices(model, language, slide, this::title, around);
    buttons =
        new RunButtons(model, language, around.form().map(form -> () -> form.open("", List.of())));
    run.phase().addListener((_, _, phase) -> focus(phase, slide));
    var panes = new HBox(12);
    for (NodePaneModel pane : run.panes()) {
      var view = Parts.wide(new NodePaneView(pane, language, around.files(), usual, this::title));
      view.setPrefSize(100, 0);
      panes.getChildren().add(view);
    }
    outdated =
        Parts.words(language.saying("ui.run.outdated"), "#outdated", "fencing", "fencing-text");
    outdated(false);
    VBox centre = Parts.called(new VBox(10, outdated, slide, Parts.tall(panes), buttons), "work");
    centre.setMinSize(0, 0);
    slide
        .prefHeightProperty()
        .bind(
            Bindings.createDoubleBinding(
                () -> centre.getHeight() * share(presenting.getValue()),
                centre.heightProperty(),
                run.outcome(),
                presenting));
    setCenter(centre);
    var rail = new RailView(model.slides(), run, language, model::select);
    setLeft(
        Parts.only(
            Parts.called(
                new VBox(new ProgressView(run, language, around.clock()), Parts.tall(rail)),
                "rail-side"),
            usual));
    HBox line =
        Parts.row(
            8,
            new StageLine(model.slides(), run, language),
            Parts.spring(),
            new ProgressView(run, language, around.clock()));
    setTop(Parts.only(Parts.called(line, "stage-line"), presenting));
    setMinSize(0, 0);
  }

  private double share(boolean presented) {
    return switch (model.run().outcome().get().orElse(null)) {
      case RunOutcome.Failed _, RunOutcome.Refused _ -> LARGE_SHARE;
      case null, default -> presented ? LARGE_SHARE : SLIDE_SHARE;
    };
  }

  /// Whether the form or the file says something else by now than these slides.
  public void outdated(boolean now) {
    Parts.show(outdated, now);
  }

  /// Gives the focus to what runs the step.
  public void focus() {
    buttons.focus();
  }

  /// Shows more of a slide that is longer than its place.
  ///
  /// @return whether there was more
  public boolean scrollOn() {
    return lookup(".slide-scroll") instanceof ScrollPane pane && Scrolling.down(pane);
  }

  /// A button that cannot be pressed any more loses the focus, and must not leave it to chance who
  /// gets it: while something runs it is the slide, afterwards what goes on.
  private void focus(RunModel.Phase phase, SlideView slide) {
    switch (phase) {
      case RUNNING -> slide.focus();
      case IDLE ->
          Optional.ofNullable(lookup("#conflict-word"))
              .ifPresentOrElse(Node::requestFocus, buttons::focus);
      case LOOKING, STOPPING -> {}
    }
  }

  private String title(StepId step) {
    return model.slides().slides().get(model.slides().indexOf(step)).title();
  }
}
