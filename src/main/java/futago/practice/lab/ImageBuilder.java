package futago.practice.lab;

import futago.local.Directories;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Builds base images and caches them.
final class ImageBuilder {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  private final Path images;
  private final Consumer<Message> progress;

  /// Creates a builder.
  ///
  /// @param images the image directory in the cache
  /// @param progress receives progress messages
  ImageBuilder(Path images, Consumer<Message> progress) {
    this.images = images;
    this.progress = progress;
  }

  /// Returns the image for a recipe, building it if it is not cached.
  ///
  /// @throws LabException if the build fails; the message includes the last lines of the log
  LabImage image(ImageRecipe recipe) throws LabException, InterruptedException {
    var image = new LabImage(images.resolve(recipe.imageId()));
    if (image.exists()) {
      return image;
    }
    progress.accept(Message.of("lab.image.building", recipe.suite().codename()));
    long start = System.nanoTime();
    Path scripts = unpack(recipe);
    // Use flock(1) instead of a Java lock, so that a build that outlives a killed Futago still
    // holds the lock.
    LocalCommand.requireLogged(
        TIMEOUT,
        List.of(
            "flock",
            images.resolve(image.id() + ".lock").toString(),
            "sh",
            scripts.resolve(ImageRecipe.BUILD_SCRIPT).toString(),
            image.directory().toString(),
            recipe.suite().codename()),
        images.resolve(image.id() + ".log"));
    progress.accept(
        Message.of("lab.image.built", Duration.ofNanos(System.nanoTime() - start).toSeconds()));
    return image;
  }

  private Path unpack(ImageRecipe recipe) throws LabException {
    Path scripts = images.resolve(recipe.imageId() + ".recipe");
    try {
      Directories.create(scripts);
      for (Map.Entry<String, String> file : recipe.files().entrySet()) {
        Resources.write(scripts.resolve(file.getKey()), file.getValue(), "rw-r--r--");
      }
      return scripts;
    } catch (IOException e) {
      throw LabException.ofFile(scripts, e);
    }
  }
}
