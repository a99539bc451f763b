package futago.ui.settings;

import futago.ui.settings.ConnectModel.DiskKind;
import futago.ui.theme.Language;
import futago.ui.theme.Segments;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.VBox;

/// The form section for cluster-wide settings: virtual IP, disk type, PostgreSQL and DRBD.
final class SharedCard {
  private SharedCard() {}

  static VBox of(Form form) {
    Language language = form.language();
    ObjectProperty<DiskKind> disk = form.model().diskKind();
    Node kinds =
        Segments.of(
            List.of(DiskKind.values()), kind -> language.bind(kind.title()), disk, disk::set);
    return Form.card(
        Widgets.label(language.bind("ui.connect.shared"), "section-title"),
        form.grid(List.of(34, 44, 22), FormField.NAME, FormField.ADDRESS, FormField.PREFIX),
        overruleSubnet(form),
        form.grid(
            List.of(16, 14, 26, 44),
            FormField.VERSION,
            FormField.PORT,
            FormField.DATABASE,
            FormField.CLIENTS),
        form.labeled("ui.connect.disk.kind", Widgets.styled(kinds, "#disk-kind")),
        Widgets.showWhen(
            form.grid(List.of(70, 30), FormField.IMAGE, FormField.IMAGE_SIZE),
            disk.isEqualTo(DiskKind.IMAGE)),
        new CollapsibleSection(
            form,
            "#more-drbd",
            "ui.connect.drbd",
            path -> path.matches("drbd\\.(?!disk).*"),
            drbd(form)));
  }

  private static CheckBox overruleSubnet(Form form) {
    SubnetCheck subnet = form.model().subnet();
    CheckBox box = Widgets.styled(new CheckBox(), "#virtual-ip-anyway");
    box.textProperty().bind(form.language().bind("ui.connect.virtual-ip.anyway"));
    box.setWrapText(true);
    box.selectedProperty().bindBidirectional(subnet.overruled());
    return Widgets.showWhen(box, subnet.failed());
  }

  private static VBox drbd(Form form) {
    return new VBox(
        10,
        form.grid(
            List.of(34, 34, 32),
            FormField.DRBD_RESOURCE,
            FormField.DRBD_DEVICE,
            FormField.DRBD_PORT),
        form.grid(List.of(68, 32), FormField.DRBD_MOUNT, FormField.DRBD_RATE));
  }
}
