package futago.ui.talk;

import futago.slide.Slide;
import futago.text.Message;
import futago.ui.build.StepStatus;
import futago.ui.build.WorkModel;
import futago.ui.slide.GistView;
import futago.ui.talk.TalkPage.Build;
import futago.ui.theme.Language;
import futago.ui.theme.ShrinkToFit;
import futago.ui.theme.Widgets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The content of a slide that runs steps: the commands, their output, and the growing stack.
record BuildSlide(TalkModel model, TalkTexts texts, Drawings drawings, Language language) {
  private static final double DRAWING_WIDTH = 280;
  private static final double COMMANDS_SHARE = 0.42;

  Region of(Build slide) {
    Optional<BuildDemo.Result> result = model.build().resultOf(slide);
    var commands =
        new ShrinkToFit(
            new GistView(texts.slide(slide), model.work().slides().highlighter(), language));
    var left = new VBox(8, commands);
    if (result.isPresent()) {
      commands.maxHeightProperty().bind(left.heightProperty().multiply(COMMANDS_SHARE));
      var output = new ShrinkToFit(output(slide, result.get()));
      output.setPrefHeight(0);
      left.getChildren().add(Widgets.growHeight(output));
    }
    left.setMinHeight(0);
    Region stack = drawings.stack(slide.layer(), isLayerBuilt(slide));
    stack.setMinWidth(DRAWING_WIDTH);
    return new HBox(18, Widgets.growWidth(left), stack);
  }

  private boolean isLayerBuilt(Build slide) {
    return model.pages().stream()
        .allMatch(
            page ->
                !(page instanceof Build other)
                    || other.layer() != slide.layer()
                    || model.work().isDoneThrough(other.last()));
  }

  private Region output(Build slide, BuildDemo.Result result) {
    return switch (result) {
      case BuildDemo.Result.Running _ -> progress(slide);
      case BuildDemo.Result.Failed(List<Message> why) ->
          Widgets.wrappingLabel(
              Stream.concat(why.stream(), Stream.of(Message.of("talk.failed")))
                  .map(language::format)
                  .collect(Collectors.joining("\n")),
              "#talk-failure",
              "field-problem");
      case BuildDemo.Result.Output(String node, Optional<String> command, List<String> lines) -> {
        var text = new ArrayList<String>();
        command.ifPresent(each -> text.add(node + "# " + each));
        text.addAll(lines);
        if (command.isEmpty()) {
          boolean applied = model.work().run().status(slide.shown()).get() == StepStatus.DONE;
          text.add("✓ " + language.format(applied ? "talk.done" : "ui.pane.already-done"));
        }
        yield terminal(String.join("\n", text).replace("\t", "  "), "#talk-output");
      }
    };
  }

  /// Lists the steps that have run for this slide, with the current one last.
  private Region progress(Build slide) {
    WorkModel work = model.work();
    List<Slide> steps = work.slides().slides();
    int current = Math.min(work.run().position(), work.slides().indexOf(slide.last()));
    var lines = new ArrayList<String>();
    if (slide.chapter()) {
      steps
          .subList(Math.max(0, current - 6), current)
          .forEach(step -> lines.add("✓ " + step.title()));
    }
    lines.add("… " + steps.get(current).title());
    return terminal(String.join("\n", lines), "#talk-running");
  }

  private static Label terminal(String text, String id) {
    Label label = Widgets.wrappingLabel(text, id, "notice-log", "talk-output");
    label.setAlignment(Pos.TOP_LEFT);
    return label;
  }
}
