package futago.ui.operations;

import futago.cluster.health.BackupMessages;
import futago.cluster.model.Backups;
import futago.operation.backup.BackUp;
import futago.operation.backup.DiscardCopy;
import futago.operation.backup.EraseReplaced;
import futago.operation.backup.ReplaceOriginal;
import futago.operation.backup.RestoreDrill;
import futago.stage.backup.RestorePoint;
import futago.text.Message;
import futago.ui.databases.DatabasesModel;
import futago.ui.plan.OperationPanel;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The content of the backup card: status, actions, progress and the restore form.
public final class BackupView extends VBox {
  private final BackupModel model;
  private final Language language;

  public BackupView(BackupModel model, DatabasesModel databases, Language language) {
    super(8);
    this.model = model;
    this.language = language;
    var findings = new VBox(6);
    language.observe(
        () -> {
          findings
              .getChildren()
              .setAll(
                  model.findings().get().stream()
                      .map(each ->
                          Widgets.finding(
                              Widgets.wrappingLabel(language.format(each.what()), "finding-what"),
                              language.format(each.remedy())))
                      .toList());
          Widgets.setShown(findings, !findings.getChildren().isEmpty());
        },
        model.findings());
    FlowPane buttons = buttons();
    var restore = new RestoreView(model, databases, language);
    language.observe(() -> buttons.setDisable(model.isBusy()), model.operation().state());
    restore.disableProperty().bind(buttons.disableProperty());
    var recovery = new DisasterRecoveryView(model, language);
    recovery.disableProperty().bind(buttons.disableProperty());
    ToggleButton all = Widgets.sectionToggle(language.bind("ui.backup.all"), "#backup-all");
    Widgets.setChildren(
        Widgets.styled(this, "#backups"),
        messageLabel(backups -> List.of(BackupMessages.last(Optional.of(backups))), "#backup-last"),
        findings,
        buttons,
        showWhen(recovery, this::isNewCluster),
        messageLabel(BackupMessages::recoverySummary, "remedy"),
        restore,
        OperationPanel.of("backup", model.operation(), language),
        new HBox(all),
        Widgets.showWhen(
            messageLabel(
                backups ->
                    backups.made().reversed().stream()
                        .map(each -> BackupMessages.row(backups, each))
                        .toList(),
                "remedy",
                "mono"),
            all.selectedProperty()));
  }

  private FlowPane buttons() {
    Predicate<Backups> writes = backups -> backups.activeNode().isPresent() && !backups.readOnly();
    return new FlowPane(
        8,
        6,
        button("ui.backup.now", "#backup-now", writes, () -> model.backUp(new BackUp(false))),
        button("ui.backup.drill", "#backup-drill", writes, () -> model.backUp(new RestoreDrill())),
        button(
            "step.restore.adopt.title",
            "#backup-adopt",
            Backups::readOnly,
            () -> model.restore(new ReplaceOriginal(false))),
        button(
            "backups.corrupt-copy.use",
            "#backup-use-corrupt",
            backups -> backups.corruptCopy().isPresent(),
            this::useCorruptCopy),
        button(
            "step.restore.discard.title",
            "#backup-discard",
            backups -> !backups.copies().isEmpty(),
            () -> model.restore(new DiscardCopy())),
        button(
            "step.restore.forget.title",
            "#backup-forget",
            backups -> !backups.replaced().isEmpty(),
            () -> model.restore(new EraseReplaced())));
  }

  private boolean isNewCluster(Backups backups) {
    return backups.readOnly() || backups.lacking().size() == model.spec().nodes().size();
  }

  private void useCorruptCopy() {
    model
        .backups()
        .get()
        .flatMap(Backups::corruptCopy)
        .map(RestorePoint::of)
        .ifPresent(model::restoreEverything);
  }

  /// Creates a button that is shown only in some states of the backups.
  private Button button(String text, String id, Predicate<Backups> shown, Runnable action) {
    return showWhen(Widgets.button(language.bind(text), action, id, "small"), shown);
  }

  private <T extends Node> T showWhen(T part, Predicate<Backups> shown) {
    return Widgets.showWhen(part, model.backups().map(known -> known.filter(shown).isPresent()));
  }

  private Label messageLabel(Function<Backups, List<Message>> messages, String... names) {
    return Widgets.wrappingLabel(
        language.bindText(
            () -> model.backups().get().map(messages).map(this::lines).orElse(""), model.backups()),
        names);
  }

  private String lines(List<Message> all) {
    return all.stream().map(language::format).collect(Collectors.joining("\n"));
  }
}
