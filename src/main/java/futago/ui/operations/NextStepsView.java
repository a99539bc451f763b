package futago.ui.operations;

import futago.text.Message;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import javafx.scene.layout.VBox;

/// The next steps after installation: connect, read the report, and add more protection.
public final class NextStepsView extends VBox {

  /// @param openImport shows the import form; empty for a simulated cluster
  public NextStepsView(
      OperationsView.Context cluster, Optional<Runnable> openImport, Language language) {
    super(6);
    Widgets.setChildren(
        this,
        Widgets.label(language.bind("ui.operations.now"), "section-title"),
        cluster.connection().apply(language),
        Widgets.button(
            Icon.REPORT.of(18),
            language.bind("ui.operations.report.open"),
            cluster.report(),
            "#use-report",
            "small"),
        Widgets.wrappingLabel(
            language.bindText(() -> language.format(cluster.advice().next())), "remedy"));
    openImport.ifPresent(open ->
        getChildren()
            .add(
                2,
                Widgets.button(
                    Icon.DATABASE.of(18),
                    language.bind("import.card"),
                    open,
                    "#use-import",
                    "small")));
    OperationsView.protect(cluster, language).ifPresent(getChildren()::add);
    if (cluster.spec().alerts().channels().isEmpty()) {
      offerFirst(
          cluster, Icon.BELL, "ui.operations.set-up.alerts", "ui.operations.no-alerts", language);
    }
    if (cluster.spec().backup().isEmpty()) {
      offerFirst(
          cluster, Icon.SAVE, "ui.operations.set-up.backups", "ui.operations.no-backup", language);
    }
  }

  /// @param why the message key that leads to the subject's field in the wizard
  private void offerFirst(
      OperationsView.Context cluster, Icon icon, String title, String why, Language language) {
    if (cluster.file().isPresent()) {
      getChildren()
          .add(
              1,
              Widgets.button(
                  icon.of(18),
                  language.bind(title),
                  () -> cluster.form().accept(List.of(Message.of(why))),
                  title.replace("ui.operations.set-up.", "#set-up-"),
                  "small"));
    }
  }
}
