package futago.ui.frame;

import futago.command.Secret;
import futago.engine.Plan;
import futago.operation.build.FencingSecrets;
import futago.operation.build.HostInspector;
import futago.operation.build.HostReport;
import futago.operation.build.Plans;
import futago.platform.Platforms;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.spec.PlatformRules;
import futago.spec.SpecWriter;
import futago.stage.PlanInput;
import futago.text.FileErrors;
import futago.text.Message;
import futago.ui.build.PreviewView;
import futago.ui.home.DraftStore;
import futago.ui.settings.Assistants;
import futago.ui.settings.ConnectModel;
import futago.ui.settings.ConnectView;
import futago.ui.settings.HostTester;
import futago.ui.theme.FileDialogs;
import futago.ui.theme.Markdown;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/// The form's controller: opens and saves files, tests connections, and continues to the
/// installation steps.
final class ConnectController {
  private static final int RECENT = 4;

  private final Frame frame;
  private final ConnectTask connectTask;
  private final ConnectModel model = new ConnectModel();
  private final ConnectView view;
  private final DraftStore draftStore;
  private final FormAutosave autosave;

  ConnectController(Frame frame, ConnectTask connectTask, DraftStore draftStore) {
    this.draftStore = draftStore;
    this.autosave = new FormAutosave(model, draftStore);
    Runnable before = frame.backAction();
    this.frame = frame;
    this.connectTask = connectTask;
    this.view =
        new ConnectView(
            model,
            frame.language().branch(),
            new Assistants(
                new HostTester(this::inspect, connectTask.fxExecutor()),
                new PreflightTester(connectTask)::test,
                new BackupSetup(frame, connectTask),
                new AlertSetup(connectTask)),
            new ConnectView.Callbacks(
                frame.settings().files().limit(RECENT).toList(),
                this::choose,
                this::open,
                this::save,
                this::proceed,
                before,
                autosave.status(),
                this::preview));
  }

  void show() {
    frame.show(view);
    view.focus();
  }

  private HostReport inspect(NodeSpec node, int position)
      throws RemoteException, InterruptedException {
    try (RemoteNode host = connectTask.connector().logins().connect(node, position)) {
      return HostInspector.inspect(host, frame.context().clock());
    }
  }

  private void choose() {
    frame
        .context()
        .files()
        .open(question("ui.connect.open", ""), view.getScene().getWindow())
        .ifPresent(this::open);
  }

  /// Opens a spec file or a draft in the form.
  void open(Path path) {
    open(path, "", List.of());
  }

  /// Opens a spec file or a draft, and focuses the field that the messages about a node refer to.
  void open(Path path, String node, List<Message> messages) {
    try {
      autosave.load(path.toAbsolutePath());
      autosave.file().ifPresent(file -> frame.remember(frame.settings().opened(file.toString())));
      show();
      view.focusFieldFor(node, messages);
    } catch (InvalidSpecException e) {
      frame.fail(e.locatedProblems());
    }
  }

  private void save(ClusterSpec spec) {
    String name =
        autosave
            .file()
            .filter(path -> !draftStore.contains(path))
            .map(path -> path.getFileName().toString())
            .orElse("cluster.json");
    frame
        .context()
        .files()
        .save(question("ui.connect.save", name), view.getScene().getWindow())
        .ifPresent(path -> save(spec, path));
  }

  /// Saves the spec without passwords. An existing file is copied to `.old`, because it might
  /// contain comments.
  void save(ClusterSpec spec, Path path) {
    try {
      if (Files.exists(path)) {

        Files.copy(path, DraftStore.backupPath(path), StandardCopyOption.REPLACE_EXISTING);
      }
      Files.writeString(path, SpecWriter.writeForEditing(spec));
      setCurrentFile(path.toAbsolutePath());
    } catch (IOException e) {
      frame
          .dialogs()
          .showMessage(
              "ui.connect.not-saved",
              frame
                  .language()
                  .format("ui.connect.not-saved.text", path.toString(), FileErrors.reason(e)));
    }
  }

  /// Makes a file the cluster's current file. The previous one is unlisted, so that Home shows one
  /// card per cluster.
  private void setCurrentFile(Path path) throws IOException {
    Optional<Path> before = autosave.replaced().filter(file -> !file.equals(path));
    if (before.isPresent()) {
      draftStore.archive(before.get());
      frame.remember(frame.settings().without(before.get()));
      frame.opened().get().ifPresent(open -> open.moved(before.get(), path));
    }
    autosave.markSavedIn(path);
    frame.remember(frame.settings().opened(path.toString()));
  }

  /// Shows the steps with placeholder secrets. The platform is not known before the hosts answer.
  private void preview(ClusterSpec spec) {
    PlatformName platform = spec.platform().orElse(PlatformName.DEBIAN_COROSYNC);
    try {
      PlatformRules.requireCompatible(spec, platform);
    } catch (InvalidSpecException e) {
      frame.fail(e.locatedProblems());
      return;
    }
    var secrets =
        PlanInput.Secrets.fresh(Secret.random(16))
            .withFenceDevices(FencingSecrets.placeholders(spec));
    Plan plan =
        Plans.installation(
            new PlanInput(spec, spec.firstNode(), Platforms.planned(platform, spec), secrets));
    frame.show(
        new PreviewView(
            plan,
            platform.family(),
            frame.language().branch(),
            (title, text) -> frame.dialogs().showContent(title, Markdown.of(text)),
            this::show));
  }

  private void proceed(ClusterSpec spec) {
    try {
      connectTask.connector().alerts().rememberPastedUrls(spec);
      setCurrentFile(autosave.toSpecFile(spec));
      connectTask.file(autosave.file().orElseThrow(), ClusterPage.BUILD);
    } catch (IOException e) {
      frame
          .dialogs()
          .showMessage(
              "ui.connect.not-saved",
              frame.language().format("ui.connect.kept.not", FileErrors.reason(e)));
    }
  }

  private FileDialogs.ChooserRequest question(String title, String name) {
    return FileOpening.question(
        frame.language(),
        title,
        name,
        autosave
            .file()
            .filter(path -> !draftStore.contains(path))
            .map(Path::getParent)
            .filter(Files::isDirectory));
  }
}
