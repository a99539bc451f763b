package futago.ui.settings;

import futago.spec.ClusterSpec;
import futago.ui.theme.EqualColumns;
import futago.ui.theme.Widgets;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// The form sections for split-brain protection: replication network, fencing, witness and the
/// tolerated pause. Each is collapsed unless the spec uses it.
final class ProtectionCard {
  private ProtectionCard() {}

  static VBox of(Form form) {
    var spec = form.model().spec();
    return Form.card(
        new CollapsibleSection(
                form,
                "#more-link",
                "ui.connect.link",
                path -> path.contains(".replication"),
                new VBox(
                    10,
                    noteLabel(form, "ui.connect.link.text"),
                    new EqualColumns(
                        24,
                        new ReplicationNetworkView(0, form),
                        new ReplicationNetworkView(1, form))))
            .openWhen(spec, it -> it.act().replication().isPresent()),
        new CollapsibleSection(
                form,
                "#more-switch",
                "ui.connect.switch",
                path -> path.contains(".fencing"),
                new VBox(
                    10,
                    noteLabel(form, "ui.connect.switch.text"),
                    new EqualColumns(24, FenceDeviceView.of(0, form), FenceDeviceView.of(1, form))))
            .openWhen(spec, ClusterSpec::hasFenceDevices),
        new CollapsibleSection(
                form,
                "#more-witness",
                "ui.connect.witness",
                path -> path.startsWith("witness"),
                witness(form))
            .openWhen(spec, it -> it.witness().isPresent()),
        new CollapsibleSection(
                form,
                "#more-pause",
                "ui.connect.detection",
                FormField.PAUSE.path()::equals,
                new VBox(10, noteLabel(form, "ui.connect.pause.text"), form.field(FormField.PAUSE)))
            .openWhen(spec, it -> it.failover().toleratedPauseSeconds().isPresent()));
  }

  private static VBox witness(Form form) {
    FormField login = FormField.WITNESS_LOGIN;
    return new VBox(
        10,
        noteLabel(form, "ui.connect.witness.text"),
        form.field(FormField.WITNESS),
        form.flag(login),
        Widgets.showWhen(
            form.login(FormField.Login.at("witness")), form.model().text(login).isEqualTo("true")));
  }

  private static Label noteLabel(Form form, String key) {
    return Widgets.wrappingLabel(form.language().bind(key), "remedy");
  }
}
