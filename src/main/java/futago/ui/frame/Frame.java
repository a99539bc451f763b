package futago.ui.frame;

import futago.cluster.reading.ClusterNodes;
import futago.operation.ClusterContext;
import futago.spec.ClusterSpec;
import futago.text.Explanations;
import futago.text.Message;
import futago.ui.ask.Dialogs;
import futago.ui.ask.LoginDialogs;
import futago.ui.ask.Overlay;
import futago.ui.build.EngineRuns;
import futago.ui.build.Runs;
import futago.ui.build.WorkModel;
import futago.ui.settings.ConnectView;
import futago.ui.theme.HelpRequest;
import futago.ui.theme.Language;
import futago.ui.theme.Markdown;
import futago.ui.theme.Scaled;
import futago.ui.theme.Stylesheets;
import futago.ui.theme.Theme;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;

/// The root of the window's content: the top bar, the current view, and the dialog overlay.
public final class Frame {
  private final WindowContext context;
  private final SettingsFile file;
  private final Language language;
  private final ObjectProperty<Theme> theme = new SimpleObjectProperty<>(this, "theme");
  private final BorderPane body = new BorderPane();
  private final Presentation presentation = new Presentation(this, body::setCenter);
  private final BooleanProperty presenting = presentation.presenting();
  private final Overlay overlay = new Overlay(body);
  private final StackPane layers = new StackPane(body, overlay, presentation.blankLayer());
  private final Scaled root = new Scaled(layers, this::scaleAt);
  private final Zoom zoom;
  private final Dialogs dialogs;
  private final HelpOpener help;
  private final OpenCluster.Context clusterContext;
  private final ConnectTask connectTask;
  private final HomeController home;
  private Settings settings;
  private ClusterPage currentPage = ClusterPage.BUILD;
  private final Value<Optional<ClusterPage>> page = new Value<>(Optional.empty());
  private final Value<Optional<OpenCluster>> open = new Value<>(Optional.empty());

  /// @param remembered the settings saved by the previous session
  /// @param fxExecutor schedules a task on the JavaFX thread
  Frame(WindowContext context, Settings remembered, Executor fxExecutor) {
    this.context = context;
    this.file = SettingsFile.of(context);
    this.settings = remembered;
    this.zoom =
        new Zoom(root, settings.zoom().orElse(1.0), level -> remember(settings.withZoom(level)));
    this.language = new Language(settings.language().map(Locale::of).orElse(context.locale()));
    this.dialogs = new Dialogs(overlay, language);
    this.help = new HelpOpener(context, dialogs);
    root.addEventHandler(HelpRequest.ANY, request -> help.open(request.section()));
    var login = new LoginDialogs(dialogs, language, fxExecutor);

    this.connectTask = new ConnectTask(this, new ClusterConnector(context, login), fxExecutor);
    this.home = new HomeController(this, connectTask, login);
    this.clusterContext = new OpenCluster.Context(this, home, connectTask);
    Stylesheets.applyTo(root);
    theme.addListener((_, before, now) -> {
      root.getStyleClass().remove(before == null ? "" : before.styleClass());
      root.getStyleClass().add(now.styleClass());
      remember(settings.withTheme(now.styleClass()));
    });
    theme.set(settings.theme().flatMap(Theme::of).orElse(Theme.LIGHT));
    language
        .locale()
        .addListener((_, _, now) -> remember(settings.withLanguage(now.getLanguage())));
    presenting.addListener((_, _, now) -> {
      Widgets.toggleStyle(root, "present", now);
      root.requestLayout();
    });
    body.setMinSize(0, 0);
    body.setTop(Widgets.showWhen(new TopBar(this, home, page), presenting.not()));
    home();
  }

  private double scaleAt(double width, double height) {
    return presenting.get() ? Placement.presentedScale(width, height) : zoom.scaleAt(width, height);
  }

  Zoom zoom() {
    return zoom;
  }

  Presentation presentation() {
    return presentation;
  }

  /// The root node of the scene.
  public Parent node() {
    return root;
  }

  public Language language() {
    return language;
  }

  public ObjectProperty<Theme> theme() {
    return theme;
  }

  /// Whether presentation mode is on.
  public BooleanProperty presenting() {
    return presenting;
  }

  public Dialogs dialogs() {
    return dialogs;
  }

