package futago.ui.drill;

import futago.ui.drill.DrillModel.State;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.time.ZoneId;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

/// The page of one drill: its description, then its progress, then its result, with the buttons
/// below.
final class DrillPage extends VBox {
  private final DrillModel model;
  private final DrillBrief brief;
  private final DrillProgress progress;
  private final DrillOutcome outcome;
  private final VBox content = Widgets.styled(new VBox(14), "drill-content");
  private final ScrollPane pane;
  private State shown = new State.Choosing();

  DrillPage(DrillModel model, Language language, ZoneId zone) {
    super(8);
    this.model = model;
    this.brief = new DrillBrief(model, language);
    this.progress = new DrillProgress(model, language);
    this.outcome = new DrillOutcome(model, language, zone);
    content.setMinWidth(0);
    pane = Widgets.growHeight(Widgets.readingPane(content, language.bind("ui.drill.page")));
    getChildren().addAll(pane, new DrillBar(model, language));
    Widgets.styled(this, "#drill-page", "drill-page").setMinWidth(0);
    model
        .plan()
        .addListener((_, before, now) -> {
          if (!before.equals(now)) update();
        });
    model
        .chosen()
        .addListener((_, _, _) -> {
          update();
          pane.setVvalue(0);
        });
    language.observe(this::update, model.state(), model.history().all());
  }

  private void update() {
    State now = model.state().get();
    switch (now) {
      case State.Choosing _, State.Confirming _, State.Refused _, State.Locked _, State.Failed _ ->
          content.getChildren().setAll(brief.draw(), outcome.earlierResults());
      case State.Running _ -> content.getChildren().setAll(progress.draw());
      case State.Ended ended ->
          content
              .getChildren()
              .setAll(outcome.draw(ended), progress.draw(), outcome.earlierResults());
    }
    if (!now.getClass().equals(shown.getClass())) {
      pane.setVvalue(0);
    }
    shown = now;
  }
}
