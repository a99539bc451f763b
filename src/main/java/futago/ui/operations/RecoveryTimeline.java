package futago.ui.operations;

import futago.cluster.model.Backups;
import futago.ui.theme.Widgets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/// A timeline from the oldest backup to now, with recoverable ranges filled and a tick per backup.
/// A click selects the recovery target; keyboard users type it in the field below.
final class RecoveryTimeline extends Pane {
  private static final double HEIGHT = 30;
  private final List<Piece> pieces = new ArrayList<>();
  private Instant begin = Instant.EPOCH;
  private long seconds = 1;

  private record Piece(Region part, Instant from, Instant to, double inset) {}

  RecoveryTimeline(Consumer<Instant> clicked) {
    Widgets.styled(this, "#time-line", "time-line");
    setMinSize(0, HEIGHT);
    setPrefSize(0, HEIGHT);
    setOnMouseClicked(click ->
        clicked.accept(begin.plusSeconds(Math.round(seconds * click.getX() / getWidth()))));
  }

  /// @param backups must contain at least one backup
  void show(Backups backups, Optional<Instant> chosen) {
    begin = backups.made().getFirst().ended();
    seconds = Math.max(1, Duration.between(begin, backups.now().orElseThrow()).toSeconds());
    pieces.clear();
    backups.recoveryRanges().forEach(span -> add("reach", span.from(), span.to(), 9));
    backups
        .made()
        .forEach(backup -> add("made", backup.ended(), backup.ended(), backup.full() ? 3 : 7));
    chosen.ifPresent(moment -> add("moment", moment, moment, -3));
    getChildren().setAll(pieces.stream().map(Piece::part).toList());
  }

  private void add(String style, Instant from, Instant to, double inset) {
    pieces.add(new Piece(Widgets.styled(new Region(), style), from, to, inset));
  }

  @Override
  protected void layoutChildren() {
    for (Piece piece : pieces) {
      double left = xOf(piece.from());
      piece
          .part()
          .resizeRelocate(
              left, piece.inset(), xOf(piece.to()) - left + 3, HEIGHT - 2 * piece.inset());
    }
  }

  private double xOf(Instant time) {
    return (getWidth() - 3)
        * Math.clamp(Duration.between(begin, time).toSeconds() / (double) seconds, 0, 1);
  }
}
