package futago.ui.frame;

import futago.ui.Picturing;
import futago.ui.PngFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import javafx.scene.Parent;

/// Saves numbered screenshots of a window to `target/screenshots`, if `-Dfutago.pictures` is set.
final class PictureSeries implements Consumer<String> {
  private final TestWindow window;
  private final String series;
  private int number;

  PictureSeries(TestWindow window, String series) {
    this.window = window;
    this.series = series;
  }

  @Override
  public void accept(String name) {
    of(window.frame().node(), name);
  }

  /// Saves the root of any scene, such as that of a popup.
  void of(Parent root, String name) {
    if (System.getProperty("futago.pictures") == null) {
      return;
    }
    try {
      Path directory = Files.createDirectories(Path.of("target/screenshots"));
      window.draw();
      PngFile.save(
          window.ask(() -> Picturing.snapshot(root)),
          directory.resolve("%s-%02d-%s.png".formatted(series, ++number, name)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
