package futago.ui.frame;

import futago.cluster.model.Finding;
import futago.ui.home.KnownCluster;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;
import org.controlsfx.control.PopOver;

/// The bell in the top bar. It counts the findings of all clusters and lists them in a popover.
final class BellButton extends Button {
  private static final double LIST_WIDTH = 400;
  private static final double LIST_HEIGHT = 440;

  private final Frame frame;
  private final HomeController home;
  private Optional<PopOver> shown = Optional.empty();

  BellButton(Frame frame, HomeController home) {
    super("", Icon.BELL.of(18));
    this.frame = frame;
    this.home = home;
    Widgets.noShrink(Widgets.styled(this, "#bell", "bell")).setPrefWidth(54);
    Language language = frame.language();
    ObservableValue<Integer> count = home.model().findingCount();
    language.observe(
        () -> {
          setText(count.getValue() == 0 ? "" : language.number(count.getValue()));
          setAccessibleText(language.format("ui.bell", count.getValue()));
          Widgets.toggleStyle(this, "rings", count.getValue() > 0);
        },
        count);
    setOnAction(_ -> showFindings());
  }

  private void showFindings() {
    hideFindings();
    VBox list = Widgets.styled(new VBox(4), "#bell-findings");
    home.model()
        .all()
        .get()
        .forEach(cluster ->
            cluster
                .state()
                .getValue()
                .findings()
                .forEach(finding -> list.getChildren().add(entry(cluster, finding))));
    if (list.getChildren().isEmpty()) {
      Language language = frame.language();
      Widgets.setChildren(
          list,
          Widgets.label(language.format("ui.bell.none"), "finding-what"),
          Widgets.wrappingLabel(language.format("ui.bell.none.text"), "remedy"));
    }
    ScrollPane pane = Widgets.scroll(list);
    pane.setPrefViewportWidth(LIST_WIDTH);
    pane.prefViewportHeightProperty().bind(Bindings.min(list.heightProperty(), LIST_HEIGHT));
    var popover = new PopOver(pane);
    popover.setDetachable(false);
    popover.setAnimated(false);
    popover.setArrowLocation(PopOver.ArrowLocation.TOP_RIGHT);
    popover.getRoot().getStylesheets().addAll(frame.node().getStylesheets());
    popover.getRoot().setId("bell-popover");
    popover.show(this);
    shown = Optional.of(popover);
  }

  private void hideFindings() {
    shown.ifPresent(PopOver::hide);
    shown = Optional.empty();
  }

  private Button entry(KnownCluster cluster, Finding finding) {
    Language language = frame.language();
    String text =
        "%s · %s\n%s\n%s"
            .formatted(
                cluster.name(),
                cluster.hosts(),
                language.format(finding.what()),
                language.format(finding.remedy()));
    Button button =
        Widgets.button(
            Widgets.dot("toned", cluster.state().getValue().tone().style()),
            new SimpleStringProperty(text),
            () -> {
              hideFindings();
              home.open(cluster);
            },
            "bell-entry");
    button.setWrapText(true);
    button.setMinSize(0, USE_PREF_SIZE);
    button.setMaxWidth(Double.MAX_VALUE);
    return button;
  }
}
