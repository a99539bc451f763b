package futago.ui.settings;

import futago.ui.theme.Widgets;
import java.util.List;
import javafx.scene.layout.VBox;

/// A host's interface and address on the dedicated replication network.
final class ReplicationNetworkView extends VBox {
  ReplicationNetworkView(int node, Form form) {
    super(10);
    FormField card = FormField.linkInterface(node);
    Widgets.setChildren(
        this,
        form.host(node, "field-group"),
        form.grid(List.of(44, 56), card, FormField.linkAddress(node)));
    var detected = new DetectedChoices(node, form);
    detected.offer(card, detected::replicationInterfaces);
  }
}
