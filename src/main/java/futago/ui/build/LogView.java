package futago.ui.build;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollBar;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.shape.Rectangle;

/// A virtualized log view. Only visible rows exist and they update at most once per frame, so a
/// million lines cost no more than one screen.
final class LogView extends Region {
  private static final int WHEEL_ROWS = 3;
  private static final double STEP = 48;

  /// The minimum size of the scroll bar's thumb, so that it stays easy to grab.
  private static final double LEAST_THUMB = 0.12;

  private final NodePaneModel pane;
  private final Pane rows = new Pane();
  private final ScrollBar bar = new ScrollBar();
  private final BooleanProperty follow = new SimpleBooleanProperty(this, "follow", true);
  private LogSelection selection = LogSelection.NONE;
  private final Label probe = row();
  private final PaneFormatter formatter;
  private long top;
  private double shift;
  private boolean drawing;

  LogView(NodePaneModel pane, PaneFormatter formatter) {
    this.pane = pane;
    this.formatter = formatter;
    getStyleClass().add("log");
    setFocusTraversable(true);
    setAccessibleRole(AccessibleRole.TEXT_AREA);
    setMinSize(0, 0);
    bar.setOrientation(Orientation.VERTICAL);
    bar.setFocusTraversable(false);
    bar.valueProperty().addListener((_, _, value) -> dragged(value.longValue()));
    var clip = new Rectangle();
    clip.widthProperty().bind(rows.widthProperty());
    clip.heightProperty().bind(rows.heightProperty());
    rows.setClip(clip);
    probe.setVisible(false);
    probe.setText("X");
    getChildren().addAll(rows, bar, probe);
    pane.end().addListener((_, _, _) -> requestLayout());
    follow.addListener((_, _, _) -> requestLayout());
    formatter.language().locale().addListener((_, _, _) -> requestLayout());
    addEventHandler(ScrollEvent.SCROLL, this::scrolled);
    addEventHandler(
        MouseEvent.MOUSE_PRESSED,
        event -> {
          requestFocus();
          select(event, event.isShiftDown());
        });
    addEventHandler(MouseEvent.MOUSE_DRAGGED, event -> select(event, true));
    addEventHandler(KeyEvent.KEY_PRESSED, this::key);
  }

  /// Exposes only the visible lines to screen readers.
  @Override
  public Object queryAccessibleAttribute(AccessibleAttribute attribute, Object... parameters) {
    return attribute == AccessibleAttribute.TEXT
        ? text(top, Math.min(top + visible(), pane.lines().end()))
        : super.queryAccessibleAttribute(attribute, parameters);
  }

  /// Whether the view scrolls automatically to the newest line.
  BooleanProperty follow() {
    return follow;
  }

  /// Scrolls to a line and selects it.
  void reveal(long number) {
    follow.set(false);
    selection = LogSelection.only(number);
    if (number < top || number >= top + visible()) {
      top = number - visible() / 2;
    }
    requestLayout();
  }

  /// Finds the next matching line, starting from the selection or else from the end.
  OptionalLong find(boolean forward, Predicate<String> matches) {
    long from = selection.isNone() ? pane.lines().end() : selection.lead();
    return pane.lines().find(from, forward, line -> matches.test(formatter.of(line)));
  }

  /// Returns the selected text, or all text if nothing is selected.
  String text() {
    return selection.isNone() ? allText() : text(selection.first(), selection.last() + 1);
  }

  /// Returns the text of all retained lines.
  String allText() {
    return text(pane.lines().first(), pane.lines().end());
  }

  private String text(long from, long until) {
    return pane.lines().slice(from, (int) (until - from)).stream()
        .map(line -> formatter.of(line) + "\n")
        .collect(Collectors.joining());
  }

  @Override
  protected double computePrefHeight(double width) {
    return 100;
  }

  @Override
  protected double computePrefWidth(double height) {
    return 320;
  }

