package futago.ui.frame;

import futago.cluster.client.ProbeTarget;
import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterWatch;
import futago.cluster.reading.HistoryReader;
import futago.engine.Plan;
import futago.operation.ClusterContext;
import futago.operation.SecretResolver;
import futago.operation.drill.Drill;
import futago.operation.drill.DrillEnvironment;
import futago.operation.drill.DrillLog;
import futago.operation.drill.DrillOptions;
import futago.practice.workshop.PracticeHosts;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.cluster.ActionModel;
import futago.ui.cluster.ClusterModel;
import futago.ui.cluster.ClusterView;
import futago.ui.cluster.DiagramModel;
import futago.ui.cluster.HistoryPoller;
import futago.ui.cluster.IncidentLogs;
import futago.ui.cluster.PracticeControls;
import futago.ui.cluster.StatusPoller;
import futago.ui.cluster.UsagePoller;
import futago.ui.databases.DatabasesModel;
import futago.ui.databases.DatabasesView;
import futago.ui.drill.DrillModel;
import futago.ui.drill.DrillView;
import futago.ui.home.ClusterSummary;
import futago.ui.operations.AlertModel;
import futago.ui.operations.AlertView;
import futago.ui.operations.BackupModel;
import futago.ui.operations.BackupView;
import futago.ui.operations.ChecklistModel;
import futago.ui.operations.HistoryView;
import futago.ui.operations.ImportModel;
import futago.ui.operations.ImportView;
import futago.ui.operations.UpkeepModel;
import futago.ui.operations.UpkeepViews;
import futago.ui.plan.OperationModel;
import futago.ui.plan.OperationState;
import futago.ui.plan.OperationWorker;
import futago.ui.probe.ProbeModel;
import futago.ui.theme.FileDialogs;
import futago.ui.theme.Language;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.layout.Region;

/// Owns the models and views for operating the open cluster. Polling and views start on first use,
/// so that they do not delay opening a plan.
final class ClusterController {
  /// Limits the test client's rate in real time, because a simulated write costs as much CPU as a
  /// real one.
  private static final double ROWS_A_SECOND = 50;

  private static final Duration PACE = Duration.ofMillis(100);

  private final ClusterSpec spec;
  private final ClusterNodes nodes;
  private final Executor fxExecutor;
  private final ClusterModel model;
  private final ActionModel actions;
  private final ProbeTarget target;
  private final ProbeModel probe;
  private final DrillModel drills;
  private final List<Drill> offeredDrills;
  private final BackupModel backups;
  private final DatabasesModel databases;
  private final boolean isSimulated;
  private final UpkeepModel upkeep;
  private final ImportModel imports;
  private final FileDialogs files;
  private final AlertModel alerts;
  private final HistoryPoller history;
  private final DiagramModel diagram;
  private final ChecklistModel checklist;
  private final UsagePoller usage;
  private final List<Consumer<ClusterStatus>> listeners = new ArrayList<>();
  private final ReportSaver report;
  private final ClusterView.Callbacks callbacks;
  private final Language language;
  private final Clock clock;
  private final double speed;
  private Optional<ClusterView> view = Optional.empty();
  private Optional<DrillView> drillView = Optional.empty();
  private Optional<BackupView> backupView = Optional.empty();
  private Optional<DatabasesView> databasesView = Optional.empty();
  private Optional<AlertView> alertView = Optional.empty();
  private Optional<UpkeepViews> upkeepViews = Optional.empty();
  private Optional<ImportView> importView = Optional.empty();
  private Optional<StatusPoller> poller = Optional.empty();

