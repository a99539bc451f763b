package futago.ui.cluster;

import futago.cluster.model.Finding;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.scene.layout.VBox;

/// Lists the findings that need attention, each with its remedy.
final class AttentionView extends VBox {

  private final Language language;
  private final VBox list = Widgets.styled(new VBox(12), "attention-list");

  AttentionView(Language language) {
    super(10);
    this.language = language;

    Widgets.setChildren(
        this, Widgets.label(language.bind("ui.cluster.attention"), "section-title"), list);
    Widgets.styled(this, "#attention", "card", "attention");
  }

  void show(List<Finding> findings) {
    list.getChildren()
        .setAll(
            findings.stream()
                .map(finding ->
                    Widgets.finding(
                        Widgets.wrappingLabel(language.format(finding.what()), "finding-what"),
                        language.format(finding.remedy())))
                .toList());
  }
}