  /// The installation session of the open cluster, if any.
  Optional<InstallSession> session() {
    return open.get().flatMap(OpenCluster::session);
  }

  /// The models and views for operating the open cluster, if any.
  Optional<ClusterController> cluster() {
    return open.get().map(OpenCluster::controller);
  }

  /// The open cluster. It stays open while Home or the form is shown.
  ReadOnlyObjectProperty<Optional<OpenCluster>> opened() {
    return open;
  }

  /// Whether a dialog is open.
  boolean isDialogOpen() {
    return overlay.isVisible();
  }

  WindowContext context() {
    return context;
  }

  Settings settings() {
    return settings;
  }

  void remember(Settings wanted) {
    settings = wanted;
    file.write(settings);
  }

  /// Shows the Home page.
  void home() {
    home.show();
  }

  /// Shows a view that is not one of a cluster's pages.
  void show(Node view) {
    page.set(Optional.empty());
    presentation.endTalk();
    presentation.pageChanged();
    presenting.set(false);
    body.setCenter(view);
  }

  /// Returns an action that navigates back to the current view.
  Runnable backAction() {
    Optional<ClusterPage> before = page.get();
    if (body.getCenter() instanceof ConnectView form) {
      return () -> show(form);
    }
    return () ->
        before.filter(_ -> open.get().isPresent()).ifPresentOrElse(this::showPage, this::home);
  }

  /// Whether a file can be opened now: nothing is running, no dialog is open, and no other file is
  /// being opened.
  boolean canOpen() {
    return !isBusy() && !isDialogOpen() && !ConnectTask.isShown(body.getCenter());
  }

  /// Opens a cluster file, and returns to the current view on failure.
  void open(Path file) {
    connectTask.file(file, ClusterPage.BUILD);
  }

  /// Shows why a cluster could not be opened.
  void fail(List<Message> why) {
    dialogs.showMessage("ui.open.failed", lines(why));
  }

  /// Formats messages, one per line.
  String lines(List<Message> messages) {
    return messages.stream().map(language::format).collect(Collectors.joining("\n"));
  }

  /// Opens a planned cluster, and checks which steps are already done.
  void open(PlannedCluster opened) {
    open(opened, engine(opened));
  }

  /// Replaces the open practice cluster with another plan for its hosts, and runs all of its steps.
  void replaceAndBuild(PlannedCluster opened) {
    OpenCluster before = open.get().orElseThrow();
    var cluster = new OpenCluster(clusterContext, opened, engine(opened));
    cluster.controller().model().continueFrom(before.controller().model());
    cluster.workshop().continueFrom(before.workshop());
    replaceBy(cluster);
    cluster.work().ifPresent(WorkModel::runAll);
    cluster.controller().poll();
    continueAt(currentPage);
  }

  /// Replaces the open simulation by one in which nothing is built yet.
  void replaceSimulation(PlannedCluster opened) {
    replaceBy(new OpenCluster(clusterContext, opened, engine(opened)));
    continueAt(ClusterPage.BUILD);
  }

  private void replaceBy(OpenCluster cluster) {
    open.get().orElseThrow().close();
    open.set(Optional.of(cluster));
    home.reload();
  }

  /// Shows the replacement where the user was: in the talk, or else on a page of the cluster.
  private void continueAt(ClusterPage wanted) {
    currentPage = wanted;
    if (presentation.isTalking()) {
      presentation.startTalk();
    } else if (page.get().isPresent()) {
      showPage(currentPage);
    }
  }

  /// Shows the exercises of the open practice cluster, building it first if necessary.
  void showExercises() {
    open.get()
        .ifPresent(cluster -> {
          Optional<WorkModel> unbuilt =
              cluster.work().filter(work -> work.run().next().isPresent());
          showPage(unbuilt.isPresent() ? ClusterPage.BUILD : ClusterPage.CLUSTER);
          cluster.workshop().selectExercises();
          unbuilt.ifPresent(WorkModel::runAll);
        });
  }

  private Runs engine(PlannedCluster opened) {
    NodeTime time = clusterContext.timeOf(opened);
    ClusterSpec spec = opened.plan().spec();
    var nodes = new ClusterNodes(spec, host -> () -> opened.nodes().get(host.name()));
    return new EngineRuns(
        new ClusterContext(spec, nodes, time.clock(), time.pace()), opened.plan(), time.state());
  }

