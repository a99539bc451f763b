package futago.ui.look;

import futago.slide.Badge;
import java.util.Locale;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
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
import javafx.util.Duration;

/// Small parts that views are made of. Each is called by names: style classes, by which the
/// stylesheet knows it, and behind a `#` its id, by which tests find it.
public final class Parts {
  private Parts() {}

  /// Calls a part by such names.
  public static <T extends Node> T called(T part, String... names) {
    for (String name : names) {
      if (name.startsWith("#")) {
        part.setId(name.substring(1));
      } else {
        part.getStyleClass().add(name);
      }
    }
    return part;
  }

  /// A label of one line.
  public static Label label(String text, String... names) {
    return called(new Label(text), names);
  }

  /// A label that follows a text.
  public static Label label(ObservableValue<String> text, String... names) {
    Label label = label("", names);
    label.textProperty().bind(text);
    return label;
  }

  /// A label of several lines that follows a text.
  public static Label words(ObservableValue<String> text, String... names) {
    return wrapped(label(text, names));
  }

  /// A label of several lines.
  public static Label words(String text, String... names) {
    return wrapped(label(text, names));
  }

  private static Label wrapped(Label label) {
    label.setWrapText(true);
    label.setMinHeight(Region.USE_PREF_SIZE);
    return label;
  }

  /// A label of one line that can be read whole by pointing at it where there is no room for it.
  public static Label line(String text, String... names) {
    Label label = label(text, names);
    label
        .textTruncatedProperty()
        .addListener((_, _, cut) -> label.setTooltip(cut ? new Tooltip(text) : null));
    return label;
  }

  /// One of several things: a dot, and beside it lines that stay clear of it.
  public static HBox bullet(String text) {
    return new HBox(8, whole(new Label("•")), wide(words(text)));
  }

  /// A button that follows a text.
  ///
  /// @param names among them `primary`, `danger`, `link`, or none for a plain one
  public static Button button(ObservableValue<String> text, Runnable action, String... names) {
    Button button = whole(called(new Button(), names));
    // An underscore in a name is a letter.
    button.setMnemonicParsing(false);
    button.textProperty().bind(text);
    button.setOnAction(_ -> action.run());
    return button;
  }

  /// A button that has an icon beside its text.
  public static Button button(
      Node icon, ObservableValue<String> text, Runnable action, String... names) {
    Button button = button(text, action, names);
    button.setGraphic(icon);
    return button;
  }

  /// A button that has an icon in place of its text, which screen readers still say.
  public static Button iconOnly(
      Icon icon, ObservableValue<String> name, Runnable action, String... names) {
    Button button = called(new Button("", icon.of(18)), "icon-only");
    button.setOnAction(_ -> action.run());
    button.accessibleTextProperty().bind(name);
    var tip = new Tooltip();
    tip.textProperty().bind(name);
    button.setTooltip(tip);
    return called(button, names);
  }

  /// A line that opens what is below it, and closes it again.
  public static ToggleButton fold(ObservableValue<String> text, String id) {
    ToggleButton line = called(new ToggleButton(), id, "fold");
    line.setMnemonicParsing(false);
    line.textProperty().bind(text);
    line.graphicProperty()
        .bind(line.selectedProperty().map(open -> (open ? Icon.UP : Icon.DOWN).of(18)));
    return line;
  }

  /// The mark of a node as in the talk: ACT is filled, SBY is outlined.
  public static Label badge(Badge.Role role) {
    return whole(label(role.name(), "badge", role.name().toLowerCase(Locale.ROOT)));
  }

  /// A dot that repeats by colour what the word beside it says.
  public static Node dot(String... names) {
    return called(called(new Circle(4), "dot"), names);
  }

  /// What something is about, with its icon.
  public static HBox heading(Icon icon, String title) {
    return row(8, icon.of(18), words(title, "notice-title"));
  }

  /// Something that is wrong, and below it what to do.
  public static HBox finding(Label what, String cure) {
    return called(
        new HBox(10, Icon.WARNING.of(18), wide(new VBox(2, what, words(cure, "cure")))), "finding");
  }

  /// Shows that something goes on.
  public static ProgressIndicator turning(double size) {
    var turning = new ProgressIndicator();
    turning.setMinSize(size, size);
    turning.setMaxSize(size, size);
    return turning;
  }

  /// Puts parts into a pane, in place of what is there.
  public static void fill(Pane pane, Node... parts) {
    pane.getChildren().setAll(parts);
  }

  /// Parts side by side, with one line through their middles.
  public static HBox row(double gap, Node... parts) {
    var row = new HBox(gap, parts);
    row.setAlignment(Pos.CENTER_LEFT);
    return row;
  }

  /// Never makes a part narrower than what it says.
  public static <T extends Region> T whole(T part) {
    part.setMinWidth(Region.USE_PREF_SIZE);
    return part;
  }

  /// Gives a part all the width that is left in a row, however little.
  public static <T extends Region> T wide(T part) {
    part.setMinWidth(0);
    HBox.setHgrow(part, Priority.ALWAYS);
    return part;
  }

  /// Gives a part all the height that is left in a column.
  public static <T extends Node> T tall(T part) {
    VBox.setVgrow(part, Priority.ALWAYS);
    return part;
  }

  /// Takes all the room that is left in a row or a column.
  public static Region spring() {
    return tall(wide(new Region()));
  }

  /// A pane that scrolls up and down, and never sideways.
  public static ScrollPane scroll(Node content, String... names) {
    var pane = new ScrollPane(content);
    pane.setFitToWidth(true);
    pane.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    return called(pane, names);
  }

  /// Something to be read that scrolls where there is not room enough for it. Only then the
  /// keyboard stops there, to scroll it: a stop at which nothing can be done would be in the way.
  ///
  /// @param name what a screen reader calls it
  public static ScrollPane reading(Region content, ObservableValue<String> name) {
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

  /// Shows a part, or hides it and lets it take no room.
  public static void show(Node part, boolean shown) {
    part.setVisible(shown);
    part.setManaged(shown);
  }

  /// Shows a part only while that holds, and lets it take no room otherwise.
  public static <T extends Node> T only(T part, ObservableValue<Boolean> when) {
    part.visibleProperty().bind(when);
    part.managedProperty().bind(when);
    return part;
  }

  /// Does something every second for as long as a part is in the window.
  public static void everySecond(Node part, Runnable tick) {
    var ticking = new Timeline(new KeyFrame(Duration.seconds(1), _ -> tick.run()));
    ticking.setCycleCount(Animation.INDEFINITE);
    part.sceneProperty()
        .addListener(
            (_, _, scene) -> {
              if (scene == null) {
                ticking.stop();
              } else {
                ticking.play();
              }
            });
  }

  /// Draws a line from one point to another.
  public static void draw(Line line, double fromX, double fromY, double toX, double toY) {
    line.setStartX(fromX);
    line.setStartY(fromY);
    line.setEndX(toX);
    line.setEndY(toY);
  }

  /// A link to something.
  public static Hyperlink link(String text, Runnable action, String... names) {
    Hyperlink link = called(new Hyperlink(text), names);
    link.setOnAction(_ -> action.run());
    return link;
  }

  /// Puts a text into the clipboard.
  public static void copy(String text) {
    var content = new ClipboardContent();
    content.putString(text);
    Clipboard.getSystemClipboard().setContent(content);
  }

  /// Adds or takes away a style class.
  public static void style(Node part, String style, boolean on) {
    if (!on) {
      part.getStyleClass().remove(style);
    } else if (!part.getStyleClass().contains(style)) {
      part.getStyleClass().add(style);
    }
  }
}
