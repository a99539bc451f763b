package futago.ui.frame;

import futago.local.Folders;
import futago.local.FutagoVersion;
import futago.spec.PlatformName;
import futago.text.FileErrors;
import futago.ui.ask.LoginDialogs;
import futago.ui.home.ClusterCard;
import futago.ui.home.DraftStore;
import futago.ui.home.HomeModel;
import futago.ui.home.HomeView;
import futago.ui.home.KnownCluster;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;

/// The Home page's controller: handles the cluster cards and the start options.
final class HomeController {

  private final Frame frame;
  private final ConnectTask connectTask;
  private final DraftStore draftStore;
  private final HomeModel model;
  private final LabController lab;
  private final RecoveryController recovery;

  HomeController(Frame frame, ConnectTask connectTask, LoginDialogs dialogs) {
    this.lab = new LabController(frame, connectTask, dialogs);
    this.recovery = new RecoveryController(frame, connectTask);
    this.frame = frame;
    this.connectTask = connectTask;
    WindowContext context = frame.context();
    draftStore =
        new DraftStore(
            new Folders(context.environment(), context.home())
                .settings()
                .resolve("clusters")
                .toAbsolutePath());
    model =
        new HomeModel(
            draftStore,
            context.state(),
            connectTask.connector()::connectionsWithoutPrompts,
            connectTask.fxExecutor());
  }

  HomeModel model() {
    return model;
  }

  LabController lab() {
    return lab;
  }

  /// Stops polling, and shuts down a lab whose cluster was never opened.
  void close() {
    model.close();
    lab.close();
  }

  /// Reloads the list of known clusters.
  void reload() {
    model.reload(frame.settings().files(), frame.opened().get().map(OpenCluster::known));
  }

  void show() {
    reload();
    Language language = frame.language().branch();
    Clock clock = frame.context().clock();
    var callbacks = new ClusterCard.Callbacks(this::open, file -> form().open(file), this::forget);
    var view =
        new HomeView(
            language,
            mainChoices(language),
            otherChoices(language),
            model.all().get().stream()
                .map(each -> new ClusterCard(each, callbacks, language, clock.getZone()))
                .toList());
    if (FutagoVersion.isOld(clock.instant())) {
      view.getChildren()
          .add(Widgets.wrappingLabel(language.bind("ui.welcome.old"), "faint", "welcome-old"));
    }
    frame.show(view);
    view.focus();
  }

  /// Whether a draft holds unsaved changes to the file.
  boolean hasDraft(Path file) {
    return draftStore.draftOf(file).isPresent();
  }

  /// Creates an empty form.
  ConnectController form() {
    return new ConnectController(frame, connectTask, draftStore);
  }

  /// Opens a cluster: its diagram if it is running, otherwise its installation steps or its form.
  void open(KnownCluster cluster) {
    ClusterPage page = cluster.state().getValue().runs() ? ClusterPage.CLUSTER : ClusterPage.BUILD;
    switch (cluster.kind()) {
      case OPEN, LAB -> frame.showPage(page == ClusterPage.CLUSTER ? page : frame.currentPage());
      case SAVED, BROKEN ->
          cluster
              .file()
              .ifPresent(
                  cluster.state().getValue().isStopped()
                      ? connectTask::stopped
                      : file -> connectTask.file(file, page));
      case DRAFT -> cluster.file().ifPresent(form()::open);
    }
  }

  private void forget(KnownCluster cluster) {
    if (cluster.kind().isOpen()) {
      frame.confirmReplacing(() -> {
        frame.closeCluster();
        show();
      });
      return;
    }
    Path file = cluster.file().orElseThrow();
    String text =
        frame
            .language()
            .format(
                "ui.home.forget.text",
                cluster.name(),
                (draftStore.contains(file) ? DraftStore.backupPath(file) : file).toString());
    frame
        .dialogs()
        .confirm(
            "ui.home.forget",
            text,
            "ui.home.forget",
            false,
            () -> {
              try {
                draftStore.archive(file);
                frame.remember(frame.settings().without(file));
                show();
              } catch (IOException e) {
                frame
                    .dialogs()
                    .showMessage(
                        "ui.home.forget",
                        frame
                            .language()
                            .format(
                                "ui.home.forget.failed", file.toString(), FileErrors.reason(e)));
              }
            });
  }

  /// Runs an action on the open practice cluster, or else on a new simulation.
  private void practice(Runnable action) {
    if (frame.opened().get().flatMap(OpenCluster::practice).isPresent()) {
      frame.showPage(frame.currentPage());
      action.run();
    } else {
      connectTask.simulation(PlatformName.DEBIAN_COROSYNC, action);
    }
  }

  private void simulate(PlatformName platform) {
    connectTask.simulation(platform, () -> {});
  }

  private List<HomeView.MainChoice> mainChoices(Language language) {
    Runnable talk = frame.presentation()::giveTalk;
    var simulations = new ArrayList<Node>();
    simulations.add(
        link(
            language.bind("ui.welcome.exercises"),
            () -> practice(frame::showExercises),
            "#enter-exercises"));
    simulations.add(
        link(
            language.bind("ui.welcome.simulated"),
            () -> simulate(PlatformName.EL6_HEARTBEAT),
            "#enter-simulated"));
    for (PlatformName other : List.of(PlatformName.UBUNTU_COROSYNC, PlatformName.EL_COROSYNC)) {
      simulations.add(Widgets.link(other.family(), () -> simulate(other), "#try-" + other));
    }
    return List.of(
        new HomeView.MainChoice(
            "hosts",
            Icon.HOSTS,
            "ui.welcome.hosts",
            "ui.welcome.hosts.text",
            () -> form().show(),
            List.of(link(language.bind("ui.welcome.saved"), this::choose, "#enter-saved"))),
        new HomeView.MainChoice(
            "today",
            Icon.SIMULATION,
            "ui.welcome.today",
            "ui.welcome.today.text",
            () -> simulate(PlatformName.DEBIAN_COROSYNC),
            simulations),
        new HomeView.MainChoice(
            "talk",
            Icon.TALK,
            "ui.welcome.talk",
            "ui.welcome.talk.text",
            () -> practice(talk),
            List.of(
                link(
                    language.bind("ui.welcome.talk-2014"),
                    () -> connectTask.simulation(PlatformName.EL6_HEARTBEAT, talk),
                    "#talk-2014"))));
  }

  private static Node link(ObservableValue<String> text, Runnable action, String id) {
    Hyperlink link = Widgets.link("", action, id);
    link.textProperty().bind(text);
    return link;
  }

  private List<Node> otherChoices(Language language) {
    var links = new ArrayList<Node>();
    links.add(link(language.bind("ui.welcome.lab.button"), lab::start, "#enter-lab"));
    if (lab.canDelete()) {
      links.add(link(language.bind("workshop.lab.delete"), lab::delete, "#lab-delete"));
    }
    links.add(link(language.bind("recover.link"), recovery::start, "#recover-spec"));
    var disaster = new DisasterController(frame, connectTask);
    links.add(link(language.bind("recover.new.link"), disaster::recover, "#recover-sheet"));
    return links;
  }

  private void choose() {
    frame
        .context()
        .files()
        .open(
            FileOpening.question(frame.language(), "ui.welcome.saved", "", Optional.empty()),
            frame.node().getScene().getWindow())
        .ifPresent(frame::open);
  }
}
