package futago.ui.settings;

import futago.spec.ClusterSpec;
import futago.ui.theme.EqualColumns;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.layout.VBox;

/// The wizard's third page: what prevents a split brain.
final class ProtectionPage extends VBox {
  ProtectionPage(Form form) {
    super(14);
    ObservableValue<Optional<ClusterSpec>> spec = form.model().spec();
    Value<Safeguards.Protection> chosen = form.model().safeguards().protection;
    var question =
        new Question<>(form.language(), "protection", chosen)
            .answer(
                Safeguards.Protection.WITNESS,
                form.login(ConnectModel.WITNESS, form.flag(FormField.WITNESS_LOGIN)),
                new CheckView(ConnectModel.WITNESS, form))
            .answer(Safeguards.Protection.FENCING)
            .answer(Safeguards.Protection.NONE);
    CollapsibleSection fencing =
        new CollapsibleSection(
                form,
                "#more-switch",
                "ui.connect.switch",
                path -> path.contains(".fencing"),
                new VBox(
                    10,
                    form.note("ui.connect.switch.text"),
                    new EqualColumns(24, FenceDeviceView.of(0, form), FenceDeviceView.of(1, form))))
            .openWhen(spec, ClusterSpec::hasFenceDevices);
    chosen.subscribe(now -> {
      Widgets.setShown(fencing, now != Safeguards.Protection.NONE);
      if (now == Safeguards.Protection.FENCING) {
        fencing.reveal();
      }
    });
    CollapsibleSection network =
        new CollapsibleSection(
                form,
                "#more-link",
                "ui.connect.link",
                path -> path.contains(".replication"),
                new VBox(
                    10,
                    form.note("ui.connect.link.text"),
                    new EqualColumns(
                        24,
                        new ReplicationNetworkView(0, form),
                        new ReplicationNetworkView(1, form))))
            .openWhen(spec, ClusterSpec::hasReplicationNetwork);
    var pause =
        new CollapsibleSection(
            form,
            "#more-pause",
            "ui.connect.detection",
            FormField.PAUSE.path()::equals,
            new VBox(10, form.note("ui.connect.pause.text"), form.field(FormField.PAUSE)));
    getChildren().addAll(question, Form.card(fencing, network, pause));
  }
}
