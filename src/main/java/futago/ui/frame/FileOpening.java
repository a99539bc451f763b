package futago.ui.frame;

import com.sun.glass.ui.Application;
import futago.ui.theme.FileDialogs;
import futago.ui.theme.Language;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Scene;
import javafx.scene.input.DragEvent;
import javafx.scene.input.Dragboard;
import javafx.scene.input.TransferMode;
import javafx.stage.FileChooser;

/// Opens cluster files from the desktop: file chooser, drag and drop, and the system's open-file
/// events.
final class FileOpening {
  private FileOpening() {}

  /// Creates the file chooser request for a cluster file.
  ///
  /// @param title the message key of the title
  /// @param name the suggested file name; empty for none
  /// @param directory the initial directory; empty for the desktop's default
  static FileDialogs.ChooserRequest question(
      Language language, String title, String name, Optional<Path> directory) {
    var kind =
        new FileChooser.ExtensionFilter(language.format("ui.open.files"), "*.json", "*.futago");
    return new FileDialogs.ChooserRequest(language.format(title), name, directory, List.of(kind));
  }

  /// Opens the file that is dropped on the scene.
  static void enableDragAndDrop(Scene scene, Frame frame) {
    scene.setOnDragOver(event -> {
      if (hasSingleFile(event) && frame.canOpen()) {
        event.acceptTransferModes(TransferMode.COPY);
      }
    });
    scene.setOnDragDropped(event -> {
      boolean taken = hasSingleFile(event) && frame.canOpen();
      event.setDropCompleted(taken);
      if (taken) {
        frame.open(event.getDragboard().getFiles().getFirst().toPath());
      }
    });
  }

  private static boolean hasSingleFile(DragEvent event) {
    Dragboard carried = event.getDragboard();
    return carried.hasFiles() && carried.getFiles().size() == 1;
  }

  /// Handles the open-file events of macOS, which never passes a file on the command line, even at
  /// launch. JavaFX has no public API for them. Other events go to the original handler.
  static void handleOpenFileEvents(Frame frame) {
    Application desktop = Application.GetApplication();
    Application.EventHandler usual = desktop.getEventHandler();
    desktop.setEventHandler(
        new Application.EventHandler() {
          @Override
          public void handleOpenFilesAction(Application application, long time, String[] files) {
            if (files.length > 0 && frame.canOpen()) {
              frame.open(new File(files[0]).toPath());
            }
          }

          @Override
          public void handleQuitAction(Application application, long time) {
            usual.handleQuitAction(application, time);
          }

          @Override
          public void handlePreferencesChanged(Map<String, Object> preferences) {
            usual.handlePreferencesChanged(preferences);
          }
        });
  }
}
