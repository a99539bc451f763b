package futago.ui.operations;

import futago.cluster.health.AlertMessages;
import futago.cluster.model.Finding;
import futago.spec.Advice;
import futago.spec.BackupSpec;
import futago.spec.ClusterSpec;
import futago.spec.SpecWriter;
import futago.spec.WitnessRepository;
import futago.text.Message;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Scrolling;
import futago.ui.theme.Widgets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The Operations page: a checklist of protection, backups, alerts, updates and disk; the history;
/// and the rarer tasks.
public final class OperationsView extends StackPane {
  private final Context cluster;
  private final ChecklistModel model;
  private final Language language;
  private final VBox checklist = new VBox(6);
  private final VBox history = new VBox(6);
  private final VBox more = new VBox(6);

  private final Map<String, ChecklistRow> rows = new HashMap<>();

  /// The cluster that the page shows, and its actions.
  ///
  /// @param file the cluster's spec file
  /// @param report generates the cluster's report and opens it
  /// @param form opens the cluster's form, at the field that the messages refer to, if any
  /// @param reopen tests the settings against the hosts again, and shows the steps that remain
  /// @param connection creates the view of the connection strings
  /// @param repositoryProblem why the backup repository could not be used when the cluster was
  ///   opened
  public record Context(
      ClusterSpec spec,
      Optional<Path> file,
      boolean simulated,
      Runnable report,
      Consumer<List<Message>> form,
      Runnable reopen,
      Function<Language, Node> connection,
      Optional<Message> repositoryProblem) {
    Advice advice() {
      return Advice.of(spec);
    }
  }

  /// @param backups the details of the backups; empty if none are configured
  /// @param alerts the details of the alerts; empty if none are configured
  public OperationsView(
      Context cluster,
      ChecklistModel model,
      Optional<? extends Node> backups,
      Optional<? extends Node> alerts,
      Language language) {
    this.cluster = cluster;
    this.model = model;
    this.language = language;
    addProtection();
    if (cluster.spec().witness().isPresent()) {
      add(checklist, "witness", Icon.HOSTS, "checklist.witness")
          .showing(model.check(Checklist::witness))
          .with(note(Message.of("checklist.witness.note")));
    }
    addBackups(backups);
    if (WitnessRepository.isUsedBy(cluster.spec())) {
      addOffsite();
    }
    addAlerts(alerts);
    addCheck("updates", Icon.RETRY, "operation.card.updates", Checklist::updates)
        .with(note(Message.of("operation.card.updates.state")));
    addCheck("disk", Icon.DISK, "operation.card.disk", Checklist::disk)
        .with(note(Message.of("operation.card.disk.state")));
    if (!cluster.simulated()) {
      addNotice("version", Icon.UP, "checklist.version", Checklist::version);
      addNotice("support", Icon.TIMER, "checklist.support", Checklist::endOfSupport);
    }
    addApplications();
    addSettings();
    var all =
        new VBox(
            6, heading("checklist.title"), checklist, history, heading("checklist.more"), more);
    all.setMaxWidth(1000);
    ScrollPane pane =
        Widgets.readingPane(
            Widgets.styled(new StackPane(all), "#operations", "operations"),
            language.bind("ui.side.operations"));
    getChildren().add(pane);
    Scrolling.withPageKeys(pane);
  }

  /// Focuses the button of the first row.
  public void focus() {
    // A ScrollPane's content joins the scene only after CSS is applied.
    applyCss();
    checklist.lookup(".button").requestFocus();
  }

  /// Adds a control to the details of a row.
  public void addTo(String row, Node control) {
    rows.get(row).with(control);
  }

  public void addHistory(HistoryView view) {
    history.getChildren().addAll(heading("checklist.history"), view);
  }

  /// Adds the controls for long-term upkeep.
  public void addUpkeep(UpkeepViews upkeep) {
    rows.get("updates")
        .with(upkeep.updates)
        .offering(
            Optional.of(
                new ChecklistRow.Shortcut(
                    "checklist.updates.check",
                    () -> {
                      model.open("updates");
                      upkeep.checkForUpdates();
                    })));
    rows.get("disk").with(upkeep.disk);
    cluster.file().ifPresent(file -> addUpgradeRow().with(upkeep.upgrade(cluster.spec(), file)));
    addPowerRow().with(upkeep.power);
    addReplacementRow().with(upkeep.replacement);
    addTask("remove", Icon.POWER, "operation.card.remove", Message.of("checklist.remove"))
        .with(note(Message.of("operation.card.remove.state")), upkeep.removal);
  }

  public void addBundle(Runnable save) {
    addTask("bundle", Icon.REPORT, "ui.bundle.title", Message.of("ui.bundle.line"))
        .with(
            Widgets.button(
                Icon.SAVE.of(16), language.bind("ui.bundle.save"), save, "#bundle-save", "small"));
  }

