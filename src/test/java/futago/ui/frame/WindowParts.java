package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;
import javafx.stage.Stage;
import org.testfx.util.WaitForAsyncUtils;

/// What is to be seen in a window, asked on the window's own thread.
class WindowParts {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /// What is told by one thing to the next may go through the window's thread that many times.
  private static final int TURNS = 4;

  /// Rounds of 10 ms, in which it draws at least once.
  private static final int PULSES = 2;

  private final Stage stage;

  WindowParts(Stage stage) {
    this.stage = stage;
  }

  final Stage stage() {
    return stage;
  }

  private Parent root() {
    return stage.getScene().getRoot();
  }

  /// Whether there is such a part, in sight or not.
  final boolean exists(String selector) {
    return ask(() -> root().lookup(selector) != null);
  }

  /// Whether such a part is in sight.
  final boolean has(String selector) {
    return ask(
        () -> {
          Node node = root().lookup(selector);
          return node != null
              && Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible);
        });
  }

  final <T extends Node> T part(Class<T> type, String selector) {
    return ask(
        () -> {
          Node node = root().lookup(selector);
          assertThat(node).as("there is no " + selector).isNotNull();
          return type.cast(node);
        });
  }

  /// What a part says, or what is typed into it.
  final String text(String selector) {
    Node part = part(Node.class, selector);
    return part instanceof Labeled label ? label.getText() : ((TextInputControl) part).getText();
  }

  /// All words inside a part.
  final List<String> words(String selector) {
    Node part = part(Node.class, selector);
    return ask(
        () -> part.lookupAll(".label").stream().map(label -> ((Labeled) label).getText()).toList());
  }

  /// Whether that stands somewhere inside a part.
  final boolean says(String selector, String words) {
    return words(selector).stream().anyMatch(each -> each.contains(words));
  }

  /// Whether a part can be used.
  final boolean isOn(String selector) {
    return !part(Node.class, selector).isDisabled();
  }

  final boolean isFocused(String selector) {
    return part(Node.class, selector).isFocused();
  }

  /// Where a part is in the scene.
  final Bounds place(String selector) {
    Node part = part(Node.class, selector);
    return ask(() -> part.localToScene(part.getLayoutBounds()));
  }

  final boolean isInside(String selector, String card) {
    return has(selector) && has(card) && place(card).contains(place(selector));
  }

  /// Presses a button without a pointer, wherever it stands.
  final void fire(String selector) {
    on(part(ButtonBase.class, selector)::fire);
  }

  /// Puts a text into a field, as if pasted.
  final void write(String selector, String text) {
    on(() -> part(TextInputControl.class, selector).setText(text));
  }

  /// Whether the window has that size, its frame (if the display gives it one) apart.
  final boolean sceneIs(double width, double height) {
    Scene scene = stage.getScene();
    return stage.getWidth() == width
        && stage.getHeight() == height
        && scene.getWidth() + 2 * scene.getX() == width
        && scene.getHeight() <= height
        && scene.getHeight() > height - 60;
  }

  /// Does something on the window's thread, and waits until it is done.
  final void on(Runnable action) {
    ask(
        () -> {
          action.run();
          return true;
        });
  }

  /// Waits until that holds, on the window's thread.
  final void await(BooleanSupplier condition) {
    await(PATIENCE, condition);
  }

  /// Waits until that holds, on the window's thread.
  ///
  /// @param patience how long at the most
  final void await(Duration patience, BooleanSupplier condition) {
    Instant deadline = Instant.now().plus(patience);
    while (!ask(condition::getAsBoolean)) {
      assertThat(Instant.now()).as("did not come to be within " + patience).isBefore(deadline);
      WaitForAsyncUtils.waitForFxEvents();
    }
  }

  /// What the next pulse does: before it a new button has no skin, and takes no key.
  final void draw() {
    on(
        () -> {
          root().applyCss();
          root().layout();
        });
  }

  /// Lets the window's thread do what waits, and draw.
  final void settle() {
    for (int i = 0; i < TURNS; i++) {
      ask(() -> true);
    }
    WaitForAsyncUtils.waitForFxEvents(PULSES);
  }

  /// Asks something on the window's thread.
  final <T> T ask(Callable<T> question) {
    return get(question);
  }

  static <T> T get(Callable<T> question) {
    try {
      return WaitForAsyncUtils.waitForAsyncFx(PATIENCE.toMillis(), question);
    } catch (RuntimeException e) {
      throw new AssertionError(e.getCause() == null ? e : e.getCause());
    }
  }
}