  /// @param environment the cluster; the caller remains responsible for closing its connections
  /// @param time the nodes' clock
  /// @param fxExecutor schedules a task on the JavaFX thread
  /// @param practice the hosts, if faults may be injected into them
  /// @param dialog shows a view under a title
  ClusterController(
      DrillEnvironment environment,
      Language language,
      WindowContext context,
      NodeTime time,
      Executor fxExecutor,
      Consumer<String> openRow,
      Optional<PracticeHosts> practice,
      SecretResolver secrets,
      BiConsumer<String, Region> dialog) {
    this.spec = environment.spec();
    this.nodes = environment.nodes();
    this.fxExecutor = fxExecutor;
    this.language = language;
    this.clock = time.clock().withZone(context.clock().getZone());
    this.speed = environment.pace();
    this.model = new ClusterModel(spec, clock, speed);
    if (practice.isEmpty()) {
      model.expectBackups();
    }
    var cluster = new ClusterContext(spec, nodes, time.clock(), speed, secrets);
    Supplier<OperationWorker> workers =
        () -> new OperationWorker(cluster, Optional.of(time.state()), fxExecutor);
    this.actions = new ActionModel(model, workers.get(), fxExecutor);
    if (environment.simulated()) {
      actions.disableSaving();
    }
    Duration pace = pace(speed);
    this.target = environment.target();
    this.probe = new ProbeModel(target, environment.time(), pace, clock, fxExecutor);
    this.drills =
        new DrillModel(
            environment,
            new DrillOptions(false, pace, DrillOptions.DEFAULT.timeout()),
            new DrillLog(time.state(), spec.name()),
            this::isChangingCluster,
            fxExecutor);
    drills
        .state()
        .addListener((_, _, now) ->
            model.setActiveOperation(
                now instanceof DrillModel.State.Running running
                    ? Optional.of(Message.of("cluster.now.drill", running.drill().title()))
                    : Optional.empty()));
    this.offeredDrills = Drill.offeredIn(environment);
    this.callbacks =
        new ClusterView.Callbacks(
            this::report,
            openRow,
            practice.map(hosts ->
                new PracticeControls(
                    hosts,
                    model,
                    nodes,
                    drills
                        .state()
                        .flatMap(drill ->
                            model
                                .building()
                                .map(building ->
                                    building || drill instanceof DrillModel.State.Running)),
                    clock,
                    fxExecutor)),
            new IncidentLogs(spec, nodes, dialog, language, fxExecutor));
    this.diagram = new DiagramModel(model, probe, callbacks.practiceControls(), clock, speed);
    this.checklist = new ChecklistModel(spec);
    this.usage = new UsagePoller(model, nodes, fxExecutor);
    this.backups = new BackupModel(workers.get(), context.home());
    this.databases = new DatabasesModel(workers, fxExecutor);
    databases.refreshAfter(backups.operation());
    this.isSimulated = environment.simulated();
    checklist
        .isOpen("backups")
        .subscribe(open -> {
          if (open && !isSimulated && spec.backup().isPresent()) {
            databases.refresh();
          }
        });
    this.upkeep = new UpkeepModel(workers, context.home());
    this.imports =
        new ImportModel(
            workers.get(), context.home(), practice.flatMap(PracticeHosts::oldServer), fxExecutor);
    upkeep.pending().addListener((_, _, pending) -> checklist.setPending(pending, clock.instant()));
    model
        .phase()
        .addListener((_, _, phase) -> {
          if (phase == ClusterModel.Phase.STALE) {
            checklist.forgetStatus();
          }
        });
    this.files = context.files();
    this.alerts = new AlertModel(spec, nodes, fxExecutor);
    this.history =
        new HistoryPoller(new HistoryReader(spec, nodes, clock), fxExecutor, model::record);
    this.report = new ReportSaver(spec, nodes, time, context.files(), language, fxExecutor);
  }

  /// Whether a build or an operation is under way, during which no drill is offered.
  boolean isChangingCluster() {
    return model.building().get() || operations().stream().anyMatch(OperationModel::isBusy);
  }

  private static Duration pace(double speed) {
    long fastest = Math.round(1000 / ROWS_A_SECOND * speed);
    return Duration.ofMillis(Math.max(PACE.toMillis(), fastest));
  }

  ClusterView view() {
    if (view.isEmpty()) {
      view =
          Optional.of(
              new ClusterView(
                  model,
                  actions,
                  diagram,
                  probe,
                  callbacks,
                  language,
                  () -> Platform.getPreferences().isReducedMotion(),
                  clock));
    }
    return view.get();
  }

  DrillView drillView() {
    if (drillView.isEmpty()) {
      drillView = Optional.of(new DrillView(drills, offeredDrills, language, clock.getZone()));
    }
    return drillView.get();
  }

  BackupModel backups() {
    return backups;
  }

  /// Returns the backup view; empty if no backups are configured.
  Optional<BackupView> backupView() {
    if (backupView.isEmpty() && spec.backup().isPresent()) {
      backupView = Optional.of(new BackupView(backups, databases, language));
    }
    return backupView;
  }

  DatabasesModel databases() {
    return databases;
  }

  /// @param referral creates the button that leads from a simulation to the lab
  DatabasesView databasesView(Supplier<Node> referral) {
    if (databasesView.isEmpty()) {
      databasesView =
          Optional.of(
              isSimulated
                  ? DatabasesView.simulated(databases, files, referral.get(), language)
                  : DatabasesView.of(databases, files, language));
    }
    return databasesView.get();
  }

  /// See {@link UpkeepModel#onUpgradeClosed}.
  void onUpgradeClosed(Runnable callback) {
    upkeep.onUpgradeClosed(callback);
  }

  /// Returns the contents of the upkeep cards.
  UpkeepViews upkeepViews() {
    if (upkeepViews.isEmpty()) {
      upkeepViews = Optional.of(new UpkeepViews(upkeep, language));
    }
    return upkeepViews.get();
  }

  ImportView importView() {
    if (importView.isEmpty()) {
      importView = Optional.of(new ImportView(imports, files, language));
    }
    return importView.get();
  }

