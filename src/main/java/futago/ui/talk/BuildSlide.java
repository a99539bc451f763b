package futago.ui.talk;

import futago.slide.Slide;
import futago.ui.build.WorkModel;
import futago.ui.slide.StackDrawing;
import futago.ui.talk.TalkPage.Build;
import futago.ui.theme.Language;
import futago.ui.theme.ShrinkToFit;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The content of a slide that runs steps: the commands, their output, and the growing stack.
record BuildSlide(TalkModel model, Language language) {
  private static final double DRAWING_WIDTH = 300;

  private static final int STEPS_SHOWN = 3;

  Region of(Build slide) {
    Excerpt commands =
        model
            .progress()
            .commandsOf(
                slide,
                () -> Excerpt.ofCommands(slide, model.work().slides().slides(), language.texts()));
    VBox commandBox = Widgets.styled(new VBox(2), "#talk-commands", "talk-commands");
    commands.lines().forEach(command -> commandBox.getChildren().add(line(command)));
    if (commands.omitted() > 0) {
      commandBox.getChildren().add(line(language.format("talk.more-lines", commands.omitted())));
    }
    var left = new VBox(10, commandBox);
    Optional<BuildDemo.Output> output = Optional.ofNullable(model.progress().outputs.get(slide));
    if (output.isPresent()) {
      left.getChildren().add(output(slide, output.get()));
    } else if (model.progress().runningSince.isPresent() && model.work().isBusy()) {
      left.getChildren().add(progress(slide));
    }
    Region stack =
        new StackDrawing(model.work().slides().plan(), language)
            .upTo(slide.layer(), isLayerBuilt(slide));
    stack.setMinWidth(DRAWING_WIDTH);

    return new HBox(16, Widgets.growWidth(new ShrinkToFit(left)), stack);
  }

  private boolean isLayerBuilt(Build slide) {
    if (slide.chapter()) {
      return model.progress().isFinished(slide);
    }
    return model.pages().stream()
        .allMatch(page ->
            !(page instanceof Build other)
                || other.layer() != slide.layer()
                || model.work().isDoneThrough(other.last()));
  }

  private Region output(Build slide, BuildDemo.Output output) {
    VBox terminal = terminal("#talk-output");
    output
        .command()
        .ifPresent(command ->
            terminal
                .getChildren()
                .add(Widgets.styled(line(output.node() + "# " + command), "prompt")));
    Excerpt excerpt = Excerpt.ofOutput(slide.layer(), output.lines());
    for (int i = 0; i < excerpt.lines().size(); i++) {
      Label line = line(excerpt.lines().get(i));
      Widgets.toggleStyle(line, "marked", excerpt.marked().equals(OptionalInt.of(i)));
      terminal.getChildren().add(line);
    }
    if (output.command().isEmpty() && excerpt.marked().isEmpty()) {
      terminal
          .getChildren()
          .add(
              Widgets.styled(
                  line(
                      "✓ "
                          + language.format(
                              output.applied() ? "talk.done" : "ui.pane.already-done")),
                  "marked"));
    }
    return terminal;
  }

  /// Lists the last steps that have run for this slide, with the current one last.
  private Region progress(Build slide) {
    WorkModel work = model.work();
    List<Slide> steps = work.slides().slides();
    int current = Math.min(work.run().position(), work.slides().indexOf(slide.last()));
    VBox terminal = terminal("#talk-running");
    if (slide.chapter()) {
      steps
          .subList(Math.max(0, current - STEPS_SHOWN), current)
          .forEach(step ->
              terminal.getChildren().add(Widgets.styled(line("✓ " + step.title()), "prompt")));
    }
    terminal.getChildren().add(line("→ " + steps.get(current).title()));
    return terminal;
  }

  private static VBox terminal(String id) {
    return Widgets.styled(new VBox(), id, "talk-terminal");
  }

  private static Label line(String text) {
    Label line = Widgets.noShrink(Widgets.label(Excerpt.wrapped(text), "mono", "talk-line"));
    line.setMinHeight(Region.USE_PREF_SIZE);
    line.setMaxWidth(Double.MAX_VALUE);
    return line;
  }
}
