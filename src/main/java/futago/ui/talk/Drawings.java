package futago.ui.talk;

import futago.spec.ClusterSpec;
import futago.ui.slide.Drawing;
import futago.ui.theme.Language;
import java.util.Optional;
import javafx.scene.layout.Region;

/// The drawings of the talk. They are as wide as a slide, so that their text is never scaled down
/// at 4:3.
record Drawings(ClusterSpec spec, Language language) {
  private static final double WIDTH = 880;
  private static final double HEIGHT = 440;
  private static final double SCENE_WIDTH = 390;

  /// What a node does in a scene.
  ///
  /// @param remark what it shows instead of the database; empty if it runs the database
  /// @param isOn whether it is running
  private record Part(Optional<String> remark, boolean isOn) {
    static final Part SERVING = new Part(Optional.empty(), true);
  }

  /// Draws the cluster before and after a failover.
  Region failover() {
    String active = spec.firstNode().name();
    var drawing = new Drawing(WIDTH, HEIGHT);
    scene(
        drawing,
        0,
        language.format("talk.drawing.before", active),
        Part.SERVING,
        new Part(Optional.of(language.format("talk.drawing.standby")), true));
    drawing.line(170, 315, 220, 315);
    drawing.arrow(SCENE_WIDTH + 20, 290, WIDTH - SCENE_WIDTH - 20, 290);
    scene(
        drawing,
        WIDTH - SCENE_WIDTH,
        language.format("talk.drawing.after", active),
        new Part(Optional.of(language.format("talk.drawing.dead")), false),
        Part.SERVING);
    return drawing.scaled();
  }

  /// Draws a network failure without and with fencing.
  Region fencing() {
    var drawing = new Drawing(WIDTH, HEIGHT);
    scene(drawing, 0, language.format("talk.drawing.cut"), Part.SERVING, Part.SERVING);
    double left = WIDTH - SCENE_WIDTH;
    scene(
        drawing,
        left,
        language.format("talk.drawing.fenced"),
        Part.SERVING,
        new Part(Optional.of(language.format("talk.drawing.off", spec.firstNode().name())), false));
    drawing.arrow(left + 170, 315, left + 290, 315);
    return drawing.scaled();
  }

  private void scene(Drawing drawing, double left, String heading, Part first, Part second) {
    drawing.box(left, 0, SCENE_WIDTH, 40, heading, "heading");
    drawing.box(left + 105, 52, 180, 50, language.format("diagram.clients"), "part");
    node(drawing, left, left + SCENE_WIDTH / 2, spec.firstNode().name(), first);
    node(drawing, left + 210, left + SCENE_WIDTH / 2, spec.secondNode().name(), second);
  }

  private void node(Drawing drawing, double x, double clientsX, String name, Part part) {
    drawing.box(x, 156, 180, HEIGHT - 156, name, part.isOn() ? "alive" : "dead", "host");
    if (part.remark().isPresent()) {
      drawing.box(x + 4, 350, 172, 86, Phrases.unbroken(part.remark().get()), "remark");
    } else {
      drawing.arrow(clientsX, 102, x + 90, 150);
      drawing.box(x + 10, 212, 160, 62, language.format("diagram.address"), "new");
      drawing.box(x + 10, 356, 160, 62, "PostgreSQL", "new");
    }
    if (part.isOn()) {
      drawing.box(x + 10, 284, 160, 62, "Pacemaker", "part");
    }
  }

  /// Draws the path of a commit through DRBD.
  Region replication() {
    var drawing = new Drawing(WIDTH, HEIGHT);
    drawing.box(0, 0, 270, HEIGHT, spec.firstNode().name(), "host");
    drawing.box(610, 0, 270, HEIGHT, spec.secondNode().name(), "host");
    drawing.box(20, 58, 230, 70, "PostgreSQL", "part");
    drawing.arrow(100, 128, 100, 190);
    drawing.box(110, 140, 140, 38, language.format("talk.drawing.commit"), "remark");
    for (double left : new double[] {20, 630}) {
      drawing.box(left, 190, 230, 94, "DRBD", "new");
      drawing.arrow(left + 115, 284, left + 115, 346);
      drawing.box(left, 346, 230, 72, language.format("talk.drawing.disk"), "part");
    }
    drawing.box(275, 170, 330, 38, language.format("talk.drawing.send"), "remark");
    drawing.arrow(276, 216, 604, 216);
    drawing.arrow(604, 258, 276, 258);
    drawing.box(275, 266, 330, 38, language.format("talk.drawing.confirm"), "remark");
    return drawing.scaled();
  }
}
