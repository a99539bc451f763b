package futago.ui.cluster;

import futago.ui.diagram.DiagramView;
import futago.ui.probe.OutageBar;
import futago.ui.probe.ProbeModel;
import futago.ui.probe.ProbeView;
import futago.ui.theme.Columns;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The page of a running cluster: action buttons, headline, cluster diagram and availability
/// timeline. Transient content goes in the side column, so that these never move.
public final class ClusterView extends Columns {

  private final ClusterModel model;
  private final ActionBar bar;
  private final DiagramModel live;
  private final DiagramView diagram;
  private final ActionPanel panel;
  private final SideColumn beside;
  private final Value<Boolean> showsCrmMon = new Value<>(false);
  private final StackPane waiting =
      Widgets.styled(new StackPane(), "#cluster-waiting", "card", "cluster-waiting");

  /// The actions that the view delegates.
  ///
  /// @param report generates a report of the cluster
  /// @param openRow opens the row of the Operations page that has this ID
  /// @param practiceControls the fault controls of a practice cluster
  /// @param logs shows the details of the headline
  public record Callbacks(
      Runnable report,
      Consumer<String> openRow,
      Optional<PracticeControls> practiceControls,
      IncidentLogs logs) {}

  /// @param probe the test client that measures downtime
  /// @param reducedMotion whether animations are disabled
  /// @param clock the current time and the user's time zone
  public ClusterView(
      ClusterModel model,
      ActionModel actions,
      DiagramModel live,
      ProbeModel probe,
      Callbacks callbacks,
      Language language,
      BooleanSupplier reducedMotion,
      Clock clock) {
    super(336);
    this.model = model;
    bar =
        new ActionBar(
            actions,
            new MainButton.Elsewhere(callbacks.openRow(), callbacks.practiceControls()),
            language);
    this.live = live;
    diagram = new DiagramView(language, live.clock(), reducedMotion);
    live.addWriteListener(diagram::showWrite);
    panel = new ActionPanel(actions, callbacks.practiceControls().isPresent(), language);
    var probeView = new ProbeView(probe, language);
    beside =
        new SideColumn(
            model,
            panel,
            probeView,
            new EventsView(
                model, language, clock.getZone(), () -> callbacks.openRow().accept("protection")),
            language);
    Button reportButton =
        Widgets.iconOnly(
            Icon.REPORT,
            language.bind("ui.report.save"),
            callbacks.report(),
            "#cluster-report",
            "tool");
    ObservableValue<Boolean> comparing = actions.awaitingNodeName().map(Optional::isPresent);
    var stage =
        new StackPane(
            Widgets.showWhen(
                new StackPane(
                    Widgets.showWhen(diagram, showsCrmMon.isEqualTo(false)),
                    Widgets.showWhen(new CrmMonView(model, language), showsCrmMon)),
                comparing.map(now -> !now)),
            Widgets.showWhen(
                new SplitBrainComparisonView(actions, live, clock.getZone(), language), comparing),
            waiting);
    var main =
        new VBox(
            8,
            Widgets.row(4, bar, Widgets.spacer(), crmMonToggle(), reportButton),
            new HeadlineView(model, callbacks.logs(), language),
            Widgets.growHeight(stage));
    callbacks
        .practiceControls()
        .ifPresent(switches -> {
          main.getChildren().add(new PracticeControlsView(switches, language));
          switches.off().addListener((_, _, _) -> beside.dismissNotice());
          switches.cut().addListener((_, _, _) -> beside.dismissNotice());
        });
    main.getChildren().add(new OutageBar(probe, model.outages(), live.downtime(), language));
    main.setMinWidth(0);
    fill(
        main,
        Widgets.showWhen(
            beside,
            showsCrmMon
                .isEqualTo(false)
                .or(panel.visibleProperty())
                .or(probeView.visibleProperty())));
    Widgets.styled(this, "cluster-view");
    Widgets.everySecond(this, this::tick);
    ChangeListener<Object> onSelection =
        (_, _, _) -> {
          beside.dismissNotice();
          // Move the focus away, so that a second Enter does not stop the action just started.
          if (!actions.hasSelection() || actions.isBusy()) {
            bar.focus();
          }
        };
    actions.operation().state().addListener(onSelection);
    actions.awaitingNodeName().addListener(onSelection);
    language.observe(this::update, live.diagram(), model.phase());
  }

  private ToggleButton crmMonToggle() {
    ToggleButton toggle =
        Widgets.styled(new ToggleButton("crm_mon"), "#show-crm-mon", "button", "small");
    toggle.setMnemonicParsing(false);
    toggle.selectedProperty().bindBidirectional(showsCrmMon);
    return Widgets.noShrink(toggle);
  }

  /// Shows a success notice in the side column until the user closes it or starts an action.
  public void notice(ObservableValue<String> message, Node... more) {
    showsCrmMon.set(false);
    beside.notice(message, more);
  }

  /// Shows a view in the side column; empty restores the event list.
  public void showInSideColumn(Optional<Region> guest) {
    if (guest.isPresent()) {
      panel.dismiss();
      showsCrmMon.set(false);
    }
    beside.showEmbedded(guest);
  }

  /// Offers these tabs next to the event list.
  public void setSideTabs(List<SideTab> tabs) {
    beside.setTabs(tabs);
  }

  /// The selected tab; empty for the event list.
  public Optional<SideTab> selectedTab() {
    return beside.selected();
  }

  /// Selects one of the tabs.
  public void select(SideTab tab) {
    showsCrmMon.set(false);
    beside.select(tab);
  }

  /// Focuses the first action button.
  public void focus() {
    bar.focus();
  }

  /// Stops the running action, or closes the action panel.
  ///
  /// @return whether the panel was open
  public boolean cancel() {
    return panel.cancel();
  }

  private void tick() {
    model.tick();
    panel.tick();
  }

  private void update() {
    boolean drawn = live.diagram().get().isPresent();
    live.diagram().get().ifPresent(diagram::show);
    waiting.setVisible(!drawn);
    // Remove the progress indicator, because it keeps animating even when invisible.
    waiting.getChildren().clear();
    if (!drawn) {
      Widgets.setChildren(
          waiting,
          model.phase().get() == ClusterModel.Phase.SILENT
              ? Icon.WARNING.of(32)
              : Widgets.spinner(32));
    }
    Widgets.toggleStyle(this, "stale", model.phase().get() == ClusterModel.Phase.STALE);
  }
}
