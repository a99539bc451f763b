package futago.ui.settings;

import futago.ui.theme.EqualColumns;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The wizard's first page: how to reach both hosts, and what was found on them.
final class HostsPage extends VBox {
  HostsPage(Form form) {
    super(new EqualColumns(14, card(0, form), card(1, form)));
  }

  private static VBox card(int node, Form form) {
    VBox card =
        Form.card(
            Widgets.row(
                8,
                form.host(node, "section-title"),
                Widgets.label(
                    form.language()
                        .bind(node == 0 ? "wizard.starts-active" : "wizard.starts-standby"),
                    "faint")),
            form.login(node),
            Widgets.styled(new Region(), "rule"),
            form.grid(List.of(56, 44), FormField.nodeName(node), FormField.nodeInterface(node)),
            new CheckView(node, form));
    var detected = new DetectedChoices(node, form);
    detected.offer(FormField.nodeInterface(node), detected::interfaces);
    card.setMinWidth(0);
    return card;
  }
}
