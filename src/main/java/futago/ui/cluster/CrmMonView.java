package futago.ui.cluster;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.PacemakerView;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.Optional;
import javafx.beans.property.SimpleStringProperty;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The live output of `crm_mon -r`, as large as the page allows.
final class CrmMonView extends VBox {
  private final ClusterModel model;

  CrmMonView(ClusterModel model, Language language) {
    this.model = model;
    Label text = Widgets.wrappingLabel("", "#crm-mon", "crm-text");
    Button copy =
        Widgets.button(
            Icon.COPY.of(14),
            language.bind("ui.copy"),
            () -> output().ifPresent(Widgets::copy),
            "#crm-copy",
            "small");
    ScrollPane pane = Widgets.readingPane(text, new SimpleStringProperty("crm_mon -r"));
    var layers = new StackPane(Widgets.styled(pane, "action-log"), copy);
    layers.setAlignment(Pos.TOP_RIGHT);
    layers.setMinHeight(0);
    StackPane.setMargin(copy, new Insets(8, 28, 0, 0));
    getChildren().add(Widgets.growHeight(layers));
    setMinSize(0, 0);
    setPrefHeight(0);
    language.observe(
        () -> {
          String absence =
              model.latest().get().isPresent() ? "ui.cluster.text.none" : "ui.cluster.text.waiting";
          text.setText(
              output()
                  .map(lines -> "# crm_mon -r\n" + lines.strip())
                  .orElse(language.format(absence)));
          copy.setDisable(output().isEmpty());
        },
        model.latest());
  }

  private Optional<String> output() {
    return model.status().flatMap(ClusterStatus::pacemaker).map(PacemakerView::text);
  }
}
