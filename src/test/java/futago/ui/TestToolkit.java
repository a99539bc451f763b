package futago.ui;

import futago.ui.frame.FutagoWindow;
import java.util.concurrent.TimeoutException;
import org.testfx.api.FxToolkit;

/// Starts JavaFX for tests.
public final class TestToolkit {
  private TestToolkit() {}

  /// Starts it unless it is running, with the product's log filter.
  public static void start() throws TimeoutException {
    FutagoWindow.hideClassPathWarning();
    FxToolkit.registerPrimaryStage();
  }
}
