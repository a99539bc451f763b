package futago.ui.theme;

import futago.slide.Badge;
import java.util.Locale;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Line;
import javafx.stage.Window;
import javafx.util.Duration;

/// Factory methods and helpers for common controls. Each `names` argument is a style class or, if
/// it starts with `#`, the id by which tests find the node.
public final class Widgets {
  private Widgets() {}

  /// Applies style classes and an id to a node.
  public static <T extends Node> T styled(T part, String... names) {
    for (String name : names) {
      if (name.startsWith("#")) {
        part.setId(name.substring(1));
      } else {
        part.getStyleClass().add(name);
      }
    }
    return part;
  }

  /// Creates a single-line label.
  public static Label label(String text, String... names) {
    return styled(new Label(text), names);
  }

  /// Creates a single-line label with bound text.
  public static Label label(ObservableValue<String> text, String... names) {
    Label label = label("", names);
    label.textProperty().bind(text);
    return label;
  }

  /// Creates a wrapping label with bound text.
  public static Label wrappingLabel(ObservableValue<String> text, String... names) {
    return wrapped(label(text, names));
  }

  /// Creates a wrapping label.
  public static Label wrappingLabel(String text, String... names) {
    return wrapped(label(text, names));
  }

  private static Label wrapped(Label label) {
    label.setWrapText(true);
    label.setMinHeight(Region.USE_PREF_SIZE);
    return label;
  }

  /// Creates a single-line label that shows its full text in a tooltip when truncated.
  public static Label truncatingLabel(String text, String... names) {
    Label label = label(text, names);
    label
        .textTruncatedProperty()
        .addListener((_, _, cut) -> label.setTooltip(cut ? new Tooltip(text) : null));
    return label;
  }

  /// Creates a bulleted list item with a hanging indent.
  public static HBox bullet(String text) {
    return new HBox(8, noShrink(new Label("•")), growWidth(wrappingLabel(text)));
  }

  /// Creates a button with bound text.
  ///
  /// @param names can include `primary`, `danger` or `link`
  public static Button button(ObservableValue<String> text, Runnable action, String... names) {
    Button button = noShrink(styled(new Button(), names));
    // Show underscores in names literally.
    button.setMnemonicParsing(false);
    button.textProperty().bind(text);
    button.setOnAction(_ -> action.run());
    return button;
  }

  /// Creates a button with an icon and bound text.
  public static Button button(
      Node icon, ObservableValue<String> text, Runnable action, String... names) {
    Button button = button(text, action, names);
    button.setGraphic(icon);
    return button;
  }

  /// Creates an icon button whose name is its tooltip and accessible text.
  public static Button iconOnly(
      Icon icon, ObservableValue<String> name, Runnable action, String... names) {
    Button button = styled(new Button("", icon.of(18)), "icon-only");
    button.setOnAction(_ -> action.run());
    button.accessibleTextProperty().bind(name);
    var tip = new Tooltip();
    tip.textProperty().bind(name);
    button.setTooltip(tip);
    return styled(button, names);
  }

  /// Creates the toggle of a collapsible section.
  public static ToggleButton sectionToggle(ObservableValue<String> text, String id) {
    ToggleButton line = styled(new ToggleButton(), id, "fold");
    line.setMnemonicParsing(false);
    line.textProperty().bind(text);
    line.graphicProperty()
        .bind(line.selectedProperty().map(open -> (open ? Icon.UP : Icon.DOWN).of(18)));
    return line;
  }

  /// Creates a node's role badge as in the talk: ACT is filled, SBY is outlined.
  public static Label badge(Badge.Role role) {
    return noShrink(label(role.name(), "badge", role.name().toLowerCase(Locale.ROOT)));
  }

  /// Creates a status dot, whose color only repeats the adjacent text.
  public static Node dot(String... names) {
    return styled(styled(new Circle(4), "dot"), names);
  }

  /// Creates a heading with an icon.
  public static HBox heading(Icon icon, String title) {
    return row(8, icon.of(18), wrappingLabel(title, "notice-title"));
  }

  /// Creates a warning with its remedy below.
  public static HBox finding(Label what, String remedy) {
    return styled(
        new HBox(
            10, Icon.WARNING.of(18), growWidth(new VBox(2, what, wrappingLabel(remedy, "remedy")))),
        "finding");
  }

