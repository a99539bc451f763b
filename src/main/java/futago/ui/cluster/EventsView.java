package futago.ui.cluster;

import futago.cluster.model.ClusterStatus;
import futago.spec.Advice;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The card next to the diagram: the event list, and a warning about missing protection.
final class EventsView extends VBox {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");
  private static final DateTimeFormatter DAY_AND_TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'\n'HH:mm:ss");
  private static final int ROWS = 60;

  private final ClusterModel model;
  private final Language language;
  private final ZoneId zone;
  private final Label age = Widgets.noShrink(Widgets.label("", "#cluster-age", "faint"));
  private final VBox events = Widgets.styled(new VBox(7), "#cluster-events");

  private final Value<Boolean> crowded = new Value<>(false);

  EventsView(ClusterModel model, Language language, ZoneId zone, Runnable protection) {
    super(6);
    this.model = model;
    this.language = language;
    this.zone = zone;
    ScrollPane eventPane = Widgets.readingPane(events, language.bind("ui.cluster.events"));
    eventPane.setMinHeight(40);
    eventPane.setPrefHeight(40);
    Label usage =
        Widgets.wrappingLabel(
            language.bindText(this::usage, model.usage(), model.age()), "#cluster-usage", "remedy");
    Widgets.setChildren(
        this,
        Widgets.showWhen(new VBox(6, usage, rule()), usage.textProperty().isNotEmpty()),
        Widgets.row(
            10,
            Widgets.label(language.bind("ui.cluster.events"), "section-title"),
            Widgets.spacer(),
            age),
        Widgets.growHeight(eventPane));
    Advice advice = Advice.of(model.spec());
    if (!advice.isSafe()) {
      // The notice says which failures the cluster survives, which is true only while it is
      // healthy.
      getChildren()
          .add(
              Widgets.showWhen(
                  fencing(advice, protection),
                  Bindings.createBooleanBinding(
                      () ->
                          !crowded.get()
                              && model
                                  .latest()
                                  .get()
                                  .filter(each -> each.health().healthy())
                                  .isPresent(),
                      crowded,
                      model.latest())));
    }
    Widgets.styled(this, "card", "cluster-side");
    language.observe(this::age, model.age());
    language.observe(this::events, model.observedEvents(), model.history());
  }

  /// Sets whether more important content needs the space.
  void crowded(boolean now) {
    crowded.set(now);
  }

  private String usage() {
    var lines = new ArrayList<String>();
    model
        .status()
        .flatMap(ClusterStatus::dataDisk)
        .ifPresent(disk ->
            lines.add(
                language.format(
                    "ui.cluster.usage.disk",
                    language.kib(disk.availableBytes() / 1024),
                    language.kib(disk.sizeBytes() / 1024))));
    model
        .usage()
        .get()
        .ifPresent(usage -> {
          lines.add(
              language.format("ui.cluster.usage.size", language.kib(usage.databaseBytes() / 1024)));
          lines.add(
              language.format(
                  "ui.cluster.usage.connections", usage.connections(), usage.maxConnections()));
        });
    return String.join("\n", lines);
  }

  private Region fencing(Advice advice, Runnable protection) {
    Hyperlink link = Widgets.link("", protection, "#fencing-remedy");
    link.textProperty().bind(language.bind("ui.cluster.fencing.link"));
    Label survives =
        Widgets.wrappingLabel(
            language.bindText(() -> language.format(advice.survives())), "fencing-text");
    VBox notice = Widgets.styled(new VBox(4, survives, link), "fencing");
    notice.setMinHeight(USE_PREF_SIZE);
    return notice;
  }

  private static Region rule() {
    return Widgets.styled(new Region(), "rule");
  }

  private void age() {
    age.setText(
        model
            .age()
            .get()
            .map(old -> language.format("ui.cluster.age", Long.toString(old.toSeconds())))
            .orElse(""));
  }

  private void events() {
    events.getChildren().clear();

    List<EventEntry> all = model.events();
    if (all.isEmpty()) {
      events
          .getChildren()
          .add(Widgets.wrappingLabel(language.format("ui.cluster.events.none"), "faint"));
      return;
    }
    all.stream().limit(ROWS).map(this::row).forEach(events.getChildren()::add);
  }

  private HBox row(EventEntry entry) {
    ZonedDateTime moment = entry.when().atZone(zone);
    boolean today = moment.toLocalDate().equals(model.lastSeen().atZone(zone).toLocalDate());
    String time = (today ? TIME : DAY_AND_TIME).format(moment);
    Label when = Widgets.noShrink(Widgets.label(time, "event-time"));
    Label what =
        Widgets.wrappingLabel(language.format(entry.what()), "event", entry.tone().style());
    HBox.setHgrow(what, Priority.ALWAYS);
    return new HBox(10, when, what);
  }
}
