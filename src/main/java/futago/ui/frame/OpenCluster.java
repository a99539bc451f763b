package futago.ui.frame;

import futago.cluster.reading.ClusterNodes;
import futago.command.Secret;
import futago.engine.Masker;
import futago.engine.StepId;
import futago.operation.build.PostgresPassword;
import futago.operation.drill.DrillEnvironment;
import futago.practice.workshop.Protection;
import futago.spec.ClusterSpec;
import futago.ui.ask.Logins;
import futago.ui.build.FormOpener;
import futago.ui.build.Roles;
import futago.ui.build.RunModel;
import futago.ui.build.Runs;
import futago.ui.build.Shells;
import futago.ui.build.StepStatus;
import futago.ui.build.WorkModel;
import futago.ui.build.WorkView;
import futago.ui.cluster.UnattendedActions;
import futago.ui.databases.ConnectionView;
import futago.ui.databases.DatabasesView;
import futago.ui.home.ClusterSummary;
import futago.ui.home.DraftStore;
import futago.ui.home.KnownCluster;
import futago.ui.operations.OperationsView;
import futago.ui.talk.TalkProgress;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// An open cluster and its pages. Its views bind to their own [Language] branch, so that no
/// listeners leak when it is closed.
final class OpenCluster {

  private final Context shared;
  private final Language language;
  private final ClusterSpec spec;
  private final NodeTime time;
  private final ClusterController controller;
  private final Runnable disconnect;
  private final Optional<ClusterSpec> written;
  private final DrillEnvironment environment;
  private final Optional<Practice> practice;
  private Optional<WorkshopController> workshop = Optional.empty();
  private Optional<TalkController> talk = Optional.empty();
  private final TalkProgress talkProgress;
  private Optional<BuildWatcher> buildWatcher = Optional.empty();
  private Optional<Path> file;
  private Optional<InstallSession> session = Optional.empty();

  /// Whether the hosts are no longer those that were inspected for the plan, for example after a
  /// removal.
  private boolean isPlanObsolete;

  /// The parts of the window that every open cluster uses.
  record Context(Frame frame, HomeController home, ConnectTask connectTask) {
    WindowContext context() {
      return frame.context();
    }

    /// Schedules a task on the JavaFX thread.
    Executor fxExecutor() {
      return connectTask.fxExecutor();
    }

    /// Returns the clock of a cluster's nodes.
    NodeTime timeOf(PlannedCluster opened) {
      return opened.time().orElseGet(() -> NodeTime.realTime(context()));
    }
  }

  /// Opens a cluster to install from a plan and then operate.
  ///
  /// @param runs runs the plan
  OpenCluster(Context shared, PlannedCluster opened, Runs runs) {
    this(
        shared,
        opened.plan().spec(),
        opened.file(),
        connectionsOf(opened, shared.connectTask().connector().logins()),
        opened.close(),
        shared.timeOf(opened),
        opened.practice());
    session =
        Optional.of(
            InstallSession.start(
                shared,
                opened,
                runs,
                language,
                time,
                form(),
                this::saveBundle,
                shells(opened),
                this::installed));
    Roles roles = session.get().work().run().roles();
    controller.addStatusListener(status -> status.groupOn().ifPresent(roles::observe));
    buildWatcher =
        session.map(
            each -> new BuildWatcher(each, controller.model(), practice.map(Practice::state)));
    controller.addReinstallListener(() -> isPlanObsolete = true);
  }

  /// Opens a cluster for monitoring and actions only. It has no plan, so one node can be down.
  ///
  /// @param close closes the connections
  OpenCluster(
      Context shared, ClusterSpec spec, Optional<Path> file, ClusterNodes nodes, Runnable close) {
    this(shared, spec, file, nodes, close, NodeTime.realTime(shared.context()), Optional.empty());
  }

  private OpenCluster(
      Context shared,
      ClusterSpec spec,
      Optional<Path> file,
      ClusterNodes nodes,
      Runnable close,
      NodeTime time,
      Optional<Practice> practice) {
    this.shared = shared;
    this.practice = practice;
    talkProgress = practice.map(Practice::talk).orElseGet(TalkProgress::new);
    environment =
        practice
            .map(each -> each.hosts().drillEnvironment(spec, nodes))
            .orElseGet(() -> NodeTime.environment(spec, nodes, shared.context()));
    this.spec = spec;
    this.file = file;
    written = file.flatMap(DraftStore::spec);
    this.time = time;
    language = shared.frame().language().branch();
    disconnect = close;
    controller =
        new ClusterController(
            environment,
            language,
            shared.context(),
            time,
            shared.fxExecutor(),
            this::openRow,
            practice.map(Practice::hosts),
            shared.connectTask().connector().secrets().resolver(),
            shared.frame().dialogs()::showContent);
    controller.onUpgradeClosed(this::reopenIfUpgraded);
  }

