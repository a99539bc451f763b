package futago.ui.frame;

import futago.cluster.reading.ClusterNodes;
import futago.spec.ClusterSpec;
import futago.text.Explanations;
import futago.text.Message;
import futago.ui.ask.Dialogs;
import futago.ui.ask.LoginDialogs;
import futago.ui.ask.Overlay;
import futago.ui.connect.ConnectView;
import futago.ui.look.Language;
import futago.ui.look.Markdown;
import futago.ui.look.Parts;
import futago.ui.look.Scaled;
import futago.ui.look.Sheets;
import futago.ui.look.Theme;
import futago.ui.look.Value;
import futago.ui.run.EngineRuns;
import futago.ui.run.Runs;
import futago.ui.work.WorkModel;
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
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;

/// Everything inside the window: the top bar, below it the view that is shown, above both the
/// question that is asked.
public final class Frame {
  private final WindowContext context;
  private final SettingsFile file;
  private final Language language;
  private final ObjectProperty<Theme> theme = new SimpleObjectProperty<>(this, "theme");
  private final BooleanProperty presenting = new SimpleBooleanProperty(this, "presenting");

  private final BorderPane body = new BorderPane();
  private final Overlay overlay = new Overlay(body);
  private final StackPane layers = new StackPane(body, overlay);
  private final Scaled root =
      new Scaled(layers, (width, height) -> Placement.scale(width, height, presenting.get()));
  private final Dialogs dialogs;
  private final OpenCluster.Around around;
  private final Opening opening;
  private final HomePlace home;
  private final Preparation preparation;
  private Settings settings;
  private ClusterPage side = ClusterPage.BUILD;
  private final Value<Optional<ClusterPage>> page = new Value<>(Optional.empty());
  private final Value<Optional<OpenCluster>> open = new Value<>(Optional.empty());

  /// @param remembered what the window remembers from its last start
  /// @param window runs a task on the window's thread, later
  Frame(WindowContext context, Settings remembered, Executor window) {
    this.context = context;
    this.file = SettingsFile.of(context);
    this.settings = remembered;
    this.language = new Language(settings.language().map(Locale::of).orElse(context.locale()));
    this.dialogs = new Dialogs(overlay, language);
    var login = new LoginDialogs(dialogs, language, window);

    this.opening = new Opening(this, new Opener(context, login), window);
    this.home = new HomePlace(this, opening);
    this.around = new OpenCluster.Around(this, home, context, window);
    Sheets.dress(root);
    theme.addListener(
        (_, before, now) -> {
          root.getStyleClass().remove(before == null ? "" : before.styleClass());
          root.getStyleClass().add(now.styleClass());
          remember(settings.looking(now.styleClass()));
        });
    theme.set(settings.theme().flatMap(Theme::of).orElse(Theme.LIGHT));
    language.locale().addListener((_, _, now) -> remember(settings.speaking(now.getLanguage())));
    presenting.addListener(
        (_, _, now) -> {
          Parts.style(root, "present", now);
          root.requestLayout();
        });
    body.setMinSize(0, 0);
    body.setTop(Parts.only(new TopBar(this, home, page), presenting.not()));
    this.preparation =
        new Preparation(
            layers, () -> new Samples(context, language.locale().get(), window).views(), window);
    home();
  }

  /// What to put into the scene.
  public Parent node() {
    return root;
  }

  /// Makes the first opening of each view quick.
  Preparation preparation() {
    return preparation;
  }

  /// The language.
  public Language language() {
    return language;
  }

  /// The theme.
  public ObjectProperty<Theme> theme() {
    return theme;
  }

  /// Whether it is shown on a projector.
  public BooleanProperty presenting() {
    return presenting;
  }

  /// The questions.
  public Dialogs dialogs() {
    return dialogs;
  }

  /// What is being built, if anything is.
  Optional<OpenCluster.Session> session() {
    return open.get().flatMap(OpenCluster::session);
  }

  /// How what is open runs.
  Optional<ClusterPlace> cluster() {
    return open.get().map(OpenCluster::place);
  }

  /// What is open; it stays so at Home and in the form.
  ReadOnlyObjectProperty<Optional<OpenCluster>> opened() {
    return open;
  }

  /// Whether a question is shown.
  boolean isAsking() {
    return overlay.isVisible();
  }

  /// The world around the window.
  WindowContext context() {
    return context;
  }

  /// What is remembered.
  Settings settings() {
    return settings;
  }

  void remember(Settings wanted) {
    settings = wanted;
    file.write(settings);
  }

  /// Goes to Home.
  void home() {
    home.show();
  }

  /// Shows a view that is no page of a cluster.
  void show(Node view) {
    page.set(Optional.empty());
    presenting.set(false);
    body.setCenter(view);
  }

