package futago.ui.frame;

import futago.operation.PlanningException;
import futago.operation.recover.SpecRecovery;
import futago.remote.RemoteException;
import futago.spec.SshSpec;
import futago.text.FileErrors;
import futago.text.Message;
import futago.ui.ask.LoginForm;
import futago.ui.ask.Logins;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.Node;

/// Recovers a lost `cluster.json` from the Home page, and adds its cluster to that page.
final class RecoveryController {
  private static final String TITLE = "recover.title";

  private final Frame frame;
  private final ConnectTask connectTask;
  private final LoginForm form;

  RecoveryController(Frame frame, ConnectTask connectTask) {
    this.frame = frame;
    this.connectTask = connectTask;
    this.form = new LoginForm(frame.dialogs(), "recover.form.text");
  }

  void start() {
    form.ask(
        TITLE,
        login -> {
          Node waiting = connectTask.showWaiting("ui.open.connecting", frame::home);
          Thread.ofPlatform().daemon().name("futago-recover").start(() -> read(login, waiting));
        });
  }

  private void read(SshSpec login, Node waiting) {
    Logins logins = connectTask.connector().logins();
    try {
      SpecRecovery.Result result = new SpecRecovery(node -> () -> logins.connect(node)).from(login);
      finish(waiting, () -> save(result));
    } catch (RemoteException e) {
      finish(waiting, () -> show(List.of(e.userMessage(), e.remedy())));
    } catch (PlanningException e) {
      finish(waiting, () -> show(e.problems()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Does nothing if the user has left the waiting screen.
  private void finish(Node waiting, Runnable outcome) {
    connectTask
        .fxExecutor()
        .execute(() -> {
          if (waiting.getScene() != null) {
            frame.home();
            outcome.run();
          }
        });
  }

  private void save(SpecRecovery.Result result) {
    frame
        .context()
        .files()
        .save(
            FileOpening.question(frame.language(), TITLE, "cluster.json", Optional.empty()),
            frame.node().getScene().getWindow())
        .ifPresent(file -> save(result, file.toAbsolutePath()));
  }

  private void save(SpecRecovery.Result result, Path file) {
    try {
      List<Message> report = result.saveAs(file);
      frame.remember(frame.settings().opened(file.toString()));
      frame.home();
      show(report);
    } catch (IOException e) {
      Message why =
          e instanceof FileAlreadyExistsException
              ? Message.of("recover.exists", file.toString())
              : Message.of("recover.not-written", file.toString(), FileErrors.reason(e));
      frame
          .dialogs()
          .confirm(
              TITLE, frame.language().format(why), "recover.other-file", false, () -> save(result));
    }
  }

  private void show(List<Message> paragraphs) {
    frame
        .dialogs()
        .showMessage(
            TITLE,
            paragraphs.stream().map(frame.language()::format).collect(Collectors.joining("\n\n")));
  }
}
