package futago.ui.diagram;

import futago.cluster.model.Tone;
import futago.ui.probe.Downtime;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.geometry.Point2D;
import javafx.scene.control.Label;

/// Draws the top of the diagram: the clients and where they write, the downtime, and the tally.
final class ClientView extends Canvas {
  private static final double CLIENT_WIDTH = 220;
  private static final double FIGURE_WIDTH = 290;

  private final InstantSource clock;
  private final List<Arrow> writes = List.of(new Arrow(), new Arrow());
  private final Label client;

  private final Label blocked;
  private final Label counter;
  private final Label counterCaption;
  private final Label tally;
  private final Label tallyDetail;
  private final Timeline counting =
      new Timeline(new KeyFrame(javafx.util.Duration.millis(100), _ -> count()));
  private Downtime.Reading downtime = Downtime.Reading.NONE;

  /// @param clock the nodes' clock
  ClientView(Language language, InstantSource clock) {
    super(language);
    this.clock = clock;
    getChildren().addAll(writes);
    client =
        label(CENTER - CLIENT_WIDTH / 2, 0, CLIENT_WIDTH, CLIENT_BOTTOM, "#clients-box", "clients");
    blocked = icon(CENTER, CLIENT_BOTTOM + 25, 50, "#writes-blocked", Tone.BAD.style());
    counter = label(0, -12, FIGURE_WIDTH, 92, "#downtime", "counter");
    counterCaption = label(0, 72, FIGURE_WIDTH, 30, "#downtime-caption", "counter-caption");
    tally = label(WIDTH - FIGURE_WIDTH - 20, 6, FIGURE_WIDTH + 20, 64, "#tally", "tally");
    tallyDetail = label(WIDTH - FIGURE_WIDTH, 72, FIGURE_WIDTH, 30, "tally-detail");
    client.textProperty().bind(language.bind("diagram.clients"));
    blocked.setGraphic(Icon.CLOSE.of(50));
    for (int host = 0; host < writes.size(); host++) {
      writes.get(host).draw(writeStart(host), writeEnd(host), true);
      writes.get(host).style(Tone.BUSY, false);
    }
    counting.setCycleCount(Animation.INDEFINITE);
    sceneProperty().addListener((_, _, _) -> count());
  }

  static Point2D writeStart(int host) {
    return new Point2D(side(host, CENTER - 30), CLIENT_BOTTOM);
  }

  static Point2D writeEnd(int host) {
    return new Point2D(side(host, HOST_WIDTH - 36), HOST_TOP - 10);
  }

  void show(Diagram diagram) {

    blocked.setVisible(diagram.isOutage());
    Widgets.toggleStyle(client, "blocked", diagram.isOutage());
    for (int host = 0; host < writes.size(); host++) {
      writes.get(host).setId("writes-to-" + diagram.hosts().get(host).name());
      writes.get(host).setVisible(diagram.hosts().get(host).takesWrites());
    }
    tally.setText(diagram.tally().map(each -> language.format(each.figure())).orElse(""));
    tallyDetail.setText(diagram.tally().map(each -> language.format(each.detail())).orElse(""));
    setTone(tally, diagram.tally().map(Diagram.Tally::tone).orElse(Tone.PLAIN));
    downtime = diagram.downtime();
    boolean known = downtime.since().isPresent() || downtime.millis() > 0 || downtime.measured();
    counter.setVisible(known);
    counterCaption.setVisible(known || diagram.isOutage());
    counterCaption.setText(
        language.format(diagram.isOutage() ? "diagram.downtime.running" : pastCaption()));
    Tone past = downtime.millis() == 0 ? Tone.GOOD : Tone.PLAIN;
    Stream.of(counter, counterCaption)
        .forEach(part -> setTone(part, diagram.isOutage() ? Tone.BAD : past));
    count();
  }

  private String pastCaption() {
    if (downtime.millis() == 0) {
      return "diagram.downtime.none";
    }
    return switch (downtime.source()) {
      case CLIENT -> "diagram.downtime.measured";
      case NODES -> "diagram.downtime.recorded";
      case POLLS -> "diagram.downtime.polled";
    };
  }

  private void count() {
    long millis = Math.max(0, downtime.stoppedAt(clock.instant()).millis());
    counter.setText(DowntimeText.of(millis, downtime.measured(), language));
    if (downtime.since().isPresent() && getScene() != null) {
      counting.play();
    } else {
      counting.stop();
    }
  }
}
