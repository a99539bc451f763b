package futago.ui.frame;

import futago.cluster.reading.ClusterNodes;
import futago.local.PrivateFiles;
import futago.operation.ClusterContext;
import futago.operation.PlanningException;
import futago.operation.recover.RecoverySecrets;
import futago.remote.RemoteException;
import futago.report.RecoverySheet;
import futago.spec.ClusterSpec;
import futago.text.FileErrors;
import futago.text.Message;
import futago.text.Texts;
import futago.ui.theme.FileDialogs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/// Prompts for a file, saves the recovery sheet, and opens it in the browser for printing.
record SheetSaver(OpenCluster.Context shared, ClusterSpec spec, ClusterNodes nodes) {
  private static final String TITLE = "sheet.print";

  void save() {
    Frame frame = shared.frame();
    var question =
        new FileDialogs.ChooserRequest(
            frame.language().format(TITLE),
            RecoverySheet.fileName(spec),
            Optional.empty(),
            List.of());
    // The sheet names commands, so it does not get the window's variants of the texts.
    Texts texts = Texts.in(frame.language().texts().locale());
    shared
        .context()
        .files()
        .save(question, frame.node().getScene().getWindow())
        .ifPresent(file -> Thread.ofVirtual().name("sheet").start(() -> write(file, texts)));
  }

  private void write(Path file, Texts texts) {
    Clock clock = shared.context().clock();
    try {
      RecoverySecrets secrets = RecoverySecrets.read(new ClusterContext(spec, nodes, clock, 1));
      // The file chooser has asked before replacing a file.
      PrivateFiles.replace(
          file, new RecoverySheet(spec, secrets, texts, LocalDate.now(clock)).html(), false);
      shared.fxExecutor().execute(() -> shared.context().files().show(file));
      show(List.of(Message.of("sheet.written", file.toString())));
    } catch (IOException e) {
      show(List.of(Message.of("recover.not-written", file.toString(), FileErrors.reason(e))));
    } catch (RemoteException e) {
      show(List.of(e.userMessage(), e.remedy()));
    } catch (PlanningException e) {
      show(e.problems());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void show(List<Message> lines) {
    Frame frame = shared.frame();
    shared.fxExecutor().execute(() -> frame.dialogs().showMessage(TITLE, frame.lines(lines)));
  }
}
