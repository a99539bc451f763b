package futago.ui.settings;

import futago.spec.AlertChannel;
import futago.spec.BackupSpec;
import futago.spec.ClusterSpec;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The lower part of the wizard's diagram: the third machine, the backups and the alerts. Each
/// appears with its page.
final class SafeguardsView extends VBox {
  private final ConnectModel model;
  private final Language language;
  private WizardPage reached = WizardPage.HOSTS;

  SafeguardsView(Form form, ObservableValue<WizardPage> page) {
    super(8);
    model = form.model();
    language = form.language();
    setId("safeguards");
    Safeguards safeguards = model.safeguards();
    language.observe(
        () -> update(page.getValue()),
        page,
        model.draftJson(),
        safeguards.protection,
        safeguards.backups,
        safeguards.alerts);
  }

  private void update(WizardPage page) {
    reached = model.isSavedCluster() ? WizardPage.REVIEW : Collections.max(List.of(reached, page));
    getChildren().clear();
    Safeguards safeguards = model.safeguards();
    if (reached.compareTo(WizardPage.PROTECTION) >= 0) {
      getChildren()
          .add(
              switch (safeguards.protection.get()) {
                case WITNESS ->
                    box(Icon.LOCK, "wizard.diagram.witness", model.value(FormField.WITNESS));
                case FENCING ->
                    box(Icon.FENCE, "ui.connect.switch", model.value(FormField.fenceAgent(0)));
                case NONE -> absent("wizard.diagram.unprotected");
              });
    }
    if (reached.compareTo(WizardPage.BACKUPS) >= 0) {
      getChildren()
          .add(
              switch (safeguards.backups.get()) {
                case WITNESS ->
                    box(
                        Icon.SAVE,
                        "stage.backup.title",
                        model
                            .value(FormField.WITNESS)
                            .filter(_ -> safeguards.witnessObstacle().isEmpty()));
                case ELSEWHERE ->
                    box(
                        Icon.SAVE,
                        "stage.backup.title",
                        model.spec().get().flatMap(ClusterSpec::backup).map(BackupSpec::to));
                case NONE -> absent("wizard.diagram.no-backups");
              });
      getChildren()
          .add(
              safeguards.alerts.get() == Safeguards.Alerts.SEND
                  ? box(Icon.BELL, "stage.alert.title", firstChannel())
                  : absent("wizard.diagram.no-alerts"));
    }
  }

  private Optional<String> firstChannel() {
    return model.spec().get().stream()
        .flatMap(spec -> spec.alerts().channels().stream())
        .map(AlertChannel::displayName)
        .findFirst();
  }

  private Node box(Icon icon, String title, Optional<String> detail) {
    var text =
        new VBox(
            Widgets.label(language.format(title), "network-name"),
            Widgets.truncatingLabel(detail.orElse("–"), "network-detail"));
    HBox box =
        Widgets.styled(
            Widgets.row(10, icon.of(20), Widgets.growWidth(text)), "network-host", "safeguard");
    Widgets.toggleStyle(box, "missing", detail.isEmpty());
    return box;
  }

  private Node absent(String key) {
    Label label = Widgets.wrappingLabel(language.format(key), "check-bad");
    label.setGraphic(Icon.WARNING.of(18));
    label.setMaxWidth(Double.MAX_VALUE);
    return label;
  }
}