  /// What leads back to where the person is now.
  Runnable wayBack() {
    Optional<ClusterPage> before = page.get();
    if (body.getCenter() instanceof ConnectView form) {
      return () -> show(form);
    }
    return () ->
        before.filter(_ -> open.get().isPresent()).ifPresentOrElse(this::turnTo, this::home);
  }

  /// Whether a file can be opened now: nothing runs, nothing is asked, no other one is being
  /// opened.
  boolean canOpen() {
    return !isBusy() && !isAsking() && !Opening.isShown(body.getCenter());
  }

  /// Opens the cluster of a file; what was shown before is shown again where that fails.
  void open(Path file) {
    opening.file(file, ClusterPage.BUILD);
  }

  /// Says why nothing was opened.
  void fail(List<Message> why) {
    dialogs.tell("ui.open.failed", lines(why));
  }

  /// Messages as lines.
  String lines(List<Message> said) {
    return said.stream().map(language::say).collect(Collectors.joining("\n"));
  }

  /// Opens what a way in leads to, and looks what is there already.
  void open(Opened opened) {
    NodeTime time = around.timeOf(opened);
    open(
        opened,
        new EngineRuns(opened.plan(), opened.nodes(), time.state(), time.clock(), time.pace()));
  }

  /// Opens a plan whose runs come from elsewhere than the engine.
  void open(Opened opened, Runs runs) {
    var cluster = new OpenCluster(around, opened, runs);
    open(cluster, ClusterPage.BUILD);
    // Simulated nodes are fresh, and their talk begins at its first slide.
    cluster.work().filter(_ -> !cluster.isSimulated()).ifPresent(work -> work.control().look());
  }

  private void open(OpenCluster cluster, ClusterPage first) {
    closeCluster();
    open.set(Optional.of(cluster));
    cluster.known().file().ifPresent(path -> remember(settings.opened(path.toString())));
    home.read();
    turnTo(first);
  }

  /// Opens a cluster to be watched and acted upon, without a plan for it: of its nodes one may be
  /// dead.
  ///
  /// @param close ends the connections
  void watch(ClusterSpec spec, Optional<Path> file, ClusterNodes nodes, Runnable close) {
    open(new OpenCluster(around, spec, file, nodes, close), ClusterPage.CLUSTER);
  }

  /// Which side of what is open is shown.
  ClusterPage side() {
    return side;
  }

  /// Shows a page of what is open.
  void turnTo(ClusterPage wanted) {
    open.get()
        .ifPresent(
            cluster -> {
              side = wanted;
              page.set(Optional.of(wanted));
              cluster.show(wanted, body::setCenter);
            });
  }

  /// What is open, while one of its pages is shown.
  Optional<OpenCluster> shown() {
    return open.get().filter(_ -> page.get().isPresent());
  }

  /// Turns the pages of what is shown.
  Optional<Clicker> clicker() {
    return shown().map(cluster -> new Clicker(this, cluster));
  }

  /// Stops what goes on, or takes back what was asked or told; where there is nothing of the kind,
  /// the projector is left.
  ///
  /// @return whether there was something
  boolean escape() {
    if (shown().filter(cluster -> cluster.escape(side)).isPresent()) {
      return true;
    }
    boolean shown = presenting.get();
    presenting.set(false);
    return shown;
  }

  /// Says more about the stage that is looked at; elsewhere about a cluster's words.
  void explain() {
    Locale locale = language.locale().get();
    Optional<WorkModel> work =
        shown().filter(_ -> side == ClusterPage.BUILD).flatMap(OpenCluster::work);
    work.flatMap(each -> each.explanation(locale))
        .or(() -> Explanations.markdown("words", locale, Map.of()))
        .ifPresent(
            text ->
                dialogs.read(
                    work.map(WorkModel::stageTitle).orElse(language.say("ui.words")),
                    Markdown.of(text)));
  }

  /// Whether something runs that would be cut off if the window closed.
  boolean isBusy() {
    return open.get().filter(OpenCluster::isBusy).isPresent();
  }

  /// Shows it as for a projector, or as usual again.
  void togglePresenting() {
    presenting.set(!presenting.get() && shown().isPresent());
  }

  /// Does what would cut off a run only if the person wants that.
  void unlessBusy(Runnable then) {
    if (isBusy()) {
      dialogs.confirm(
          "ui.closing",
          language.say("ui.closing.text"),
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

  /// Closes what is open.
  void closeCluster() {
    open.get().ifPresent(OpenCluster::close);
    open.set(Optional.empty());
  }

  /// The window goes.
  void close() {
    closeCluster();
    home.model().close();
  }
}