  /// Returns the alert view; empty if no alerts are configured.
  Optional<AlertView> alertView() {
    if (alertView.isEmpty() && !spec.alerts().channels().isEmpty()) {
      alertView = Optional.of(new AlertView(alerts, language));
    }
    return alertView;
  }

  /// The fault controls of a practice cluster.
  Optional<PracticeControls> practiceControls() {
    return callbacks.practiceControls();
  }

  DiagramModel diagram() {
    return diagram;
  }

  ChecklistModel checklist() {
    return checklist;
  }

  /// Creates the history, for a page with its own language.
  HistoryView historyView(Language page) {
    return new HistoryView(model.history(), callbacks.logs()::show, clock.getZone(), page);
  }

  ClusterModel model() {
    return model;
  }

  ActionModel actions() {
    return actions;
  }

  /// Adds a listener for the start of an operation that installs or removes the cluster on a host.
  void addReinstallListener(Runnable listener) {
    for (OperationModel operation : operations()) {
      operation
          .state()
          .addListener((_, _, state) -> {
            if (state.orElse(null) instanceof OperationState.Running(_, Plan plan, _)
                && (plan.hasStage("install") || plan.hasStage("remove"))) {
              listener.run();
            }
          });
    }
  }

  ProbeModel probe() {
    return probe;
  }

  /// Adds a listener that receives each polled status.
  void addStatusListener(Consumer<ClusterStatus> listener) {
    listeners.add(listener);
  }

  /// The status summary for the Home page and the notification menu.
  ObservableValue<ClusterSummary> summary() {
    return backups
        .backups()
        .flatMap(_ ->
            model
                .headline()
                .map(now ->
                    now.map(message -> ClusterSummary.of(message, model.status()))
                        .orElse(ClusterSummary.plain("ui.home.building"))));
  }

  /// Prompts for a file and writes a report.
  void report() {
    report.choose(view().getScene().getWindow()).ifPresent(this::saveReport);
  }

  /// Writes a report, and shows the result next to the diagram.
  void saveReport(Path file) {
    view().notice(language.bind("ui.report.making"));
    report.save(
        file,
        model.log(),
        message -> view().notice(language.bindText(() -> language.format(message))));
  }

  /// The operation of the Cluster page, and those of the Databases and Operations pages.
  List<OperationModel> operations() {
    return Stream.of(
            List.of(actions.operation(), backups.operation(), imports.operation()),
            databases.operations(),
            upkeep.all())
        .flatMap(List::stream)
        .toList();
  }

  /// Whether an operation, drill or probe is running.
  boolean isBusy() {
    return probe.isBusy() || isOperating();
  }

  /// Whether an operation or a drill is running.
  boolean isOperating() {
    return drills.isBusy() || operations().stream().anyMatch(OperationModel::isBusy);
  }

  /// Starts polling and prepares the cluster view for display, with or without the drill column.
  void enter(boolean withDrills) {
    poll();
    view().showInSideColumn(withDrills ? Optional.of(drillView()) : Optional.empty());
    if (withDrills) {
      drills.load();
      drillView().focus();
    } else {
      view().focus();
    }
  }

  /// Starts polling the status, unless already started.
  void poll() {
    if (poller.isEmpty()) {
      var reading =
          new StatusPoller(new ClusterWatch(spec, nodes, clock), speed, fxExecutor, this::onStatus);
      poller = Optional.of(reading);
      reading.start();
    }
  }

  private void onStatus(ClusterStatus status) {
    poller.ifPresent(
        each -> each.setYielding(operations().stream().anyMatch(OperationModel::isBusy)));
    model.update(status);
    history.update(status);
    checklist.update(status);
    drills.update(status);
    usage.update(status);
    databases.update(status);
    listeners.forEach(listener -> listener.accept(status));
    status.alerts().ifPresent(alerts::update);
    status.backups().ifPresent(read -> backups.update(read, status.taken()));
  }

  /// Handles Esc on a page: closes a confirmation or result, or stops the running operation.
  ///
  /// @return whether there was anything to close or stop
  boolean escape(ClusterPage page) {
    return switch (page) {
      case CLUSTER -> view().cancel();
      case DRILLS -> view().cancel() || drillView().cancel();
      case DATABASES -> databasesView.filter(DatabasesView::cancel).isPresent();
      case BUILD, OPERATIONS -> false;
    };
  }

  /// Stops polling and all running operations.
  void close() {
    poller.ifPresent(StatusPoller::close);
    history.close();
    practiceControls().ifPresent(PracticeControls::close);
    actions.stop();
    probe.close();
    drills.stop();
    operations().forEach(OperationModel::abort);
    // Close off the JavaFX thread: a thread that uses the target might be waiting for a dialog.
    Thread.startVirtualThread(target::close);
  }
}
