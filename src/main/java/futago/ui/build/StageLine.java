package futago.ui.build;

import futago.slide.Slide;
import futago.ui.slide.SlideModel;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/// Shows the stages in one line. It replaces the stage list in presentation mode.
public final class StageLine extends HBox {

  public StageLine(SlideModel slides, RunModel run, Language language) {
    super(2);
    Widgets.styled(this, "#stage-line").setAlignment(Pos.CENTER_LEFT);
    for (int number = 1; number <= slides.plan().stages().size(); number++) {
      int stage = number;
      Label label = Widgets.noShrink(new Label());
      Node done = Icon.CHECK.of(14);
      label.setGraphic(done);
      getChildren().add(label);
      language.observe(
          () -> {
            List<Slide> own = slides.ofStage(stage);
            StageState state =
                StageState.of(own.stream().map(slide -> run.status(slide.id()).get()).toList());
            label.setText(own.getFirst().stageTitle());
            done.setVisible(state.kind() == StageState.Kind.DONE);
            Widgets.toggleStyle(label, "bad", state.kind() == StageState.Kind.FAILED);
            Widgets.toggleStyle(label, "open", slides.current().get().stageNumber() == stage);
          },
          slides.current(),
          run.changes());
    }
  }
}
