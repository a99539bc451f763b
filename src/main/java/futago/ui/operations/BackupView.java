package futago.ui.operations;

import futago.cluster.health.BackupMessages;
import futago.cluster.model.Backups;
import futago.platform.program.CorruptCopy;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupOperation;
import futago.stage.backup.BackupSteps;
import futago.stage.backup.RestorePoint;
import futago.text.Message;
import futago.ui.ask.Dialogs;
import futago.ui.plan.OperationPanel;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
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

  public BackupView(BackupModel model, Language language, Dialogs dialogs) {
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
                      .map(
                          each ->
                              Widgets.finding(
                                  Widgets.wrappingLabel(
                                      language.format(each.what()), "finding-what"),
                                  language.format(each.remedy())))
                      .toList());
          Widgets.setShown(findings, !findings.getChildren().isEmpty());
        },
        model.findings());
    var buttons =
        new FlowPane(
            8,
            6,
            ifReadOnly(
                false, button("ui.backup.now", "#backup-now", BackupOperation.backUp(false))),
            ifReadOnly(false, button("ui.backup.drill", "#backup-drill", BackupOperation.drill())),
            ifReadOnly(
                true,
                Widgets.button(
                    language.bind("step.restore.adopt.title"),
                    () -> replaceOriginal(dialogs),
                    "#backup-adopt",
                    "small")),
            only(
                Widgets.button(
                    language.bind("backups.corrupt-copy.use"),
                    () -> useCorruptCopy(dialogs),
                    "#backup-use-corrupt",
                    "small"),
                backups -> backups.corruptCopy().stream().toList()),
            only(
                button("step.restore.discard.title", "#backup-discard", BackupOperation.discard()),
                Backups::copies),
            only(
                Widgets.button(
                    language.bind("step.restore.forget.title"),
                    () -> forget(dialogs),
                    "#backup-forget",
                    "small"),
                Backups::replaced));
    var restore = new RestoreView(model, language, dialogs);
    language.observe(
        () ->
            buttons.setDisable(
                model.isBusy() || model.backups().get().flatMap(Backups::activeNode).isEmpty()),
        model.operation().state(),
        model.backups());
    restore.disableProperty().bind(buttons.disableProperty());
    ToggleButton all = Widgets.sectionToggle(language.bind("ui.backup.all"), "#backup-all");
    Widgets.setChildren(
        Widgets.styled(this, "#backups"),
        messageLabel(backups -> List.of(BackupMessages.last(Optional.of(backups))), "#backup-last"),
        findings,
        buttons,
        OperationPanel.of("backup", model.operation(), language),
        messageLabel(BackupMessages::recoverySummary, "remedy"),
        restore,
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

  private void forget(Dialogs dialogs) {
    List<String> replaced = model.backups().get().orElseThrow().replaced();
    dialogs.confirmByName(
        "step.restore.forget.title",
        language.format("backups.forget", String.join(", ", replaced)),
        model.spec().name(),
        model.onConfirmation(BackupOperation.deleteReplaced(replaced), Set.of()));
  }

  private void useCorruptCopy(Dialogs dialogs) {
    Backups backups = model.backups().get().orElseThrow();
    CorruptCopy copy = backups.corruptCopy().orElseThrow();
    ClusterSpec spec = model.spec();
    // New hosts have no backups of their own, and must not write to the repository yet.
    boolean readOnly = backups.made().isEmpty();
    dialogs.confirmByName(
        "stage.restore.title",
        String.join(
            "\n\n",
            language.format(RestorePoint.of(copy).target(ZoneId.systemDefault())),
            language.format(BackupMessages.corruption(copy)),
            language.format("backups.everything", spec.name())),
        spec.name(),
        model.onConfirmation(
            BackupOperation.useCorruptCopy(spec, copy, readOnly),
            Set.of(BackupSteps.recoveryToken(spec))));
  }

  private void replaceOriginal(Dialogs dialogs) {
    dialogs.confirmByName(
        "step.restore.adopt.title",
        language.format("backups.replace-original", model.spec().name()),
        model.spec().name(),
        model.onConfirmation(BackupOperation.replaceOriginal(), Set.of()));
  }

  private Button ifReadOnly(boolean readOnly, Button button) {
    return Widgets.showWhen(
        button,
        model.backups().map(known -> known.filter(Backups::readOnly).isPresent() == readOnly));
  }

  private Button button(String text, String id, BackupOperation work) {
    return Widgets.button(language.bind(text), () -> model.begin(work, Set.of()), id, "small");
  }

  private Button only(Button button, Function<Backups, List<?>> some) {
    return Widgets.showWhen(
        button, model.backups().map(known -> !known.map(some).orElse(List.of()).isEmpty()));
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
