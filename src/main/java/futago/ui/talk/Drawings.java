package futago.ui.talk;

import futago.spec.ClusterSpec;
import futago.ui.talk.TalkPage.Layer;
import futago.ui.theme.Language;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import javafx.scene.layout.Region;

/// The drawings of the talk.
record Drawings(ClusterSpec spec, String membership, Language language) {
  private static final double ROW = 38;
  private static final double HOST_WIDTH = 136;
  private static final double STANDBY_X = 174;

  /// Draws the stack up to a layer.
  ///
  /// @param built whether the top layer exists already; otherwise it is outlined
  Region stack(Layer top, boolean built) {
    var drawing = new Drawing(310, 296);
    drawing.box(0, 0, HOST_WIDTH, 296, spec.act().name(), "host");
    drawing.box(STANDBY_X, 0, HOST_WIDTH, 296, spec.sby().name(), "host");
    List<Layer> layers = List.copyOf(EnumSet.range(Layer.HOSTS, top));
    for (Layer layer : layers) {
      String style = layer != top ? "part" : built ? "new" : "planned";
      double y = 252 - layers.indexOf(layer) * (ROW + 5);
      drawing.box(
          8,
          y,
          HOST_WIDTH - 16,
          ROW,
          name(layer),
          style,
          "#layer-" + layer.name().toLowerCase(Locale.ROOT));
      if (layer != Layer.POSTGRESQL) {
        drawing.box(STANDBY_X + 8, y, HOST_WIDTH - 16, ROW, name(layer), style);
      }
      switch (layer) {
        case MEMBERSHIP -> drawing.line(HOST_WIDTH - 8, y + ROW / 2, STANDBY_X + 8, y + ROW / 2);
        case DRBD -> drawing.arrow(HOST_WIDTH - 8, y + ROW / 2, STANDBY_X + 8, y + ROW / 2);
        case PACEMAKER ->
            drawing.box(
                8,
                y - ROW - 5,
                HOST_WIDTH - 16,
                ROW,
                language.format("talk.drawing.address"),
                style);
        case HOSTS, POSTGRESQL -> {}
      }
    }
    return drawing.scaled();
  }

  private String name(Layer layer) {
    return switch (layer) {
      case HOSTS -> "Linux";
      case MEMBERSHIP -> membership;
      case DRBD -> "DRBD";
      case POSTGRESQL -> "PostgreSQL";
      case PACEMAKER -> "Pacemaker";
    };
  }

  /// Draws the cluster before and after a failover.
  Region failover() {
    var drawing = new Drawing(760, 300);
    failoverScene(drawing, 0, false);
    drawing.arrow(345, 190, 415, 190);
    failoverScene(drawing, 430, true);
    return drawing.scaled();
  }

  private void failoverScene(Drawing drawing, double left, boolean failed) {
    double right = left + 180;
    double active = failed ? right : left;
    drawing.box(
        left,
        0,
        330,
        28,
        language.format(failed ? "talk.drawing.after" : "talk.drawing.before", spec.act().name()),
        "heading");
    drawing.box(left + 95, 36, 140, 34, language.format("talk.drawing.clients"), "part");
    drawing.box(left, 104, 150, 196, spec.act().name(), failed ? "dead" : "alive", "host");
    drawing.box(right, 104, 150, 196, spec.sby().name(), "host");
    drawing.arrow(left + 165, 70, active + 75, 104);
    drawing.box(active + 10, 140, 130, 42, language.format("talk.drawing.address"), "new");
    drawing.box(active + 10, 190, 130, 42, "PostgreSQL", "new");
    drawing.box(
        (failed ? left : right) + 10,
        160,
        130,
        52,
        language.format(failed ? "talk.drawing.dead" : "talk.drawing.standby"),
        "remark");
    drawing.box(right + 10, 246, 130, 42, "Pacemaker", "part");
    if (!failed) {
      drawing.box(left + 10, 246, 130, 42, "Pacemaker", "part");
      drawing.line(left + 140, 267, right + 10, 267);
    }
  }

  /// Draws the path of a commit through DRBD.
  Region replication() {
    var drawing = new Drawing(760, 300);
    drawing.box(0, 0, 240, 300, spec.act().name(), "host");
    drawing.box(520, 0, 240, 300, spec.sby().name(), "host");
    drawing.box(20, 40, 200, 48, "PostgreSQL", "part");
    drawing.arrow(120, 88, 120, 130);
    drawing.box(126, 94, 110, 28, language.format("talk.drawing.commit"), "remark");
    for (double left : new double[] {20, 540}) {
      drawing.box(left, 130, 200, 64, "DRBD", "new");
      drawing.arrow(left + 100, 194, left + 100, 236);
      drawing.box(left, 236, 200, 48, language.format("talk.drawing.disk"), "part");
    }
    drawing.box(250, 114, 260, 28, language.format("talk.drawing.send"), "remark");
    drawing.arrow(220, 148, 540, 148);
    drawing.arrow(540, 176, 220, 176);
    drawing.box(250, 182, 260, 28, language.format("talk.drawing.confirm"), "remark");
    return drawing.scaled();
  }
}
