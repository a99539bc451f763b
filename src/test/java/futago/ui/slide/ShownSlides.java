package futago.ui.slide;

import futago.slide.EveryPlan;
import futago.spec.PlatformName;
import futago.ui.TestToolkit;
import futago.ui.theme.Language;
import futago.ui.theme.Stylesheets;
import futago.ui.theme.Widgets;
import java.util.Locale;
import java.util.concurrent.Callable;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.testfx.util.WaitForAsyncUtils;

/// Shows the slides of a platform's example at the size of the smallest window or a projector.
record ShownSlides(SlideModel model, StackPane root) {
  /// @param looks style classes of the root, separated by spaces
  static ShownSlides of(PlatformName platform, Locale locale, String looks) throws Exception {
    TestToolkit.start();
    return ask(() -> {
      var language = new Language(locale);
      var model = new SlideModel(EveryPlan.example(platform), language);
      var root = new StackPane(new SlideView(model, language, model::turn, () -> {}));
      Stylesheets.applyTo(Widgets.styled(root, looks.split(" ")));
      boolean present = looks.contains("present");
      var stage = new Stage();
      stage.setScene(new Scene(root, present ? 1090 : 730, present ? 360 : 330));
      stage.show();
      return new ShownSlides(model, root);
    });
  }

  /// Runs an action on the JavaFX thread, then applies CSS and layout.
  void on(Runnable action) {
    ask(() -> {
      action.run();
      root.applyCss();
      root.layout();
      return true;
    });
    WaitForAsyncUtils.waitForFxEvents();
  }

  void close() {
    on(() -> root.getScene().getWindow().hide());
  }

  static <T> T ask(Callable<T> question) {
    return WaitForAsyncUtils.waitForAsyncFx(60_000, question);
  }
}