  private Optional<Shells> shells(PlannedCluster opened) {
    return practice.map(_ ->
        new Shells(
            environment.nodes(),
            isSimulated(),
            Masker.of(opened.plan(), opened.secrets()),
            shared.fxExecutor()));
  }

  /// Every other operation would use the programs of the wrong version.
  private void reopenIfUpgraded() {
    file.filter(path ->
            DraftStore.spec(path)
                .filter(now -> !now.postgresql().version().equals(spec.postgresql().version()))
                .isPresent())
        .ifPresent(shared.frame()::open);
  }

  /// Reuses the plan's connections. Another host, such as a node that is being replaced, is
  /// connected on demand.
  private static ClusterNodes connectionsOf(PlannedCluster opened, Logins logins) {
    return new ClusterNodes(
        opened.plan().spec(),
        host ->
            opened.nodes().containsKey(host.name())
                ? () -> opened.nodes().get(host.name())
                : new LockoutGuard(() -> logins.connectOnDemand(host, 0)));
  }

  /// The installation session; empty for a cluster that is only monitored.
  Optional<InstallSession> session() {
    return session;
  }

  Optional<WorkModel> work() {
    return session.map(InstallSession::work);
  }

  Optional<WorkView> slides() {
    return session.map(InstallSession::slides);
  }

  /// The models and views for operating the cluster.
  ClusterController controller() {
    return controller;
  }

  /// Present for a simulation and for the lab.
  Optional<Practice> practice() {
    return practice;
  }

  /// The SQL panel and the exercises, which are created on first use.
  WorkshopController workshop() {
    if (workshop.isEmpty()) {
      Optional<Secret> password =
          session
              .flatMap(each -> each.opened().secrets().stream().findFirst())
              .or(() -> PostgresPassword.given(shared.context().environment()));
      var host = new PracticeHost(shared, this, new UnattendedActions(controller.actions()));
      workshop =
          Optional.of(
              new WorkshopController(
                  environment,
                  controller,
                  practice,
                  password,
                  host,
                  language,
                  shared.fxExecutor()));
    }
    return workshop.get();
  }

  /// The talk, which is created on first use; empty for a cluster that has no plan.
  Optional<TalkController> talk() {
    if (talk.isEmpty() && session.isPresent()) {
      talk =
          Optional.of(
              new TalkController(
                  shared.frame(), this, environment.nodes(), language, shared.fxExecutor()));
    }
    return talk;
  }

  /// The action that replaces a simulation by a new one.
  Optional<Runnable> renewal() {
    return practice
        .filter(each -> each.renewal().isPresent())
        .map(each -> () -> shared.connectTask().renew(each));
  }

  TalkProgress talkProgress() {
    return talkProgress;
  }

  /// Whether closing would discard a simulation in which steps have run.
  boolean hasSimulatedWork() {
    return isSimulated() && work().filter(work -> work.run().position() > 0).isPresent();
  }

  boolean isLab() {
    return practice.isPresent() && !isSimulated();
  }

  boolean isSimulated() {
    return time.simulation().isPresent();
  }

  /// The cluster's entry on the Home page.
  KnownCluster known() {
    return KnownCluster.of(
        isLab() ? KnownCluster.Kind.LAB : KnownCluster.Kind.OPEN, spec, file, summary());
  }

  private ObservableValue<ClusterSummary> summary() {
    return session
        .map(each -> each.withProgress(controller.summary()))
        .orElseGet(controller::summary);
  }

  /// Updates the cluster's file if it is the one that was replaced.
  void moved(Path from, Path to) {
    file = file.map(own -> own.equals(from) ? to : own);
  }

  /// The action that opens the cluster's form; empty for a simulation.
  Optional<FormOpener> form() {
    return file.map(
        _ -> (node, messages) -> shared.home().form().open(file.orElseThrow(), node, messages));
  }

