package futago.ui.operations;

import futago.operation.Operation;
import futago.operation.upgrade.DeleteKeptData;
import futago.operation.upgrade.MajorUpgrade;
import futago.operation.upgrade.MajorUpgrade.Mode;
import futago.operation.upgrade.Rollback;
import futago.operation.upgrade.SystemUpgrade;
import futago.spec.ClusterSpec;
import futago.spec.VersionEdit;
import futago.text.Message;
import futago.ui.plan.OperationPanel;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.nio.file.Path;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// The controls of the two major upgrades, and the panel of their operation.
final class UpgradeView extends VBox {
  private final UpkeepModel model;
  private final Language language;
  private final ToggleGroup versions = new ToggleGroup();

  /// @param file the cluster's spec file, whose version an upgrade changes
  UpgradeView(UpkeepModel model, ClusterSpec spec, Path file, Language language) {
    super(8);
    this.model = model;
    this.language = language;
    // The version in the file is offered too, because an interrupted upgrade is finished with it.
    var choice = Widgets.row(12, Widgets.label(language.bind("upgrade.card.version")));
    for (String version : VersionEdit.versionsFrom(spec)) {
      var option = Widgets.styled(new RadioButton(version), "#upgrade-to-" + version);
      option.setToggleGroup(versions);
      choice.getChildren().add(option);
    }
    versions.selectToggle(versions.getToggles().get(Math.min(1, versions.getToggles().size() - 1)));
    var row =
        new FlowPane(
            8,
            6,
            button("upgrade.card.check", () -> upgrade(Mode.CHECK, file)),
            button("upgrade.card.rehearse", () -> upgrade(Mode.REHEARSE, file)),
            button("upgrade.card.start", () -> upgrade(Mode.UPGRADE, file)),
            button("upgrade.card.rollback", () -> new Rollback(file)),
            button("upgrade.card.delete", DeleteKeptData::new));
    var system =
        new FlowPane(
            8,
            6,
            button("upgrade.card.system-check", () -> new SystemUpgrade(SystemUpgrade.Mode.CHECK)),
            button(
                "upgrade.card.system-start", () -> new SystemUpgrade(SystemUpgrade.Mode.UPGRADE)),
            button(
                "upgrade.card.system-rollback",
                () -> new SystemUpgrade(SystemUpgrade.Mode.ROLLBACK)));
    UpkeepViews.disableWhileBusy(row, model, language);
    UpkeepViews.disableWhileBusy(system, model, language);
    Widgets.setChildren(
        this,
        choice,
        row,
        Widgets.label(language.bind("upgrade.card.system")),
        system,
        OperationPanel.of("upgrade", model.upgrade, language));
  }

  private Operation upgrade(Mode mode, Path file) {
    return new MajorUpgrade(((RadioButton) versions.getSelectedToggle()).getText(), mode, file);
  }

  private Button button(String key, Supplier<Operation> operation) {
    return Widgets.button(
        language.bind(key),
        () -> model.upgrade.propose(Message.of("upgrade.card"), operation.get()),
        "#" + key.replace(".card.", "-"),
        "small");
  }
}
