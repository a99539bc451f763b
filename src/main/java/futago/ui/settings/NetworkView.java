package futago.ui.settings;

import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Line;

/// A preview of the planned network: clients, the virtual IP on the first host, both hosts, and the
/// DRBD link. Missing values get a dotted outline.
final class NetworkView extends Region {
  private static final double HOST_TOP = 128;

  private final ConnectModel model;
  private final Language language;
  private final Label clients = Widgets.label("", "network-clients");
  private final Label address = Widgets.label("", "network-address");
  private final VBox first = new VBox(2);
  private final VBox second = new VBox(2);
  private final Label link = Widgets.label("DRBD", "network-name");
  private final Line down = Widgets.styled(new Line(), "network-line");
  private final Line bus = Widgets.styled(new Line(), "network-line");
  private final Line toFirst = Widgets.styled(new Line(), "network-line");
  private final Line toSecond = Widgets.styled(new Line(), "network-line");
  private final Line replication = Widgets.styled(new Line(), "network-link");

  NetworkView(Form form) {
    this.model = form.model();
    this.language = form.language();
    setId("network");
    setMinWidth(0);
    clients.setAlignment(Pos.CENTER);
    address.setAlignment(Pos.CENTER);
    getChildren()
        .addAll(down, bus, toFirst, toSecond, replication, clients, first, second, address, link);
    FormField.ALL.forEach(field -> model.text(field).addListener((_, _, _) -> update()));
    language.observe(this::update, model.diskKind());
  }

  private void update() {
    String network = typed(FormField.CLIENTS);
    clients.setText(
        network.isEmpty()
            ? language.format("ui.connect.network.clients")
            : language.format("ui.connect.network.clients-of", network));
    String virtual = typed(FormField.ADDRESS);
    address.setText(virtual.isEmpty() ? language.format("ui.connect.virtual-ip") : virtual);
    Widgets.toggleStyle(address, "missing", virtual.isEmpty());
    host(first, 0, "ui.connect.first");
    host(second, 1, "ui.connect.second");
    setAccessibleText(clients.getText() + ", " + address.getText());
    requestLayout();
  }

  private void host(VBox box, int node, String otherwise) {
    String name = typed(FormField.nodeName(node));
    String place = typed(FormField.nodeAddress(node));
    String disk =
        model.diskKind().get() == ConnectModel.DiskKind.IMAGE
            ? typed(FormField.IMAGE)
            : typed(FormField.nodeDisk(node));
    Widgets.setChildren(
        box,
        label(name.isEmpty() ? language.format(otherwise) : name, "network-name"),
        label(place.isEmpty() ? "–" : place, "network-detail"),
        label(typed(FormField.nodeInterface(node)), "network-detail"),
        label(
            disk.isEmpty() ? language.format("ui.connect.network.no-disk") : disk, "network-disk"));
    String second = typed(FormField.linkAddress(node));
    if (!second.isEmpty()) {
      String card = typed(FormField.linkInterface(node));
      box.getChildren().add(label(second + (card.isEmpty() ? "" : " · " + card), "network-detail"));
    }
    box.getStyleClass().setAll("network-host", node == 0 ? "serves" : "waits");
    Widgets.toggleStyle(box, "missing", name.isEmpty() || place.isEmpty());
  }

  private static Label label(String text, String style) {
    Label label = Widgets.label(text, style);
    label.setMinWidth(0);
    label.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
    return label;
  }

  private String typed(FormField field) {
    return model.text(field).get().strip();
  }

  @Override
  protected double computeMinHeight(double width) {
    return computePrefHeight(width);
  }

  @Override
  protected double computePrefHeight(double width) {
    return HOST_TOP + Math.max(first.prefHeight(-1), second.prefHeight(-1)) + 34;
  }

  @Override
  protected void layoutChildren() {
    double width = getWidth();
    double host = Math.rint((width - 12) / 2);
    double height = Math.max(first.prefHeight(-1), second.prefHeight(-1));
    double clientWidth = Math.min(width, clients.prefWidth(-1));
    clients.resizeRelocate((width - clientWidth) / 2, 0, clientWidth, 28);
    Widgets.draw(down, width / 2, 28, width / 2, 56);
    Widgets.draw(bus, host / 2, 56, width - host / 2, 56);
    Widgets.draw(toFirst, host / 2, 56, host / 2, HOST_TOP);
    Widgets.draw(toSecond, width - host / 2, 56, width - host / 2, HOST_TOP);
    first.resizeRelocate(0, HOST_TOP, host, height);
    second.resizeRelocate(width - host, HOST_TOP, host, height);
    double virtual = Math.min(width / 2, address.prefWidth(-1));
    address.resizeRelocate(Math.max(0, (host - virtual) / 2), 79, virtual, 32);
    double y = HOST_TOP + height + 12;
    Widgets.draw(replication, host / 2, y, width - host / 2, y);
    double title = link.prefWidth(-1);
    link.resizeRelocate((width - title) / 2, y + 3, title, link.prefHeight(-1));
  }
}
