package futago.ui.operations;

import futago.stage.backup.RestorePoint;
import futago.text.TimestampParser;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// The form that restores a cluster from the repository onto hosts without backups of their own.
final class DisasterRecoveryView extends VBox {
  private final BackupModel model;
  private final Language language;
  private final TextField targetTime = Widgets.styled(new TextField(), "#recover-moment");
  private final Label problem = Widgets.wrappingLabel("", "#recover-problem", "field-problem");

  DisasterRecoveryView(BackupModel model, Language language) {
    super(3);
    this.model = model;
    this.language = language;
    Label name = Widgets.wrappingLabel(language.bind("recover.new.form.moment"), "field-name");
    targetTime.accessibleTextProperty().bind(name.textProperty());
    Widgets.setChildren(
        this,
        name,
        new FlowPane(
            8,
            6,
            targetTime,
            Widgets.button(
                language.bind("ui.backup.recover"), this::recover, "#backup-recover", "small")),
        Widgets.showWhen(problem, problem.textProperty().isNotEmpty()));
    language.observe(() -> problem.setText(""), targetTime.textProperty());
  }

  private void recover() {
    String typed = targetTime.getText();
    RestorePoint.parseOrLast(typed, model.now())
        .ifPresentOrElse(
            model::restoreEverything,
            () -> {
              problem.setText(language.format(TimestampParser.problem(typed)));
              targetTime.requestFocus();
            });
  }
}
