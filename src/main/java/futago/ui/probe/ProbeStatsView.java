package futago.ui.probe;

import futago.cluster.client.Availability;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The test client's statistics: the last outage, acknowledged and lost rows, and how many such
/// outages a year's downtime budget allows.
public final class ProbeStatsView extends VBox {
  private final TimelineModel model;
  private final Language language;
  private final Label outage = figure("#probe-outage");
  private final Label rows = figure("#probe-rows");
  private final Label lost = figure("#probe-lost");
  private final Label year = Widgets.styled(figure("#probe-year"), "faint");
  private OptionalLong lostRows = OptionalLong.empty();

  public ProbeStatsView(TimelineModel model, Language language) {
    super(2);
    this.model = model;
    this.language = language;
    getChildren().addAll(outage, rows, lost, year);
    setMinWidth(0);
    setMinHeight(Region.USE_PREF_SIZE);
    language.observe(this::update, model.shown());
  }

  private static Label figure(String id) {
    return Widgets.wrappingLabel("", id, "probe-figure");
  }

  /// Sets the number of lost rows; empty until they are counted.
  public void lost(OptionalLong counted) {
    lostRows = counted;
    update();
  }

  private void update() {
    AvailabilityTimeline strip = model.shown().get();
    outage.setText(outage(strip, language));
    tone(outage, strip.down() ? "bad" : strip.outages() == 0 ? "good" : "plain");
    rows.setText(language.format("ui.probe.acknowledged", language.number(strip.acknowledged())));
    lost.setText(
        lostRows.isPresent()
            ? language.format("ui.probe.lost", language.number(lostRows.getAsLong()))
            : language.format("ui.probe.lost-unknown"));
    tone(lost, lostRows.isEmpty() ? "plain" : lostRows.getAsLong() == 0 ? "good" : "bad");
    boolean measured = strip.lastOutageMillis() > 0 && !strip.down();
    Widgets.setShown(year, measured);
    if (measured) {
      year.setText(year(strip.lastOutageMillis()));
    }
  }

  /// Describes the current or most recent outage.
  static String outage(AvailabilityTimeline strip, Language language) {
    return strip.outages() == 0
        ? language.format("ui.probe.no-outage")
        : language.format(
            strip.down() ? "ui.probe.down" : "ui.probe.outage",
            language.number(strip.lastOutageMillis()),
            language.number(strip.longestOutageMillis()),
            strip.outages());
  }

  /// Describes how many such outages per year each availability class in the talk's table allows.
  private String year(long outageMillis) {
    return language.format(
        "ui.probe.year",
        Arrays.stream(Availability.values())
            .map(each ->
                language.format(
                    "ui.probe.year.times",
                    each.percent(),
                    language.number(each.outagesPerYear(outageMillis))))
            .collect(Collectors.joining(" · ")));
  }

  private static void tone(Label label, String tone) {
    label.getStyleClass().setAll("label", "probe-figure", tone);
  }
}
