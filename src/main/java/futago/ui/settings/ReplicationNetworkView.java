package futago.ui.settings;

import futago.operation.build.HostReport;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;

/// A host's interface and address on the dedicated replication network. Picking a detected
/// interface fills in both.
final class ReplicationNetworkView extends VBox {
  private final int node;
  private final ConnectModel model;
  private final VBox picks = new VBox(6);

  ReplicationNetworkView(int node, Form form) {
    super(10);
    this.node = node;
    this.model = form.model();
    FormField card = FormField.linkInterface(node);
    FormField address = FormField.linkAddress(node);
    Widgets.setChildren(
        this, form.host(node, "field-group"), form.grid(List.of(44, 56), card, address), picks);
    form.language()
        .observe(
            this::update,
            model.check(node),
            model.text(card),
            model.text(address),
            model.text(FormField.nodeInterface(node)));
  }

  private void update() {
    picks.getChildren().clear();
    if (model.check(node).get() instanceof NodeCheck.Found found) {
      String first = model.text(FormField.nodeInterface(node)).get().strip();
      found.report().interfaces().stream()
          .filter(each -> !each.name().equals(first))
          .forEach(each -> picks.getChildren().add(pick(each)));
    }
    picks.setManaged(!picks.getChildren().isEmpty());
  }

  private Button pick(HostReport.Interface each) {
    var name = model.text(FormField.linkInterface(node));
    var address = model.text(FormField.linkAddress(node));
    return PickButton.of(
        "link-" + node,
        each.name(),
        each.address(),
        name.get().strip().equals(each.name()) && address.get().strip().equals(each.address()),
        () -> {
          name.set(each.name());
          address.set(each.address());
        });
  }
}