  public void addImport(ImportView view) {
    addImportRow().with(view);
  }

  /// Adds the operations that a simulation cannot run, with their steps in place of their controls.
  ///
  /// @param referral creates the button that leads to where they can run
  public void addOutlines(Supplier<Node> referral) {
    addTask("restore", Icon.HISTORY, "stage.restore.title", Message.of("checklist.restore"));
    addImportRow();
    addUpgradeRow();
    addPowerRow();
    addReplacementRow();
    StepOutline.STEPS
        .keySet()
        .forEach(row ->
            rows.get(row).with(new StepOutline(row, cluster.spec(), language), referral.get()));
    rows.get("settings")
        .with(Widgets.wrappingLabel(SpecWriter.writeForEditing(cluster.spec()), "md-block"));
  }

  private ChecklistRow addImportRow() {
    return addTask("import", Icon.DATABASE, "import.card", Message.of("checklist.import"))
        .with(note(Message.of("import.card.state")));
  }

  private ChecklistRow addUpgradeRow() {
    return addTask(
            "upgrade",
            Icon.UP,
            "upgrade.card",
            Message.of("upgrade.card.line", cluster.spec().postgresql().version()))
        .with(note(Message.of("upgrade.card.state")));
  }

  private ChecklistRow addPowerRow() {
    return addTask("power", Icon.STOP, "power.card", Message.of("power.card.line"))
        .with(note(Message.of("power.card.state")));
  }

  private ChecklistRow addReplacementRow() {
    return addTask("replace", Icon.HOSTS, "operation.card.node", Message.of("checklist.replace"))
        .with(note(Message.of("operation.card.node.state")));
  }

  private void addProtection() {
    Advice advice = cluster.advice();
    ChecklistRow row =
        add(checklist, "protection", Icon.LOCK, "ui.operations.protection")
            .showing(model.check(Checklist::protection))
            .with(
                text(advice.survives()),
                note(
                    advice.isSafe()
                        ? advice.next()
                        : Message.of("ui.cluster.fencing.more", advice.next())));
    protect(cluster, language).ifPresent(row::with);
  }

  private void addBackups(Optional<? extends Node> view) {
    ChecklistRow row = addCheck("backups", Icon.SAVE, "stage.backup.title", Checklist::backups);
    if (view.isEmpty()) {
      row.with(note(Message.of("ui.operations.no-backup")))
          .offering(setUp("ui.operations.no-backup"));
      return;
    }
    BackupSpec backup = cluster.spec().backup().orElseThrow();
    cluster
        .repositoryProblem()
        .ifPresent(why ->
            row.with(
                Widgets.showWhen(
                    Widgets.styled(
                        text(Message.of("checklist.backups.why", why)), "#backup-problem"),
                    isOff(Checklist::backups))));
    row.with(
        unlessOff(
            Checklist::backups,
            Message.of("ui.backup.state", backup.to(), backup.at(), backup.keepDays())),
        corrections(Checklist::backups, "backup", "ui.operations.no-backup"),
        view.get());
    if (cluster.repositoryProblem().isPresent()) {
      model.open("backups");
    }
  }

  private void addOffsite() {
    ChecklistRow row = addCheck("offsite", Icon.COPY, "offsite.title", Checklist::offsite);
    cluster
        .spec()
        .offsite()
        .ifPresentOrElse(
            place -> row.with(note(Message.of("offsite.note", place.text()))),
            () -> row.with(note(Message.of("offsite.offer"))).offering(setUp("offsite.none")));
  }

  private void addAlerts(Optional<? extends Node> view) {
    ChecklistRow row = addCheck("alerts", Icon.BELL, "stage.alert.title", Checklist::alerts);
    view.ifPresentOrElse(
        details ->
            row.with(corrections(Checklist::alerts, "alert", "ui.operations.no-alerts"), details),
        () ->
            row.with(note(Message.of("ui.operations.no-alerts")))
                .offering(setUp("ui.operations.no-alerts")));
    AlertMessages.retirements(cluster.spec().alerts().channels())
        .forEach(caution -> row.with(note(caution)));
    AlertMessages.targets(cluster.spec()).map(this::note).ifPresent(row::with);
  }

  /// The row is shown only while there is a notice.
  private void addNotice(
      String id, Icon icon, String title, Function<Checklist, Optional<Finding>> item) {
    ObservableValue<Optional<Finding>> notice = model.check(item);
    ObservableValue<String> remedy =
        language.bindText(
            () -> notice.getValue().map(Finding::remedy).map(language::format).orElse(""), notice);
    ChecklistRow row =
        add(checklist, id, icon, title)
            .showing(
                notice.map(found ->
                    found
                        .map(each -> new Check(Check.Badge.NOTICE, each.what()))
                        .orElse(Check.WAITING)))
            .with(Widgets.wrappingLabel(remedy));
    Widgets.showWhen(row, notice.map(Optional::isPresent));
  }