  /// Passes a page's view to the given consumer for display.
  void show(ClusterPage page, Consumer<Node> show) {
    switch (page) {
      case BUILD -> {
        Optional<WorkView> slides = slides().filter(_ -> !isPlanObsolete);
        show.accept(slides.<Node>map(view -> view).orElseGet(this::noPlan));
        slides.ifPresent(WorkView::focus);

        slides.ifPresent(view ->
            view.outdated(
                file.filter(shared.home()::hasDraft).isPresent()
                    || !written.equals(file.flatMap(DraftStore::spec))));
      }
      case CLUSTER, DRILLS -> {
        workshop();
        show.accept(controller.view());
        controller.enter(page == ClusterPage.DRILLS);
      }
      case DATABASES -> {
        controller.poll();
        DatabasesView view = controller.databasesView(() -> operations().labReferral(language));
        show.accept(view);
        view.enter();
      }
      case OPERATIONS -> {
        OperationsView view = operations().view(language.branch());
        show.accept(view);
        view.focus();
      }
    }
  }

  void saveBundle() {
    new BundleSaver(shared, spec, environment.nodes(), time).save();
  }

  private void openRow(String id) {
    controller.checklist().open(id);
    shared.frame().showPage(ClusterPage.OPERATIONS);
  }

  private Node noPlan() {
    String why = isPlanObsolete ? "ui.open.obsolete-plan" : "ui.open.no-plan";
    var box = new VBox(16, Widgets.label(language.bind(why)));
    file.ifPresent(path ->
        box.getChildren()
            .add(
                Widgets.button(
                    language.bind("ui.open.again"),
                    () -> shared.frame().open(path),
                    "#connect-again",
                    "primary")));
    box.setAlignment(Pos.CENTER);
    return box;
  }

  private OperationsPage operations() {
    var context =
        new OperationsView.Context(
            spec,
            file,
            isSimulated(),
            () -> {
              shared.frame().showPage(ClusterPage.CLUSTER);
              controller.report();
            },
            messages -> form().ifPresent(form -> form.open("", messages)),
            () -> file.ifPresent(shared.frame()::open),
            page ->
                new ConnectionView(
                    controller.databases(), shared.context().files(), isSimulated(), page),
            session.flatMap(each -> each.opened().repositoryProblem()));
    return new OperationsPage(shared, this, context, environment.nodes());
  }

  /// Handles Esc on a page: stops the running operation, or closes a confirmation or result.
  ///
  /// @return whether there was anything to stop or close
  boolean escape(ClusterPage page) {
    Optional<WorkModel> building =
        work().filter(work -> page == ClusterPage.BUILD && work.isBusy());
    building.ifPresent(work -> work.control().stop());
    return building.isPresent() || controller.escape(page);
  }

  /// Switches to the cluster page once all steps are done.
  private void installed(RunModel run) {
    Frame frame = shared.frame();
    if (!frame.opened().get().equals(Optional.of(this))) {
      return;
    }
    Optional<Protection.Change> change = buildWatcher.flatMap(BuildWatcher::change);
    if (change.isPresent()) {
      workshop().announce(change.get(), buildWatcher.orElseThrow().changedSteps());
    } else if (run.phase().get() != RunModel.Phase.LOOKING) {
      controller
          .view()
          .notice(
              language.bindText(
                  () -> language.format("ui.run.done", language.formatUnbroken(run.took()))),
              workshop().invitation().orElseGet(() -> operations().nextSteps(language)));
    }
    if (run.status(StepId.of("postgresql.initdb")).get() == StepStatus.DONE) {
      // The build's own switchovers are no outage of the new cluster.
      controller.model().outages().clear();
    }
    controller.poll();
    if (frame.shown().isPresent()
        && !frame.presentation().isTalking()
        && frame.currentPage() == ClusterPage.BUILD) {
      frame.showPage(ClusterPage.CLUSTER);
    }
  }

  /// Whether closing would interrupt an operation. A dry run does not count.
  boolean isBusy() {
    return session.filter(InstallSession::isChangingNodes).isPresent() || controller.isBusy();
  }

  /// Stops all operations and closes the connections.
  void close() {
    work().ifPresent(work -> work.control().close());

    workshop.ifPresent(WorkshopController::close);
    controller.close();
    disconnect.run();
  }
}
