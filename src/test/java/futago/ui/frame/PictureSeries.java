package futago.ui.frame;

import futago.ui.PngFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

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
    if (System.getProperty("futago.pictures") == null) {
      return;
    }
    try {
      Path directory = Files.createDirectories(Path.of("target/screenshots"));
      window.draw();
      PngFile.save(
          window.snapshot(), directory.resolve("%s-%02d-%s.png".formatted(series, ++number, name)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
