package futago.ui.operations;

import futago.cluster.health.BackupMessages;
import futago.cluster.model.Backups;
import futago.command.Run;
import futago.engine.ShownAction;
import futago.slide.RunEventFormatter;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupOperation;
import futago.stage.backup.BackupSteps;
import futago.stage.backup.RestorePoint;
import futago.text.Message;
import futago.text.TimestampParser;
import futago.ui.ask.Dialogs;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The form for point-in-time recovery (PITR): timeline, what to restore, and confirmation.
final class RestoreView extends VBox {
  private final BackupModel model;
  private final Language language;
  private final Dialogs dialogs;
  private final TextField targetTime = Widgets.styled(new TextField(), "#restore-moment");
  private final TextField database = Widgets.styled(new TextField(), "#restore-database");
  private final TextField tables = Widgets.styled(new TextField(), "#restore-tables");
  private final CheckBox rowsOnly = Widgets.styled(new CheckBox(), "#restore-rows-only");
  private final Label problem = Widgets.wrappingLabel("", "#restore-problem", "field-problem");

  RestoreView(BackupModel model, Language language, Dialogs dialogs) {
    super(6);
    this.model = model;
    this.language = language;
    this.dialogs = dialogs;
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
            field("ui.backup.moment", targetTime),
            field("ui.backup.database", database),
            field("ui.backup.tables", tables)),
        Widgets.showWhen(rowsOnly, tables.textProperty().isNotEmpty()),
        Widgets.showWhen(problem, problem.textProperty().isNotEmpty()),
        new FlowPane(
            8,
            6,
            Widgets.button(
                language.bind("ui.backup.take"),
                () -> point().ifPresent(this::restoreSelection),
                "#restore-take",
                "small"),
            Widgets.button(
                language.bind("ui.backup.everything"),
                () -> point().ifPresent(this::restoreAll),
                "#restore-everything",
                "small")));
    language.observe(() -> problem.setText(""), targetTime.textProperty());
    language.observe(
        () -> {
          Optional<Backups> some =
              model.backups().get().filter(backups -> !backups.made().isEmpty());
          Widgets.setShown(this, some.isPresent());
          some.ifPresent(
              backups -> {
                line.show(backups, typed().map(ZonedDateTime::toInstant));
                oldest.setText(BackupMessages.time(backups.made().getFirst().ended()));
              });
        },
        model.backups(),
        targetTime.textProperty());
  }

  private VBox field(String name, TextField input) {
    input.accessibleTextProperty().bind(language.bind(name));
    return Widgets.growWidth(new VBox(3, Widgets.label(language.bind(name), "field-name"), input));
  }

  private String defaultDatabase() {
    return model.spec().postgresql().access().database().orElse("postgres");
  }

  private Optional<ZonedDateTime> typed() {
    return model
        .backups()
        .get()
        .flatMap(Backups::now)
        .flatMap(
            now -> TimestampParser.read(targetTime.getText(), now.atZone(ZoneId.systemDefault())));
  }

  /// Returns the recovery target, or shows at the field why the input is invalid.
  private Optional<RestorePoint> point() {
    Optional<ZonedDateTime> time = typed();
    Backups backups = model.backups().get().orElseThrow();
    Optional<RestorePoint> point =
        time.filter(each -> backups.canTryRestoreTo(each.toInstant()))
            .map(each -> RestorePoint.at(each, backups.labelFor(each.toInstant())));
    if (point.isEmpty()) {
      problem.setText(
          language.format(
              time.isEmpty()
                  ? TimestampParser.problem(targetTime.getText())
                  : Message.of("backups.unreachable", targetTime.getText())));
      targetTime.requestFocus();
    }
    return point;
  }

  private String target(RestorePoint point) {
    return language.format(point.target(ZoneId.systemDefault())) + "\n\n";
  }

  private void restoreSelection(RestorePoint point) {
    List<String> names =
        Stream.of(tables.getText().split("[,、，]"))
            .map(String::strip)
            .filter(name -> !name.isEmpty())
            .toList();
    BackupOperation work =
        BackupOperation.importTables(
            point,
            database.getText().isBlank() ? defaultDatabase() : database.getText().strip(),
            names,
            rowsOnly.isSelected() && !names.isEmpty());
    String what =
        language.format(names.isEmpty() ? "step.restore.database.why" : "step.restore.tables.why");
    dialogs.confirm(
        "stage.restore.title",
        target(point) + what + commands(work),
        "ui.backup.begin",
        false,
        model.onConfirmation(work, Set.of()));
  }

  private void restoreAll(RestorePoint point) {
    ClusterSpec spec = model.spec();
    BackupOperation work = BackupOperation.restoreAll(spec, point, false);
    dialogs.confirmByName(
        "stage.restore.title",
        target(point) + language.format("backups.everything", spec.name()) + commands(work),
        spec.name(),
        model.onConfirmation(work, Set.of(BackupSteps.recoveryToken(spec))));
  }

  private String commands(BackupOperation work) {
    return work.stage().steps().stream()
        .flatMap(step -> step.actions(model.spec().act()).stream())
        .filter(Run.class::isInstance)
        .map(ShownAction::of)
        .map(new RunEventFormatter(language.texts())::action)
        .collect(Collectors.joining("\n", "\n\n", ""));
  }
}
