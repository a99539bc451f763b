package futago.ui.build;

import futago.engine.Plan;
import futago.slide.Slide;
import futago.slide.StageExplanation;
import futago.ui.slide.SlideModel;
import futago.ui.slide.SlideView;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.function.BiConsumer;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Shows the steps of a plan for hosts that have not been contacted. Nothing can be run.
public final class PreviewView extends BorderPane {
  /// @param platform the name of the platform that the plan assumes
  /// @param explain shows a stage's title and its explanation in Markdown
  /// @param back leaves the preview
  public PreviewView(
      Plan plan,
      String platform,
      Language language,
      BiConsumer<String, String> explain,
      Runnable back) {
    var slides = new SlideModel(plan, language);
    Runnable explainStage =
        () -> {
          Slide current = slides.current().get();
          StageExplanation.of(
                  plan.stages().get(current.stageNumber() - 1),
                  plan.spec(),
                  language.locale().get())
              .ifPresent(text -> explain.accept(current.stageTitle(), text));
        };
    HBox head =
        Widgets.row(
            12,
            Widgets.button(
                Icon.PREVIOUS.of(18), language.bind("ui.preview.back"), back, "#preview-back"),
            Widgets.growWidth(
                Widgets.wrappingLabel(
                    language.bind("ui.preview.text", platform), "#preview-note", "remedy")));
    VBox centre =
        Widgets.styled(
            new VBox(
                10,
                head,
                Widgets.growHeight(new SlideView(slides, language, slides::turn, explainStage))),
            "work");
    centre.setMinSize(0, 0);
    setCenter(centre);
    var run = new RunModel(plan);
    setTop(new StageBar(slides, run, language, slides::show));
    setLeft(
        Widgets.styled(
            new VBox(Widgets.growHeight(new StepListView(slides, run, language, slides::show))),
            "rail-side"));
    setMinSize(0, 0);
  }
}
