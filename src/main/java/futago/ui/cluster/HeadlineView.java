package futago.ui.cluster;

import futago.cluster.health.Headline;
import futago.cluster.model.Finding;
import futago.cluster.model.Tone;
import futago.text.Message;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The cluster's headline: its status in one sentence, and what to do.
final class HeadlineView extends HBox {

  private final Label remedy = Widgets.wrappingLabel("", "remedy");

  HeadlineView(ClusterModel model, Language language) {
    super(10);
    Label what = Widgets.wrappingLabel("", "now-what");
    VBox labels = Widgets.growWidth(new VBox(what, remedy));
    labels.setAlignment(Pos.CENTER_LEFT);
    // Reserve space for the failover messages so that the diagram does not shift.
    var spacer = new Region();
    spacer.setMinHeight(69);
    Widgets.setChildren(this, Widgets.dot(), labels, spacer);
    Widgets.styled(this, "#now").setAlignment(Pos.CENTER_LEFT);
    setMinHeight(USE_PREF_SIZE);
    var loading =
        new Finding(
            Message.of("ui.cluster.loading", model.spec().act().name(), model.spec().sby().name()),
            Message.of("ui.cluster.loading.text"));
    language.observe(
        () -> {
          Finding finding = model.headline().get().map(Headline::summary).orElse(loading);
          what.setText(language.format(finding.what()));
          remedy.setText(language.format(finding.remedy()));
          getStyleClass()
              .setAll(
                  "card",
                  "now",
                  model.headline().get().map(Headline::tone).orElse(Tone.PLAIN).style());
        },
        model.headline());
  }

  /// Hides the advice, which refers to buttons that a slide does not have.
  HeadlineView withoutRemedy() {
    Widgets.setShown(remedy, false);
    return this;
  }
}
