package futago.ui.operations;

import futago.cluster.health.BackupMessages;
import futago.cluster.model.Backups;
import futago.operation.backup.RestoreCopy;
import futago.operation.backup.RestoreTables;
import futago.stage.backup.RestorePoint;
import futago.text.TimestampParser;
import futago.ui.databases.DatabasesModel;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The form for point-in-time recovery (PITR): the timeline, and what to restore.
final class RestoreView extends VBox {
  private final BackupModel model;
  private final Language language;

  private final TextField targetTime = Widgets.styled(new TextField(), "#restore-moment");
  private final TextField database = Widgets.styled(new TextField(), "#restore-database");
  private final TextField tables = Widgets.styled(new TextField(), "#restore-tables");
  private final CheckBox rowsOnly = Widgets.styled(new CheckBox(), "#restore-rows-only");
  private final Label problem = Widgets.wrappingLabel("", "#restore-problem", "field-problem");

  RestoreView(BackupModel model, DatabasesModel databases, Language language) {
    super(6);
    this.model = model;
    this.language = language;

    var choices = new RestoreChoices(databases, database, tables, language);
    var line = new RecoveryTimeline(time -> targetTime.setText(BackupMessages.time(time)));
    Label oldest = Widgets.label("", "faint");
    database.setText(defaultDatabase());
    targetTime.promptTextProperty().bind(language.bind("ui.backup.moment.prompt"));
    tables.promptTextProperty().bind(language.bind("ui.backup.tables.prompt"));
    rowsOnly.textProperty().bind(language.bind("ui.backup.rows-only"));
    rowsOnly.setWrapText(true);
    Widgets.setChildren(
        this,
        line,
        Widgets.row(
            0,
            oldest,
            Widgets.spacer(),
            Widgets.label(language.bind("ui.backup.present"), "faint")),
        new HBox(
            12,
            field("ui.backup.moment", targetTime, () -> targetTime),
            field("ui.backup.database", database, choices::databaseField),
            field("ui.backup.tables", tables, choices::tableField)),
        Widgets.showWhen(rowsOnly, tables.textProperty().isNotEmpty()),
        Widgets.showWhen(problem, problem.textProperty().isNotEmpty()),
        new FlowPane(
            8,
            6,
            button("ui.backup.take", "#restore-take", this::restoreSelection),
            button(
                "ui.backup.copy",
                "#restore-copy",
                point -> model.restore(new RestoreCopy(point, database()))),
            button("ui.backup.everything", "#restore-everything", model::restoreEverything)));
    language.observe(() -> problem.setText(""), targetTime.textProperty());
    language.observe(
        () -> {
          Optional<Backups> some =
              model.backups().get().filter(backups -> !backups.made().isEmpty());
          Widgets.setShown(this, some.isPresent());
          some.ifPresent(backups -> {
            line.show(backups, typed().flatMap(RestorePoint::moment).map(ZonedDateTime::toInstant));
            oldest.setText(BackupMessages.time(backups.made().getFirst().ended()));
          });
        },
        model.backups(),
        targetTime.textProperty());
  }

  /// @param control creates what is shown, which can need the name of the input
  private VBox field(String name, TextField input, Supplier<Node> control) {
    input.accessibleTextProperty().bind(language.bind(name));
    return Widgets.growWidth(
        new VBox(3, Widgets.label(language.bind(name), "field-name"), control.get()));
  }

  private Button button(String text, String id, Consumer<RestorePoint> restore) {
    return Widgets.button(language.bind(text), () -> point().ifPresent(restore), id, "small");
  }

  private String database() {
    return database.getText().isBlank() ? defaultDatabase() : database.getText().strip();
  }

  private String defaultDatabase() {
    return model.spec().postgresql().access().database().orElse("postgres");
  }

  private Optional<RestorePoint> typed() {
    return RestorePoint.parse(targetTime.getText(), model.now());
  }

  /// Returns the recovery target, or shows at the field why the input is not a time. The operation
  /// decides whether a backup covers it, because the polled status can be older than the target.
  private Optional<RestorePoint> point() {
    Optional<RestorePoint> point = typed();
    if (point.isEmpty()) {
      problem.setText(language.format(TimestampParser.problem(targetTime.getText())));
      targetTime.requestFocus();
    }
    return point;
  }

  private void restoreSelection(RestorePoint point) {
    List<String> names = RestoreChoices.names(tables.getText());
    model.restore(
        new RestoreTables(point, database(), names, rowsOnly.isSelected() && !names.isEmpty()));
  }
}