  @Override
  protected void layoutChildren() {
    double barWidth = bar.prefWidth(-1);
    rows.resizeRelocate(0, 0, getWidth() - barWidth, getHeight());
    bar.resizeRelocate(getWidth() - barWidth, 0, barWidth, getHeight());
    long first = pane.lines().first();
    long lowest = Math.max(first, pane.lines().end() - visible());
    top = follow.get() ? lowest : Math.clamp(top, first, lowest);
    draw();
    drawing = true;
    double count = Math.max(1, pane.lines().end() - first);
    bar.setMin((double) first);
    bar.setMax((double) Math.max(lowest, first + 1));
    bar.setVisibleAmount((bar.getMax() - bar.getMin()) * Math.max(LEAST_THUMB, visible() / count));
    bar.setValue((double) top);
    bar.setVisible(lowest > first);
    drawing = false;
  }

  private void draw() {
    double height = rowHeight();
    int count = visible() + 1;
    List<PaneLine> lines = pane.lines().slice(top, count);
    while (rows.getChildren().size() < lines.size()) {
      rows.getChildren().add(row());
    }
    for (int i = 0; i < rows.getChildren().size(); i++) {
      var row = (Label) rows.getChildren().get(i);
      row.setVisible(i < lines.size());
      if (i < lines.size()) {
        fill(row, lines.get(i), top + i);
        row.resizeRelocate(
            8 - shift, 6 + i * height, Math.max(row.prefWidth(-1), getWidth()) + shift, height);
      }
    }
    notifyAccessibleAttributeChanged(AccessibleAttribute.TEXT);
  }

  private void fill(Label row, PaneLine line, long number) {
    var styles = new ArrayList<>(List.of("log-row", line.style()));
    if (selection.contains(number)) {
      styles.add("selected");
    }
    if (!row.getStyleClass().equals(styles)) {
      row.getStyleClass().setAll(styles);
      // This runs during layout. If CSS waited for the next pulse, the row would flash in the wrong
      // color.
      row.applyCss();
    }
    row.setText(formatter.of(line));
  }

  private static Label row() {
    var row = new Label();
    row.getStyleClass().clear();
    row.setManaged(false);
    return row;
  }

  private double rowHeight() {
    return Math.max(12, Math.ceil(probe.prefHeight(-1)));
  }

  private int visible() {
    return Math.max(1, (int) ((getHeight() - 12) / rowHeight()));
  }

  private void dragged(long value) {
    if (!drawing) {
      goTo(value);
    }
  }

  private void goTo(long line) {
    long lowest = Math.max(pane.lines().first(), pane.lines().end() - visible());
    top = Math.clamp(line, pane.lines().first(), lowest);
    follow.set(top >= lowest);
    requestLayout();
  }

  private void scrolled(ScrollEvent event) {
    if (Math.abs(event.getDeltaX()) > Math.abs(event.getDeltaY())) {
      shift(-event.getDeltaX());
    } else if (event.getDeltaY() != 0) {
      goTo(top - (long) Math.signum(event.getDeltaY()) * WHEEL_ROWS);
    }
    event.consume();
  }

  private void shift(double by) {
    double widest =
        rows.getChildren().stream()
            .filter(Node::isVisible)
            .mapToDouble(row -> row.prefWidth(-1))
            .max()
            .orElse(0);
    shift = Math.clamp(shift + by, 0, Math.max(0, widest + 16 - rows.getWidth()));
    requestLayout();
  }

  private void select(MouseEvent event, boolean extend) {
    long number = top + (long) ((event.getY() - 6) / rowHeight());
    boolean isThere = number >= pane.lines().first() && number < pane.lines().end();
    selection =
        isThere
            ? extend ? selection.extendTo(number) : LogSelection.only(number)
            : LogSelection.NONE;
    requestLayout();
  }

  private void key(KeyEvent event) {
    switch (event.getCode()) {
      case UP -> goTo(top - 1);
      case DOWN -> goTo(top + 1);
      case PAGE_UP -> goTo(top - visible());
      case PAGE_DOWN -> goTo(top + visible());
      case HOME -> goTo(0);
      case END -> goTo(Long.MAX_VALUE);
      case LEFT -> shift(-STEP);
      case RIGHT -> shift(STEP);
      default -> {
        return;
      }
    }
    event.consume();
  }
}
