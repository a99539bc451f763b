package futago.ui;

import static org.assertj.core.api.Assertions.assertThat;

import futago.ui.theme.Language;
import futago.ui.theme.Stylesheets;
import futago.ui.theme.Theme;
import futago.ui.theme.Widgets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import javafx.geometry.Bounds;
import javafx.geometry.Rectangle2D;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.WritableImage;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.testfx.util.WaitForAsyncUtils;

/// Saves screenshots of views to `target/screenshots` for manual review, in both languages, both
/// themes and four sizes.
public final class Picturing {
  /// The screenshot sizes. The first is the usable area of a 1920 × 1080 screen at 150 % scaling.
  public static final List<int[]> SIZES =
      List.of(
          new int[] {1280, 640},
          new int[] {1920, 1080},
          new int[] {1366, 768},
          new int[] {1024, 768});

  private static final Path OUT = Path.of("target/screenshots");
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final double BAR = 52;

  private Picturing() {}

  /// A view and its language.
  ///
  /// @param before simulates user input on the visible view before each screenshot
  public record Shown(Region view, Language language, Runnable before) {
    /// Creates a view that needs no user input.
    public Shown(Region view, Language language) {
      this(view, language, () -> {});
    }
  }

  /// Renders a view in the given language and theme.
  public interface Look {
    WritableImage in(Locale language, Theme theme) throws Exception;
  }

  /// Takes the screenshots of one size. `-Dfutago.pictures=PATTERN` filters them by file name.
  public static void inAllLooks(String name, int[] size, Look look) throws Exception {
    Files.createDirectories(OUT);
    for (Locale language : Language.ALL) {
      for (Theme theme : Theme.values()) {
        String file =
            "%s-%s-%s-%dx%d.png"
                .formatted(name, language.getLanguage(), theme.styleClass(), size[0], size[1]);
        if (!file.matches(System.getProperty("futago.pictures", ".*"))) {
          continue;
        }
        PngFile.save(look.in(language, theme), OUT.resolve(file));
        assertThat(OUT.resolve(file)).isNotEmptyFile();
      }
    }
  }

  /// Takes all screenshots of the views, without the main window around them.
  ///
  /// @param views the view factories by name; each is called on the JavaFX thread
  public static void of(Map<String, Callable<Shown>> views) throws Exception {
    TestToolkit.start();
    for (Map.Entry<String, Callable<Shown>> view : views.entrySet()) {
      of(view.getKey(), get(view.getValue()));
    }
  }

  private static void of(String name, Shown shown) throws Exception {
    StackPane root = get(() -> new StackPane(shown.view()));
    Stage stage =
        get(() -> {
          Stylesheets.applyTo(root);
          var window = new Stage();
          window.setScene(new Scene(root, 1280, 800 - BAR));
          window.show();
          return window;
        });
    try {
      for (int[] size : SIZES) {
        inAllLooks(
            name,
            size,
            (language, theme) -> {
              on(() -> {
                for (Theme each : Theme.values()) {
                  Widgets.toggleStyle(root, each.styleClass(), each == theme);
                }
                shown.language().setLocale(language);
                root.resize(size[0], size[1] - BAR);
              });
              on(shown.before());
              return get(() -> snapshot(root));
            });
      }
    } finally {
      on(stage::hide);
    }
  }

  /// Takes a snapshot of a scene's root. Call it on the JavaFX thread.
  ///
  /// The root can differ in size from its window, because the display might be smaller than the
  /// screenshot. The headless JavaFX screen has only a million pixels.
  public static WritableImage snapshot(Parent root) {
    var parameters = new SnapshotParameters();
    Bounds bounds = root.getLayoutBounds();
    parameters.setViewport(new Rectangle2D(0, 0, bounds.getWidth(), bounds.getHeight()));
    WritableImage image = root.snapshot(parameters, null);
    CutOff.in(root)
        .forEach(words -> System.out.println("cut off at " + bounds.getWidth() + ": " + words));
    return image;
  }

  private static void on(Runnable action) {
    get(() -> {
      action.run();
      return true;
    });
    WaitForAsyncUtils.waitForFxEvents();
  }

  private static <T> T get(Callable<T> action) {
    return WaitForAsyncUtils.waitForAsyncFx(TIMEOUT.toMillis(), action);
  }
}
