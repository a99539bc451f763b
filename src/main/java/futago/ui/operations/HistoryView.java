package futago.ui.operations;

import futago.cluster.health.History;
import futago.cluster.health.Incident;
import futago.cluster.health.Uptime;
import futago.ui.theme.EqualColumns;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.ObservableValue;
import javafx.beans.value.WeakChangeListener;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The measured availability, and the outages and failovers that the nodes have recorded.
public final class HistoryView extends VBox {
  private static final int MOST_INCIDENTS = 10;

  private final Consumer<Incident> showLog;
  private final ZoneId zone;
  private final Language language;
  private final Value<Boolean> all = new Value<>(false);

  /// A strong reference to the listener, which the history holds only weakly.
  private final ChangeListener<History> onChange;

  /// @param showLog shows the log lines around an incident
  public HistoryView(
      ObservableValue<History> history,
      Consumer<Incident> showLog,
      ZoneId zone,
      Language language) {
    super(8);
    this.showLog = showLog;
    this.zone = zone;
    this.language = language;
    onChange = (_, _, now) -> draw(now);
    history.addListener(new WeakChangeListener<>(onChange));
    Widgets.styled(this, "#history", "card");
    language.observe(() -> draw(history.getValue()), all);
  }

  private void draw(History history) {
    if (!history.isRecorded()) {
      Widgets.setChildren(
          this, Widgets.wrappingLabel(language.format("checklist.history.unrecorded"), "faint"));
      return;
    }
    Widgets.setChildren(
        this,
        new EqualColumns(
            16, history.availability().stream().map(this::availability).toArray(Node[]::new)),
        Widgets.styled(new Region(), "rule"));
    List<Incident> incidents = history.incidents().reversed();
    if (incidents.isEmpty()) {
      getChildren().add(Widgets.wrappingLabel(language.format("history.none"), "faint"));
    }
    incidents.stream()
        .limit(all.get() ? Long.MAX_VALUE : MOST_INCIDENTS)
        .map(this::row)
        .forEach(getChildren()::add);
    if (!all.get() && incidents.size() > MOST_INCIDENTS) {
      getChildren()
          .add(
              Widgets.button(
                  language.bind("checklist.history.all", incidents.size()),
                  () -> all.set(true),
                  "#history-all",
                  "small"));
    }
  }

  private Node availability(Uptime uptime) {
    String figure =
        uptime
            .percent()
            .map(percent -> language.format("checklist.history.percent", percent.toPlainString()))
            .orElse("–");
    return new VBox(
        Widgets.label(figure, "availability"),
        Widgets.wrappingLabel(language.format(uptime.describe()), "faint"));
  }

  private Node row(Incident incident) {
    Label what = Widgets.growWidth(Widgets.wrappingLabel(language.format(incident.describe())));
    what.setMaxWidth(Double.MAX_VALUE);
    return Widgets.row(
        10,
        Widgets.dot("toned", incident.tone().style()),
        Widgets.noShrink(Widgets.label(language.format(incident.start(), zone), "faint")),
        what,
        Widgets.button(
            language.bind("ui.cluster.log.show"),
            () -> showLog.accept(incident),
            "small",
            "incident-log"));
  }
}
