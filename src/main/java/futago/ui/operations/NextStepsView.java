package futago.ui.operations;

import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import javafx.scene.layout.VBox;

/// The next steps after installation: connect, read the report, and add more protection.
public final class NextStepsView extends VBox {

  public NextStepsView(OperationsView.Context cluster, Language language) {
    super(6);
    Widgets.setChildren(
        this,
        Widgets.label(language.bind("ui.care.now"), "section-title"),
        new ConnectionView(cluster.spec(), cluster.simulated(), language),
        Widgets.button(
            Icon.REPORT.of(18),
            language.bind("ui.care.report.open"),
            cluster.report(),
            "#use-report",
            "small"),
        Widgets.wrappingLabel(
            language.bindText(() -> language.format(cluster.advice().next())), "remedy"));
    OperationsView.protect(cluster, language).ifPresent(getChildren()::add);
  }
}
