package futago.ui.cluster;

import futago.cluster.health.Headline;
import futago.cluster.model.Finding;
import futago.cluster.model.Tone;
import futago.text.Message;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/// The cluster's headline and its next step. What does not fit is shown on request.
final class HeadlineView extends HBox {
  private final ClusterModel model;
  private final Language language;
  private final Label what = Widgets.label("", "now-what");
  private final Label remedy = Widgets.label("", "remedy");
  private final Button details =
      Widgets.noShrink(Widgets.styled(new Button(), "#now-details", "small"));

  HeadlineView(ClusterModel model, IncidentLogs logs, Language language) {
    super(10);
    this.model = model;
    this.language = language;
    details.setOnAction(_ ->
        logs.show(
            Stream.concat(
                    Stream.of(summary()),
                    model.headline().get().stream().flatMap(now -> now.rest().stream()))
                .toList(),
            model
                .status()
                .filter(_ -> model.tone().get() != Tone.GOOD && !model.building().get())));
    Widgets.setChildren(
        this, Widgets.dot(), Widgets.growWidth(new HeadlineLines(what, remedy)), details);
    Widgets.styled(this, "#now").setAlignment(Pos.CENTER_LEFT);
    setMinHeight(USE_PREF_SIZE);
    language.observe(this::update, model.headline(), model.tone(), model.latest());
  }

  private Finding summary() {
    return model
        .headline()
        .get()
        .map(Headline::summary)
        .orElseGet(() ->
            new Finding(
                Message.of(
                    "ui.cluster.loading",
                    model.spec().firstNode().name(),
                    model.spec().secondNode().name()),
                Message.of("ui.cluster.loading.text")));
  }

  private void update() {
    what.setText(language.format(summary().what()));
    remedy.setText(language.format(summary().remedy()));
    details.setText(
        language.format(
            model.status().flatMap(IncidentLogs::failure).isPresent()
                ? "ui.cluster.log.show"
                : "ui.cluster.details"));
    List<String> styles = List.of("card", "now", model.tone().get().style());
    if (!getStyleClass().equals(styles)) {
      getStyleClass().setAll(styles);
    }
  }
}
