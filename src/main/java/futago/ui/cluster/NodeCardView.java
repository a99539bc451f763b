package futago.ui.cluster;

import futago.cluster.health.NodeHealth;
import futago.cluster.model.DrbdRole;
import futago.cluster.model.Tone;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Locale;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Draws a node and its resources.
final class NodeCardView extends VBox {
  /// The padding on both sides of a name that is as wide as the card.
  private static final double NAME_MARGIN = 32;

  private final Language language;
  private final Region slot = new Region();
  private List<Object> drawn = List.of();

  NodeCardView(Language language) {
    super(5);
    this.language = language;
    Widgets.styled(this, "card", "node-card").setMinWidth(0);
    slot.setMinHeight(Region.USE_PREF_SIZE);
  }

  /// The placeholder for the virtual IP while this node holds it.
  Region slot() {
    return slot;
  }

  void show(NodeCard card) {
    // Most polls change nothing, so skip the redraw to save CPU and battery.
    List<Object> wanted = List.of(card, language.locale().get());
    if (wanted.equals(drawn)) {
      return;
    }
    drawn = wanted;
    NodeHealth node = card.health();
    setId("node-" + node.name());
    Widgets.toggleStyle(this, "serves", node.serves());
    Widgets.toggleStyle(this, "silent", !node.answers() && !node.slow());
    // The status of an unresponsive node includes a duration, which does not fit next to the name.
    getChildren().setAll(head(node), node.answers() ? address(card) : condition(node));
    if (!node.answers() && (node.hasAddress() || !card.blocks().isEmpty())) {
      getChildren()
          .add(Widgets.truncatingLabel(language.format("ui.cluster.node.before"), "faint"));
    }
    if (node.hasAddress()) {
      getChildren().add(slot);
    }
    card.blocks()
        .forEach(
            block ->
                getChildren().add(ResourceBlockView.of(block, language, block.tone().style())));
    if (card.blocks().isEmpty() && !node.hasAddress()) {
      getChildren()
          .add(
              Widgets.wrappingLabel(
                  language.format(
                      node.mightWriteInIsolation()
                          ? "ui.cluster.node.apart"
                          : node.hasKnownResources()
                              ? "ui.cluster.node.idle"
                              : "ui.cluster.node.unseen",
                      node.name()),
                  "node-empty"));
    }
    setAccessibleText(
        node.name()
            + (node.role() == DrbdRole.UNKNOWN ? "" : ", " + roleName(node.role()))
            + ", "
            + language.format(node.diagramLabel()));
    getChildren()
        .addAll(
            Widgets.spacer(),
            ResourceBlockView.of(card.disk(), language, card.disk().tone().style()));
  }

  /// The name, role and state. The state moves to a second line if the card is too narrow.
  private FlowPane head(NodeHealth node) {
    Label name = Widgets.label(node.name(), "node-name");
    name.maxWidthProperty().bind(widthProperty().subtract(NAME_MARGIN));
    var head = new FlowPane(8, 4, name);
    head.setMinWidth(0);
    if (node.role() != DrbdRole.UNKNOWN) {
      head.getChildren().add(role(node.role()));
    }
    if (node.answers()) {
      head.getChildren().add(condition(node));
    }
    return head;
  }

  private Label condition(NodeHealth node) {
    Label chip = Widgets.label(language.format(node.diagramLabel()), "chip");
    chip.setGraphic(Widgets.dot(dot(node.tone())));
    return Widgets.noShrink(chip);
  }

  /// PRIMARY is filled and SECONDARY is outlined, like the ACT and SBY badges.
  private static Label role(DrbdRole role) {
    String style = role == DrbdRole.PRIMARY ? "act" : "sby";
    return Widgets.noShrink(Widgets.label(roleName(role), "badge", "role-badge", style));
  }

  private static String roleName(DrbdRole role) {
    return role.toString().toUpperCase(Locale.ROOT);
  }

  private static String dot(Tone tone) {
    return switch (tone) {
      case GOOD -> "good";
      case WARN, BUSY -> "warn";
      case BAD -> "bad";
      case PLAIN -> "plain";
    };
  }

  private HBox address(NodeCard card) {
    Label address =
        Widgets.truncatingLabel(card.address() + " · " + card.interfaceName(), "node-address");
    HBox row = Widgets.row(8, address, Widgets.spacer());
    if (card.health().dc()) {
      String description = language.format("ui.cluster.node.dc", card.health().name());
      Label dc = Widgets.noShrink(Widgets.label("DC", "node-dc"));
      dc.setTooltip(new Tooltip(description));
      dc.setAccessibleText(description);
      row.getChildren().add(dc);
    }
    return row;
  }
}
