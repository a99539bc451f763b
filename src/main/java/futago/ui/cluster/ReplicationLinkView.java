package futago.ui.cluster;

import futago.cluster.health.ClusterHealth;
import futago.cluster.health.NodeHealth;
import futago.cluster.health.Replication;
import futago.text.Message;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Locale;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Line;
import javafx.scene.shape.Polygon;
import javafx.scene.text.TextAlignment;

/// The area between the two nodes in the diagram: the DRBD link, with stopped resources above it.
final class ReplicationLinkView extends Region {
  private static final double HEAD = 11;
  private static final double GAP = 14;
  private static final double ABOVE = 48;

  private final Language language;
  private final Region slot = new Region();
  private final VBox nowhere = Widgets.styled(new VBox(6), "lane-nowhere");
  private final VBox above = new VBox(2);
  private final VBox below = Widgets.styled(new VBox(4), "lane-below");
  private final Line first = Widgets.styled(new Line(), "link-line");
  private final Line second = Widgets.styled(new Line(), "link-line");
  private final Polygon head = Widgets.styled(new Polygon(), "link-head");
  private final Node cut = Icon.CLOSE.of(20);
  private Replication.Direction direction = Replication.Direction.NONE;

  ReplicationLinkView(Language language) {
    this.language = language;
    Widgets.styled(this, "#drbd-link", "lane", "link-unknown");
    above.setAlignment(Pos.BOTTOM_CENTER);
    below.setAlignment(Pos.TOP_CENTER);
    slot.setMinHeight(Region.USE_PREF_SIZE);
    getChildren().addAll(nowhere, above, first, second, head, cut, below);
  }

  /// The placeholder for the virtual IP while no node holds it.
  Region slot() {
    return slot;
  }

  void show(ClusterHealth health, List<ResourceBlock> stopped, boolean addressIsHere) {
    Replication link = health.replication();
    direction = link.direction();
    getStyleClass().setAll("lane", "link-" + link.state().name().toLowerCase(Locale.ROOT));
    nowhere.getChildren().clear();
    if (addressIsHere) {
      nowhere.getChildren().add(slot);
    }
    for (ResourceBlock block : stopped) {
      Label detail = Widgets.label(language.format(block.detail()), "block-detail");
      detail.setWrapText(true);
      nowhere
          .getChildren()
          .add(
              Widgets.styled(
                  new VBox(Widgets.label(block.title(), "block-title"), detail),
                  "cluster-block",
                  "small",
                  block.tone().style()));
    }
    above.getChildren().setAll(centred("DRBD", "link-title"));
    below.getChildren().setAll(centred(language.format(label(health)), "link-word"));
    link.percent().ifPresent(this::progress);
    link.remaining().ifPresent(left -> detail("ui.cluster.link.left", language.format(left)));
    link.behindKib().ifPresent(kib -> detail("ui.cluster.link.behind", language.kib(kib)));
    boolean severed = link.state() == Replication.State.CUT;
    second.setVisible(severed);
    cut.setVisible(severed);
    head.setVisible(direction != Replication.Direction.NONE);
    setAccessibleText(
        "DRBD: "
            + String.join(
                ", ", below.getChildren().stream().map(ReplicationLinkView::text).toList()));
    requestLayout();
  }

  /// Replaces DRBD's name for the waiting state, `WFConnection`, with the node that it waits for.
  private static Message label(ClusterHealth health) {
    if (health.replication().state() != Replication.State.WAITING) {
      return health.replication().label();
    }
    List<NodeHealth> absent =
        health.nodes().stream().filter(node -> !node.answers() || node.drbd().isEmpty()).toList();
    return absent.size() == 1
        ? Message.of("ui.cluster.link.waiting-for", absent.getFirst().name())
        : Message.of("ui.cluster.link.waiting");
  }

  private void detail(String key, String amount) {
    below.getChildren().add(centred(language.format(key, amount), "link-detail"));
  }

  private static String text(Node node) {
    return node instanceof Label label ? label.getText() : "";
  }

  private static Label centred(String text, String style) {
    Label label = Widgets.label(text, style);
    label.setWrapText(true);
    label.setTextAlignment(TextAlignment.CENTER);
    return label;
  }

  private void progress(double percent) {
    ProgressBar bar = Widgets.styled(new ProgressBar(percent / 100), "link-progress");
    bar.setMaxWidth(Double.MAX_VALUE);
    String percentText = language.format("ui.cluster.link.percent", language.decimal(percent));
    below.getChildren().addAll(bar, centred(percentText, "link-percent"));
  }

  @Override
  protected void layoutChildren() {
    double width = getWidth();
    double stack = nowhere.getChildren().isEmpty() ? 0 : nowhere.prefHeight(width - 16);
    nowhere.resizeRelocate(8, 0, width - 16, stack);
    double belowHeight = below.prefHeight(width - 12);
    // If space is short, keep the DRBD link and hide the stopped resources.
    boolean fits = stack + ABOVE + belowHeight + 8 <= getHeight();
    nowhere.getChildren().forEach(each -> each.setVisible(fits || each.equals(slot)));
    if (!fits) {
      stack = nowhere.getChildren().contains(slot) ? slot.getPrefHeight() : 0;
    }
    double y = Math.min(Math.max(getHeight() * 0.47, stack + ABOVE), getHeight() - belowHeight - 8);
    line(y);
    double aboveHeight = above.prefHeight(width);
    above.resizeRelocate(0, y - aboveHeight - 8, width, aboveHeight);
    below.resizeRelocate(6, y + 9, width - 12, belowHeight);
  }

  private void line(double y) {
    double width = getWidth();
    boolean severed = second.isVisible();
    double from = direction == Replication.Direction.LEFT ? HEAD : 0;
    double to = direction == Replication.Direction.RIGHT ? width - HEAD : width;
    Widgets.draw(first, from, y, severed ? width / 2 - GAP : to, y);
    Widgets.draw(second, width / 2 + GAP, y, width, y);
    double tip = direction == Replication.Direction.LEFT ? 0 : width;
    double base = direction == Replication.Direction.LEFT ? HEAD + 1 : width - HEAD - 1;
    head.getPoints().setAll(tip, y, base, y - HEAD * 0.82, base, y + HEAD * 0.82);
    cut.autosize();
    cut.relocate(
        width / 2 - cut.getLayoutBounds().getWidth() / 2,
        y - cut.getLayoutBounds().getHeight() / 2);
  }
}
