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

/// Queries and operates a window's controls by CSS selector, on the JavaFX thread.
class WindowParts {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /// The number of times that a chain of updates can be requeued on the JavaFX thread.
  private static final int TURNS = 4;

  /// The number of 10 ms rounds in which JavaFX draws at least once.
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

  /// Returns whether the control exists, visible or not.
  final boolean exists(String selector) {
    return ask(() -> root().lookup(selector) != null);
  }

  /// Returns whether the control exists and is visible.
  final boolean has(String selector) {
    return ask(() -> {
      Node node = root().lookup(selector);
      return node != null
          && Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible);
    });
  }

  final <T extends Node> T part(Class<T> type, String selector) {
    return ask(() -> {
      Node node = root().lookup(selector);
      assertThat(node).as("there is no " + selector).isNotNull();
      return type.cast(node);
    });
  }

  /// Returns the text of a label, button or input field.
  final String text(String selector) {
    Node part = part(Node.class, selector);
    return part instanceof Labeled label ? label.getText() : ((TextInputControl) part).getText();
  }

  /// Returns the text of all labels inside a control.
  final List<String> words(String selector) {
    Node part = part(Node.class, selector);
    return ask(
        () -> part.lookupAll(".label").stream().map(label -> ((Labeled) label).getText()).toList());
  }

  /// Returns the text of the labels inside a control that are visible.
  final List<String> visibleWords(String selector) {
    return ask(() -> visibleLabels(selector).stream().map(Labeled::getText).toList());
  }

  /// Returns the visible labels inside a control that have a text, in drawing order.
  final List<Labeled> visibleLabels(String selector) {
    return ask(() -> visibleLabels(part(Node.class, selector)).toList());
  }

  private static Stream<Labeled> visibleLabels(Node part) {
    return switch (part) {
      case Node hidden when !hidden.isVisible() -> Stream.empty();
      case Labeled label -> Stream.of(label).filter(_ -> !label.getText().isEmpty());
      case Parent parent ->
          parent.getChildrenUnmodifiable().stream().flatMap(WindowParts::visibleLabels);
      default -> Stream.empty();
    };
  }

  /// Returns whether any label inside a control contains the text.
  final boolean says(String selector, String words) {
    return words(selector).stream().anyMatch(each -> each.contains(words));
  }

  /// Returns whether a control is enabled.
  final boolean isOn(String selector) {
    return !part(Node.class, selector).isDisabled();
  }

  final boolean isFocused(String selector) {
    return part(Node.class, selector).isFocused();
  }

  /// Returns a control's bounds in scene coordinates.
  final Bounds place(String selector) {
    Node part = part(Node.class, selector);
    return ask(() -> part.localToScene(part.getLayoutBounds()));
  }

  final boolean isInside(String selector, String card) {
    return has(selector) && has(card) && place(card).contains(place(selector));
  }

  /// Fires a button without the mouse, even if it is scrolled out of view.
  final void fire(String selector) {
    on(part(ButtonBase.class, selector)::fire);
  }

  /// Sets the text of a field without key events.
  final void write(String selector, String text) {
    on(() -> part(TextInputControl.class, selector).setText(text));
  }

  /// Returns whether the window and its scene have this size, allowing for window decorations.
  final boolean sceneIs(double width, double height) {
    Scene scene = stage.getScene();
    return stage.getWidth() == width
        && stage.getHeight() == height
        && scene.getWidth() + 2 * scene.getX() == width
        && scene.getHeight() <= height
        && scene.getHeight() > height - 60;
  }

  /// Runs an action on the JavaFX thread and waits for it to finish.
  final void on(Runnable action) {
    ask(() -> {
      action.run();
      return true;
    });
  }

  /// Waits for a condition, which is evaluated on the JavaFX thread.
  final void await(BooleanSupplier condition) {
    await(TIMEOUT, condition);
  }

  /// Waits for a condition, which is evaluated on the JavaFX thread.
  ///
  /// @param timeout the timeout
  final void await(Duration timeout, BooleanSupplier condition) {
    Instant deadline = Instant.now().plus(timeout);
    while (!ask(condition::getAsBoolean)) {
      assertThat(Instant.now()).as("did not come to be within " + timeout).isBefore(deadline);
      WaitForAsyncUtils.waitForFxEvents();
    }
  }

  /// Applies CSS and layout without waiting for the next pulse. Until then, a new button has no
  /// skin and ignores keys.
  final void draw() {
    on(() -> {
      root().applyCss();
      root().layout();
    });
  }

  /// Lets the JavaFX thread run its queued tasks and draw a frame.
  final void settle() {
    for (int i = 0; i < TURNS; i++) {
      ask(() -> true);
    }
    WaitForAsyncUtils.waitForFxEvents(PULSES);
  }

  /// Computes a value on the JavaFX thread.
  final <T> T ask(Callable<T> question) {
    return get(question);
  }

  static <T> T get(Callable<T> question) {
    try {
      return WaitForAsyncUtils.waitForAsyncFx(TIMEOUT.toMillis(), question);
    } catch (RuntimeException e) {
      throw new AssertionError(e.getCause() == null ? e : e.getCause());
    }
  }
}
