package futago.ui.slide;

import futago.engine.Plan;
import futago.ui.theme.Language;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import javafx.scene.layout.Region;

/// The software on both nodes, which grows with the build.
///
/// @param active the node that runs the database
public record StackDrawing(Plan plan, String active, Language language) {
  private static final double STACK_ROW = 44;
  private static final double STACK_HEIGHT = 346;
  private static final double HOST_WIDTH = 138;
  private static final double RIGHT_X = 162;

  public StackDrawing(Plan plan, Language language) {
    this(plan, plan.act().name(), language);
  }

  /// Draws the stack up to a layer.
  ///
  /// @param built whether the top layer exists already; otherwise it is outlined
  public Region upTo(Layer top, boolean built) {
    var drawing = new Drawing(RIGHT_X + HOST_WIDTH, STACK_HEIGHT);
    drawing.box(0, 0, HOST_WIDTH, STACK_HEIGHT, plan.spec().firstNode().name(), "host", "narrow");
    drawing.box(
        RIGHT_X, 0, HOST_WIDTH, STACK_HEIGHT, plan.spec().secondNode().name(), "host", "narrow");
    boolean isLeftActive = active.equals(plan.spec().firstNode().name());
    double activeX = isLeftActive ? 0 : RIGHT_X;
    List<Layer> layers = List.copyOf(EnumSet.range(Layer.HOSTS, top));
    for (Layer layer : layers) {
      String style = layer != top ? "part" : built ? "new" : "planned";
      double y = STACK_HEIGHT - (layers.indexOf(layer) + 1) * (STACK_ROW + 6);
      drawing.box(
          activeX + 6,
          y,
          HOST_WIDTH - 12,
          STACK_ROW,
          name(layer),
          style,
          "narrow",
          "#layer-" + layer.name().toLowerCase(Locale.ROOT));
      if (layer != Layer.POSTGRESQL) {
        drawing.box(
            RIGHT_X - activeX + 6, y, HOST_WIDTH - 12, STACK_ROW, name(layer), style, "narrow");
      }
      double left = HOST_WIDTH + 2;
      double right = RIGHT_X - 2;
      double middle = y + STACK_ROW / 2;
      switch (layer) {
        case MEMBERSHIP -> drawing.line(left, middle, right, middle);
        case DRBD ->
            drawing.arrow(isLeftActive ? left : right, middle, isLeftActive ? right : left, middle);
        case PACEMAKER ->
            drawing.box(
                activeX + 6,
                y - STACK_ROW - 6,
                HOST_WIDTH - 12,
                STACK_ROW,
                language.format("diagram.address"),
                style,
                "#layer-address",
                "narrow");
        case HOSTS, POSTGRESQL -> {}
      }
    }
    return drawing.scaled();
  }

  private String name(Layer layer) {
    return switch (layer) {
      case HOSTS -> "Linux";
      case MEMBERSHIP -> Layer.membershipOf(plan);
      case DRBD -> "DRBD";
      case POSTGRESQL -> "PostgreSQL";
      case PACEMAKER -> "Pacemaker";
    };
  }
}
