package futago.ui.cluster;

import futago.cluster.health.Headline;
import futago.cluster.model.Finding;
import futago.ui.probe.ProbeView;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Segments;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;

/// The column next to the cluster diagram. In order of priority, it shows the selected action, the
/// drills, the selected tab, or the findings, probe results and events.
final class SideColumn extends VBox {

  private final ClusterModel model;
  private final ActionPanel panel;
  private final ProbeView probe;
  private final EventsView events;
  private final Language language;
  private final AttentionView attention;
  private final VBox notice = Widgets.styled(new VBox(8), "#notice-good", "card", "cluster-notice");
  private final ScrollPane cards;
  private final StackPane guest = Widgets.growHeight(new StackPane());
  private final Label reminder =
      Widgets.wrappingLabel("", "#side-reminder", "card", "reminder", "finding-what");
  private final HBox tabRow = new HBox();
  private final Value<Optional<SideTab>> tab = new Value<>(Optional.empty());
  private Optional<Region> embedded = Optional.empty();

  SideColumn(
      ClusterModel model,
      ActionPanel panel,
      ProbeView probe,
      EventsView events,
      Language language) {
    super(8);
    this.model = model;
    this.panel = panel;
    this.probe = probe;
    this.events = events;
    this.language = language;
    attention = new AttentionView(language);
    var all = new VBox(8, attention, probe, notice);
    cards = Widgets.readingPane(all, language.bind("ui.cluster.beside"));
    cards.prefHeightProperty().bind(all.heightProperty());
    guest.setMinSize(0, 0);
    Widgets.setShown(notice, false);
    Widgets.setChildren(this, tabRow, reminder, cards, panel, Widgets.growHeight(events), guest);
    reminder.setMaxWidth(Double.MAX_VALUE);
    reminder
        .textProperty()
        .bind(tab.flatMap(selected -> selected.map(SideTab::reminder).orElse(null)).orElse(""));
    language.observe(
        this::update,
        model.headline(),
        probe.visibleProperty(),
        tab,
        panel.visibleProperty(),
        panel.isBrief(),
        reminder.textProperty());
  }

  void notice(ObservableValue<String> message, Node... more) {
    Label text = Widgets.growWidth(Widgets.wrappingLabel(message, "notice-title", "good"));
    text.setMaxWidth(Double.MAX_VALUE);
    Widgets.setChildren(
        notice,
        Widgets.row(
            8,
            text,
            Widgets.noShrink(
                Widgets.iconOnly(Icon.CLOSE, language.bind("ui.close"), this::dismissNotice))));
    notice.getChildren().addAll(more);
    Widgets.setShown(notice, true);
    update();
  }

  /// Hides the notice, after the user has closed it or started something else.
  void dismissNotice() {
    Widgets.setShown(notice, false);
    update();
  }

  void showEmbedded(Optional<Region> view) {
    embedded = view;
    update();
  }

  /// Offers these tabs next to the event list.
  void setTabs(List<SideTab> tabs) {
    List<Optional<SideTab>> all =
        Stream.concat(Stream.of(Optional.<SideTab>empty()), tabs.stream().map(Optional::of))
            .toList();
    SegmentedButton choice =
        Segments.of(
            all,
            each -> language.bind(each.map(SideTab::title).orElse("ui.cluster.events")),
            tab,
            tab::set);
    for (int i = 0; i < all.size(); i++) {
      choice.getButtons().get(i).setId("tab-" + all.get(i).map(SideTab::id).orElse("events"));
    }
    Widgets.setChildren(tabRow, choice);
    update();
  }

  Optional<SideTab> selected() {
    return tab.get();
  }

  void select(SideTab wanted) {
    tab.set(Optional.of(wanted));
    applyCss();
    Optional.ofNullable(lookup(wanted.firstControl())).orElse(wanted.content()).requestFocus();
  }

  private void update() {
    List<Region> hosted = embedded.or(() -> tab.get().map(SideTab::content)).stream().toList();
    if (!guest.getChildren().equals(hosted)) {
      guest.getChildren().setAll(hosted);
    }
    boolean hosting = !hosted.isEmpty();
    boolean panelFills = panel.isOpen() && !panel.isBrief().getValue();
    Widgets.setShown(tabRow, !tabRow.getChildren().isEmpty() && embedded.isEmpty() && !panelFills);
    Widgets.setShown(reminder, panelFills && !reminder.getText().isEmpty());
    List<Finding> rest = model.headline().get().map(Headline::rest).orElse(List.of());
    attention.show(rest);
    Widgets.setShown(attention, !rest.isEmpty() && !panel.isOpen());
    boolean any = attention.isVisible() || probe.isVisible() || notice.isVisible();
    Widgets.setShown(cards, any && !hosting && !panel.needsFullHeight());
    setVgrow(panel, panelFills ? Priority.ALWAYS : Priority.NEVER);
    Widgets.setShown(guest, hosting && !panelFills);
    Widgets.setShown(events, !panelFills && !hosting);
    events.crowded(any || panel.isOpen());
  }
}