  /// Opens a planned cluster with a custom runner instead of the engine.
  void open(PlannedCluster opened, Runs runs) {
    var cluster = new OpenCluster(clusterContext, opened, runs);
    open(cluster, ClusterPage.BUILD);
    // Skip the dry run on simulated nodes: they are fresh, and a presentation starts at the first
    // slide.
    cluster.work().filter(_ -> !cluster.isSimulated()).ifPresent(work -> work.control().dryRun());
  }

  private void open(OpenCluster cluster, ClusterPage first) {
    closeCluster();
    open.set(Optional.of(cluster));
    cluster.known().file().ifPresent(path -> remember(settings.opened(path.toString())));
    home.reload();
    showPage(first);
  }

  /// Opens a cluster for monitoring and actions only. It has no plan, so one node can be down.
  ///
  /// @param close closes the connections
  void watch(ClusterSpec spec, Optional<Path> file, ClusterNodes nodes, Runnable close) {
    open(new OpenCluster(clusterContext, spec, file, nodes, close), ClusterPage.CLUSTER);
  }

  /// The open cluster's current or most recent page.
  ClusterPage currentPage() {
    return currentPage;
  }

  /// Shows a page of the open cluster.
  void showPage(ClusterPage wanted) {
    open.get()
        .ifPresent(cluster -> {
          presentation.endTalk();
          currentPage = wanted;
          page.set(Optional.of(wanted));
          presentation.pageChanged();
          cluster.show(wanted, body::setCenter);
        });
  }

  /// The open cluster, but only while one of its pages is shown.
  Optional<OpenCluster> shown() {
    return open.get().filter(_ -> page.get().isPresent());
  }

  /// Handles Esc: stops the running operation or closes a confirmation or result. If there is none,
  /// leaves presentation mode.
  ///
  /// @return whether the key had an effect
  boolean escape() {
    if (!presentation.isTalking()
        && shown().filter(cluster -> cluster.escape(currentPage)).isPresent()) {
      return true;
    }
    boolean shown = presenting.get();
    presenting.set(false);
    return shown;
  }

  /// Explains the current stage of a build, or else opens the manual for the current page. A
  /// presentation stays on the screen, and gets the glossary.
  void explain() {
    Locale locale = language.locale().get();
    Optional<WorkModel> work =
        shown().filter(_ -> currentPage == ClusterPage.BUILD).flatMap(OpenCluster::work);
    work.flatMap(each -> each.explanation(locale))
        .or(() -> Explanations.markdown("words", locale, Map.of()).filter(_ -> presenting.get()))
        .ifPresentOrElse(
            text ->
                dialogs.showContent(
                    work.map(WorkModel::stageTitle).orElse(language.format("ui.words")),
                    Markdown.of(text)),
            this::help);
  }

  /// Opens the manual for the current page.
  void help() {
    help.open(
        page.get().map(ClusterPage::help).orElseGet(() -> HelpOpener.about(body.getCenter())));
  }

  /// Whether closing the window would interrupt an operation.
  boolean isBusy() {
    return open.get().filter(OpenCluster::isBusy).isPresent();
  }

  /// Runs an action that replaces the open cluster, first asking for confirmation if that would
  /// interrupt an operation or discard a simulation.
  void confirmReplacing(Runnable then) {
    if (open.get().filter(OpenCluster::hasSimulatedWork).isPresent()) {
      dialogs.confirm(
          "ui.discard", language.format("ui.discard.text"), "ui.discard.yes", true, then);
    } else {
      confirmIfBusy(then);
    }
  }

  /// Runs an action, first asking for confirmation if it would interrupt an operation.
  void confirmIfBusy(Runnable then) {
    if (isBusy()) {
      dialogs.confirm(
          "ui.closing",
          language.format("ui.closing.text"),
          "ui.closing.yes",
          true,
          () -> {
            closeCluster();
            then.run();
          });
    } else {
      then.run();
    }
  }

  void closeCluster() {
    presentation.endTalk();
    open.get().ifPresent(OpenCluster::close);
    open.set(Optional.empty());
  }

  /// Releases everything when the window closes.
  void close() {
    closeCluster();
    home.close();
  }
}
