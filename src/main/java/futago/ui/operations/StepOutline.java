package futago.ui.operations;

import futago.engine.StepId;
import futago.spec.ClusterSpec;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Map;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The usual steps of an operation that a simulation cannot run. A real plan needs the hosts'
/// state.
final class StepOutline extends VBox {
  /// The step IDs by row of the Operations page, with ACT and SBY for the nodes.
  static final Map<String, List<String>> STEPS =
      Map.of(
          "backups",
              List.of(
                  "backup.witness",
                  "backup.pgbackrest",
                  "backup.secrets",
                  "backup.archive",
                  "backup.first",
                  "backup.timer",
                  "backup.first-drill"),
          "alerts", List.of("alert.program", "alert.secrets", "alert.service", "alert.test"),
          "updates",
              List.of(
                  "update.download",
                  "update.standby@SBY",
                  "update.install@SBY",
                  "update.reboot@SBY",
                  "update.test@SBY",
                  "update.rejoin@SBY",
                  "update.verify@SBY",
                  "update.switchover@SBY",
                  "update.standby@ACT",
                  "update.install@ACT",
                  "update.reboot@ACT",
                  "update.rejoin@ACT",
                  "update.verify@ACT"),
          "disk", List.of("grow.drbd", "grow.file-system", "grow.postgresql", "grow.resync"),
          "restore", List.of("restore.copy", "restore.tables", "restore.discard"),
          "import",
              List.of(
                  "importing.rehearse",
                  "importing.move",
                  "importing.login",
                  "importing.standby",
                  "importing.finish"),
          "upgrade",
              List.of(
                  "upgrading.rehearse",
                  "upgrading.upgrade",
                  "upgrading.analyze",
                  "backup.follow-upgrade",
                  "upgrading.switchover@SBY",
                  "upgrading.finish"),
          "power",
              List.of(
                  "stop.alerts",
                  "stop.database",
                  "stop.disks",
                  "stop.pacemaker@SBY",
                  "stop.pacemaker@ACT",
                  "stop.corosync",
                  "start.services",
                  "start.quorum",
                  "start.database",
                  "start.alerts"),
          "replace",
              List.of(
                  "install.postgresql",
                  "replace.retire",
                  "replace.detach",
                  "drbd.start",
                  "replace.membership",
                  "replace.healthy"));

  StepOutline(String row, ClusterSpec spec, Language language) {
    super(6, Widgets.wrappingLabel(language.bind("checklist.outline"), "field-group"));
    setId("outline-" + row);
    for (String step : STEPS.get(row)) {
      StepId id =
          StepId.of(
              step.replace("ACT", spec.firstNode().name())
                  .replace("SBY", spec.secondNode().name()));
      var texts =
          new VBox(
              Widgets.wrappingLabel(language.bindText(() -> language.format(id.title()))),
              Widgets.wrappingLabel(language.bindText(() -> language.format(id.why())), "faint"));
      getChildren()
          .add(
              new HBox(
                  8,
                  Widgets.noShrink(Widgets.label(getChildren().size() + ".")),
                  Widgets.growWidth(texts)));
    }
  }
}
