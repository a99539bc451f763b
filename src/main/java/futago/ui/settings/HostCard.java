package futago.ui.settings;

import futago.slide.Badge;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.scene.layout.VBox;

/// The form section of one host: cluster settings, SSH login and the result of the connection test.
final class HostCard {
  private HostCard() {}

  static VBox of(int node, Form form) {
    FormField disk = FormField.nodeDisk(node);
    VBox card =
        Form.card(
            Widgets.row(
                8,
                form.host(node, "section-title"),
                Widgets.badge(node == 0 ? Badge.Role.ACT : Badge.Role.SBY)),
            // The address is the longest of the four values, so its column is wider.
            form.grid(
                List.of(56, 44),
                FormField.nodeName(node),
                FormField.nodeInterface(node),
                FormField.nodeAddress(node),
                disk),
            Widgets.label(form.language().bind("ui.connect.login"), "field-group"),
            form.login(FormField.login(node)),
            new CheckView(node, form));
    var detected = new DetectedChoices(node, form);
    detected.offer(FormField.nodeInterface(node), detected::interfaces);
    detected.offer(disk, detected::disks);
    Widgets.showWhen(
        form.view(disk), form.model().diskKind().isEqualTo(ConnectModel.DiskKind.DEVICE));
    card.setMinWidth(0);
    return card;
  }
}