  private void addApplications() {
    ClusterSpec spec = cluster.spec();
    Message state =
        Message.of(
            "ui.operations.use.state",
            spec.virtualIp().address(),
            Integer.toString(spec.postgresql().port()),
            spec.postgresql().access().role(),
            spec.postgresql().clientsInOneLine());
    addTask("applications", Icon.DATABASE, "ui.operations.use", state)
        .with(
            cluster.connection().apply(language),
            Widgets.button(
                Icon.REPORT.of(18),
                language.bind("ui.operations.report.open"),
                cluster.report(),
                "#operations-report",
                "small"));
  }

  private void addSettings() {
    ClusterSpec spec = cluster.spec();
    ChecklistRow row =
        addTask(
                "settings",
                Icon.EDIT,
                "ui.operations.settings",
                Message.of(
                    "ui.operations.settings.state",
                    spec.postgresql().version(),
                    spec.firstNode().name(),
                    spec.secondNode().name(),
                    spec.drbd().mount()))
            .with(
                note(
                    cluster
                        .file()
                        .map(file -> Message.of("ui.operations.file", file.toString()))
                        .orElse(
                            Message.of(
                                cluster.simulated()
                                    ? "ui.operations.no-file"
                                    : "workshop.lab.settings"))));
    cluster
        .file()
        .ifPresent(_ ->
            row.with(
                Widgets.row(
                    8,
                    Widgets.button(
                        Icon.EDIT.of(16),
                        language.bind("ui.form"),
                        () -> cluster.form().accept(List.of()),
                        "#operations-form",
                        "small"),
                    Widgets.button(
                        language.bind("qnetd.apply-again"),
                        cluster.reopen(),
                        "#operations-apply",
                        "small"))));
  }

  /// Creates the buttons for a subject that is in the settings but not on the nodes.
  ///
  /// @param field the message key that leads to the subject's field in the form
  private Node corrections(Function<Checklist, Check> item, String id, String field) {
    var buttons = Widgets.row(8);
    cluster
        .file()
        .ifPresent(_ ->
            buttons
                .getChildren()
                .addAll(
                    Widgets.showWhen(
                        Widgets.button(
                            language.bind("checklist.backups.test-again"),
                            cluster.reopen(),
                            "#" + id + "-test-again",
                            "small"),
                        isOff(item)),
                    Widgets.button(
                        Icon.EDIT.of(16),
                        language.bind("checklist.edit"),
                        () -> cluster.form().accept(List.of(Message.of(field))),
                        "#" + id + "-edit",
                        "small")));
    Widgets.setShown(buttons, cluster.file().isPresent());
    return buttons;
  }

  private Node unlessOff(Function<Checklist, Check> item, Message message) {
    return Widgets.showWhen(text(message), isOff(item).map(off -> !off));
  }

  private ObservableValue<Boolean> isOff(Function<Checklist, Check> item) {
    return model.check(item).map(check -> check.badge() == Check.Badge.OFF);
  }

  /// Returns the action that opens the form at the field that a message key refers to.
  private Optional<ChecklistRow.Shortcut> setUp(String field) {
    return cluster
        .file()
        .map(_ ->
            new ChecklistRow.Shortcut(
                "checklist.set-up", () -> cluster.form().accept(List.of(Message.of(field)))));
  }

  /// Creates a button that opens the form at the next recommended protection, if there is one.
  static Optional<Button> protect(Context cluster, Language language) {
    return cluster
        .file()
        .filter(_ -> cluster.advice().addsSomething())
        .map(_ ->
            Widgets.button(
                Icon.LOCK.of(16),
                language.bind("ui.operations.protect"),
                () -> cluster.form().accept(List.of(cluster.advice().next())),
                "#operations-protect",
                "small"));
  }

  /// Adds an item that a simulation does not have.
  private ChecklistRow addCheck(
      String id, Icon icon, String title, Function<Checklist, Check> item) {
    return add(checklist, id, icon, title)
        .showing(model.check(cluster.simulated() ? _ -> Check.NOT_SIMULATED : item));
  }

  private ChecklistRow addTask(String id, Icon icon, String title, Message description) {
    return add(more, id, icon, title).describing(description);
  }

  private ChecklistRow add(VBox section, String id, Icon icon, String title) {
    var row = new ChecklistRow(id, icon, title, model.isOpen(id), language);
    rows.put(id, row);
    section.getChildren().add(row);
    return row;
  }

  private Label heading(String key) {
    return Widgets.label(language.bind(key), "dialog-title", "operations-heading");
  }

  private Label text(Message message) {
    return Widgets.wrappingLabel(language.bindText(() -> language.format(message)));
  }

  private Label note(Message message) {
    return Widgets.styled(text(message), "remedy");
  }
}
