package futago.ui.cluster;

import futago.cluster.health.NodeHealth;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javafx.animation.Interpolator;
import javafx.animation.KeyFrame;
import javafx.animation.KeyValue;
import javafx.animation.Timeline;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.geometry.Bounds;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.util.Duration;

/// The cluster diagram: two nodes, the DRBD link between them, and the virtual IP. The virtual IP
/// is drawn over its node's placeholder and is animated when it moves.
final class DiagramView extends Region {
  private static final Duration MOVE = Duration.millis(260);

  /// The size needed in the worst case: an unresponsive node that has all resources.
  private static final double WIDTH = 636;

  private static final double HEIGHT = 306;

  private final Language language;
  private final BooleanSupplier reducedMotion;
  private final NodeCardView left;
  private final NodeCardView right;
  private final ReplicationLinkView lane;
  private final HBox address = Widgets.styled(new HBox(), "#virtual-ip");
  private final DoubleProperty moveProgress = new SimpleDoubleProperty(this, "way", 1);
  private Optional<Timeline> moving = Optional.empty();
  private Optional<Region> currentSlot = Optional.empty();
  private Optional<Region> previousSlot = Optional.empty();

  /// @param reducedMotion whether animations are disabled
  DiagramView(Language language, BooleanSupplier reducedMotion) {
    this.language = language;
    this.reducedMotion = reducedMotion;
    left = new NodeCardView(language);
    right = new NodeCardView(language);
    lane = new ReplicationLinkView(language);
    address.setManaged(false);
    setMinWidth(0);
    getChildren().addAll(left, lane, right, address);
    moveProgress.addListener((_, _, _) -> requestLayout());
  }

  /// Returns the scale for the available space. The diagram grows with the window and is never
  /// clipped.
  double scaleAt(double width, double height) {
    double fits = Math.min(width / WIDTH, height / Math.max(HEIGHT, minHeight(-1)));
    return fits <= 1 ? fits : Math.clamp(fits * 0.85, 1, 1.4);
  }

  void show(Diagram diagram) {
    NodeHealth one = diagram.nodes().getFirst().health();
    boolean nowhere = diagram.isAddressUnassigned();
    block(ResourceBlockView.of(diagram.virtualIp(), language, diagram.addressStyle()), nowhere);
    left.show(diagram.nodes().getFirst());
    right.show(diagram.nodes().getLast());
    lane.show(diagram.health(), diagram.stopped(), nowhere);
    Region wanted = nowhere ? lane.slot() : one.hasAddress() ? left.slot() : right.slot();
    if (currentSlot.isPresent() && !currentSlot.get().equals(wanted)) {
      move();
    }
    currentSlot = Optional.of(wanted);
    requestLayout();
  }

  private void block(HBox view, boolean nowhere) {
    address.getStyleClass().setAll(view.getStyleClass());
    address.setSpacing(nowhere ? 8 : view.getSpacing());
    address.setAlignment(view.getAlignment());
    address.getChildren().setAll(view.getChildren());
    if (nowhere) {
      // Drop the icon, because the lane is narrow.
      address.getChildren().removeFirst();
    }
    address.setAccessibleText(view.getAccessibleText());
    Widgets.toggleStyle(address, "small", nowhere);
  }

  private void move() {
    moving.ifPresent(Timeline::stop);
    if (reducedMotion.getAsBoolean()) {
      moveProgress.set(1);
      return;
    }
    previousSlot = currentSlot;
    moveProgress.set(0);
    var timeline =
        new Timeline(new KeyFrame(MOVE, new KeyValue(moveProgress, 1, Interpolator.EASE_BOTH)));
    moving = Optional.of(timeline);
    timeline.play();
  }

  @Override
  protected void layoutChildren() {
    double height = getHeight();
    double middle = Math.clamp(Math.rint(getWidth() * 0.175), 124, 240);
    double side = Math.rint((getWidth() - middle) / 2);
    double block = Math.ceil(address.prefHeight(-1));
    left.slot().setPrefHeight(block);
    right.slot().setPrefHeight(block);
    lane.slot().setPrefHeight(block);
    left.resizeRelocate(0, 0, side, height);
    lane.resizeRelocate(side, 0, getWidth() - 2 * side, height);
    right.resizeRelocate(getWidth() - side, 0, side, height);
    left.layout();
    lane.layout();
    right.layout();
    currentSlot.ifPresent(this::place);
  }

  /// The block has its final size throughout the move, so that its caption always fits.
  private void place(Region slot) {
    Bounds to = boundsOf(slot);
    Bounds from = boundsOf(previousSlot.orElse(slot));
    double done = moveProgress.get();
    address.resizeRelocate(
        between(from.getCenterX(), to.getCenterX(), done) - to.getWidth() / 2,
        between(from.getMinY(), to.getMinY(), done),
        to.getWidth(),
        to.getHeight());
  }

  private Bounds boundsOf(Region slot) {
    return sceneToLocal(slot.localToScene(slot.getLayoutBounds()));
  }

  private static double between(double start, double end, double done) {
    return start + (end - start) * done;
  }

  @Override
  protected double computeMinHeight(double width) {
    return Math.max(left.minHeight(-1), right.minHeight(-1));
  }

  @Override
  protected double computePrefHeight(double width) {
    return Math.max(left.prefHeight(-1), right.prefHeight(-1));
  }

  @Override
  protected double computePrefWidth(double height) {
    return 640;
  }
}