  /// Creates an indeterminate progress indicator.
  public static ProgressIndicator spinner(double size) {
    var indicator = new ProgressIndicator();
    indicator.setMinSize(size, size);
    indicator.setMaxSize(size, size);
    return indicator;
  }

  /// Replaces a pane's children.
  public static void setChildren(Pane pane, Node... parts) {
    pane.getChildren().setAll(parts);
  }

  /// Creates a row of vertically centered nodes.
  public static HBox row(double gap, Node... parts) {
    var row = new HBox(gap, parts);
    row.setAlignment(Pos.CENTER_LEFT);
    return row;
  }

  /// Prevents a node from shrinking below its preferred width.
  public static <T extends Region> T noShrink(T part) {
    part.setMinWidth(Region.USE_PREF_SIZE);
    return part;
  }

  /// Makes a node take the remaining width of a row, however small.
  public static <T extends Region> T growWidth(T part) {
    part.setMinWidth(0);
    HBox.setHgrow(part, Priority.ALWAYS);
    return part;
  }

  /// Makes a node take the remaining height of a column.
  public static <T extends Node> T growHeight(T part) {
    VBox.setVgrow(part, Priority.ALWAYS);
    return part;
  }

  /// Creates a spacer that takes the remaining space of a row or column.
  public static Region spacer() {
    return growHeight(growWidth(new Region()));
  }

  /// Creates a pane that scrolls only vertically.
  public static ScrollPane scroll(Node content, String... names) {
    var pane = new ScrollPane(content);
    pane.setFitToWidth(true);
    pane.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    return styled(pane, names);
  }

  /// Creates a scroll pane for text. It is a tab stop only while its content overflows, because a
  /// useless stop hinders keyboard users.
  ///
  /// @param name the accessible name
  public static ScrollPane readingPane(Region content, ObservableValue<String> name) {
    ScrollPane pane = scroll(content, "reading");
    pane.setMinHeight(0);
    pane.accessibleTextProperty().bind(name);
    pane.focusTraversableProperty()
        .bind(
            Bindings.createBooleanBinding(
                () -> content.getHeight() > Math.ceil(pane.getViewportBounds().getHeight()),
                content.heightProperty(),
                pane.viewportBoundsProperty()));
    return pane;
  }

  /// Shows a node, or hides it and excludes it from layout.
  public static void setShown(Node part, boolean shown) {
    part.setVisible(shown);
    part.setManaged(shown);
  }

  /// Shows and lays out a node only while the condition is true.
  public static <T extends Node> T showWhen(T part, ObservableValue<Boolean> when) {
    part.visibleProperty().bind(when);
    part.managedProperty().bind(when);
    return part;
  }

  /// Runs an action every second while the node is in an open window.
  public static void everySecond(Node part, Runnable tick) {
    var ticking = new Timeline(new KeyFrame(Duration.seconds(1), _ -> tick.run()));
    ticking.setCycleCount(Animation.INDEFINITE);
    part.sceneProperty()
        .flatMap(Scene::windowProperty)
        .flatMap(Window::showingProperty)
        .orElse(false)
        .subscribe(open -> {
          if (open) {
            ticking.play();
          } else {
            ticking.stop();
          }
        });
  }

  /// Sets the end points of a line.
  public static void draw(Line line, double fromX, double fromY, double toX, double toY) {
    line.setStartX(fromX);
    line.setStartY(fromY);
    line.setEndX(toX);
    line.setEndY(toY);
  }

  public static Hyperlink link(String text, Runnable action, String... names) {
    Hyperlink link = styled(new Hyperlink(text), names);
    link.setOnAction(_ -> action.run());
    return link;
  }

  /// Copies text to the clipboard.
  public static void copy(String text) {
    var content = new ClipboardContent();
    content.putString(text);
    Clipboard.getSystemClipboard().setContent(content);
  }

  /// Adds or removes a style class.
  public static void toggleStyle(Node part, String style, boolean on) {
    if (!on) {
      part.getStyleClass().remove(style);
    } else if (!part.getStyleClass().contains(style)) {
      part.getStyleClass().add(style);
    }
  }
}
