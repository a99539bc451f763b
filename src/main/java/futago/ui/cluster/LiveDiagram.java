package futago.ui.cluster;

import futago.ui.theme.Language;
import futago.ui.theme.Scaled;
import futago.ui.theme.Widgets;
import java.util.function.BooleanSupplier;
import javafx.scene.layout.VBox;

/// The headline and the cluster diagram without any controls, for a slide.
public final class LiveDiagram extends VBox {
  public LiveDiagram(ClusterModel model, Language language, BooleanSupplier reducedMotion) {
    super(8);
    var diagram = new DiagramView(language, reducedMotion);
    Widgets.setChildren(
        this,
        new HeadlineView(model, language).withoutRemedy(),
        Widgets.growHeight(new Scaled(diagram, diagram::scaleAt)));
    Widgets.styled(this, "compact").setMinSize(0, 0);
    Widgets.everySecond(this, model::tick);
    language.observe(
        () -> {
          model.diagram().get().ifPresent(diagram::show);
          diagram.setVisible(model.diagram().get().isPresent());
          Widgets.toggleStyle(this, "stale", model.phase().get() == ClusterModel.Phase.STALE);
        },
        model.diagram(),
        model.phase());
  }
}
