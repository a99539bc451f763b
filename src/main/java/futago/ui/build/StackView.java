package futago.ui.build;

import futago.ui.slide.Layer;
import futago.ui.slide.SlideModel;
import futago.ui.slide.StackDrawing;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.scene.layout.StackPane;

/// The stack as far as it has been built, with the next layer outlined.
final class StackView extends StackPane {
  private List<Object> drawn = List.of();

  StackView(SlideModel slides, RunModel run, Language language) {
    Widgets.styled(this, "#stack").setMinSize(0, 0);
    language.observe(
        () -> {
          Layer top = run.next().map(Layer::of).orElse(Layer.PACEMAKER);
          boolean isBuilt =
              top == Layer.PACEMAKER
                  && run.next().filter(step -> step.stage().equals("pacemaker")).isEmpty();
          String active = slides.activeNode().get();
          List<Object> wanted = List.of(top, isBuilt, active, language.locale().get());
          if (!wanted.equals(drawn)) {
            drawn = wanted;
            Widgets.setChildren(
                this, new StackDrawing(slides.plan(), active, language).upTo(top, isBuilt));
          }
        },
        run.changes(),
        slides.activeNode());
  }
}
