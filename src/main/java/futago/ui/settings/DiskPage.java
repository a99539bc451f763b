package futago.ui.settings;

import futago.spec.DiskSpec;
import futago.ui.settings.ConnectModel.DiskKind;
import futago.ui.theme.EqualColumns;
import futago.ui.theme.Language;
import futago.ui.theme.Segments;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// The wizard's second page: the data disks, the virtual IP and PostgreSQL.
final class DiskPage extends VBox {
  private final Form form;

  DiskPage(Form form) {
    super(14);
    this.form = form;
    getChildren().addAll(disks(), address(), advanced());
  }

  private VBox disks() {
    ObjectProperty<DiskKind> kind = form.model().diskKind();
    return Form.card(
        Widgets.showWhen(new EqualColumns(14, disk(0), disk(1)), kind.isEqualTo(DiskKind.DEVICE)),
        Widgets.showWhen(
            form.grid(List.of(70, 30), FormField.IMAGE, FormField.IMAGE_SIZE),
            kind.isEqualTo(DiskKind.IMAGE)),
        form.note("wizard.disk.text"));
  }

  private VBox disk(int node) {
    ConnectModel model = form.model();
    Language language = form.language();
    FormField field = FormField.nodeDisk(node);
    StringProperty host = form.host(node, "field-name").textProperty();
    FieldView input =
        form.field(
            field, language.bindText(() -> language.format("wizard.disk.of", host.get()), host));
    var detected = new DetectedChoices(node, form);
    detected.offer(field, detected::disks);
    Label found =
        Widgets.wrappingLabel(
            language.bindText(detected::describeChosenDisk, model.text(field), model.check(node)),
            "#disk-" + node);
    StringProperty path = model.text(field);
    VBox size =
        new VBox(3, form.field(FormField.volumeSize(node)), form.note("volume.wizard.size.text"));
    return new VBox(
        8,
        new VBox(3, input, Widgets.showWhen(found, found.textProperty().isNotEmpty())),
        Widgets.showWhen(
            size,
            Bindings.createBooleanBinding(() -> DiskSpec.Volume.isPath(path.get().strip()), path)));
  }

  private VBox address() {
    SubnetCheck subnet = form.model().subnet();
    CheckBox overrule = Widgets.styled(new CheckBox(), "#virtual-ip-anyway");
    overrule.textProperty().bind(form.language().bind("ui.connect.virtual-ip.anyway"));
    overrule.setWrapText(true);
    overrule.selectedProperty().bindBidirectional(subnet.overruled());
    return Form.card(
        form.grid(List.of(50, 30, 20), FormField.ADDRESS, FormField.DATABASE, FormField.VERSION),
        Widgets.showWhen(overrule, subnet.failed()),
        form.note("wizard.address.text"),
        new SortLanguageView(form));
  }

  private VBox advanced() {
    ObjectProperty<DiskKind> kind = form.model().diskKind();
    Node kinds =
        Segments.of(
            List.of(DiskKind.values()),
            each -> form.language().bind(each.title()),
            kind,
            kind::set);
    return Form.card(
        new CollapsibleSection(
            form,
            "#more-cluster",
            "wizard.more-cluster",
            path -> path.matches("name|virtualIp\\.prefix|postgresql\\.(port|clients)"),
            new VBox(
                10,
                form.grid(List.of(40, 30, 30), FormField.NAME, FormField.PREFIX, FormField.PORT),
                form.field(FormField.CLIENTS))),
        new CollapsibleSection(
            form,
            "#more-drbd",
            "ui.connect.drbd",
            path -> path.matches("drbd\\.(?!disk).*"),
            new VBox(
                10,
                form.labeled("ui.connect.disk.kind", Widgets.styled(kinds, "#disk-kind")),
                form.grid(
                    List.of(34, 34, 32),
                    FormField.DRBD_RESOURCE,
                    FormField.DRBD_DEVICE,
                    FormField.DRBD_PORT),
                form.grid(List.of(68, 32), FormField.DRBD_MOUNT, FormField.DRBD_RATE))));
  }
}
