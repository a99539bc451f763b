package futago.ui.cluster;

import futago.ui.look.Columns;
import futago.ui.look.Icon;
import futago.ui.look.Language;
import futago.ui.look.Parts;
import futago.ui.look.Scaled;
import futago.ui.probe.OutageBar;
import futago.ui.probe.ProbeModel;
import futago.ui.probe.ProbeView;
import java.time.Clock;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The running cluster: buttons, what happens now, the picture, the strip of outages. All that
/// comes and goes stands beside them, so that they stay where they are.
public final class ClusterView extends Columns {

  private final ClusterModel model;
  private final ActionBar bar;
  private final PictureView picture;
  private final ActionPanel panel;
  private final BesideView beside;
  private final StackPane waiting =
      Parts.called(new StackPane(), "#cluster-waiting", "card", "cluster-waiting");

  /// What it leads to.
  ///
  /// @param report begins a report of the cluster
  /// @param protection shows what would protect it better
  /// @param switches those of simulated nodes
  public record Ways(Runnable report, Runnable protection, Optional<SwitchModel> switches) {}

  /// @param probe a client that measures meanwhile
  /// @param still whether nothing may move on the screen
  /// @param clock what time it is, and where
  public ClusterView(
      ClusterModel model,
      ActionModel actions,
      ProbeModel probe,
      Ways ways,
      Language language,
      BooleanSupplier still,
      Clock clock) {
    super(336);
    this.model = model;
    bar = new ActionBar(actions, language);
    picture = new PictureView(language, still);
    panel = new ActionPanel(actions, model.spec(), language, clock);
    beside =
        new BesideView(
            model,
            panel,
            new ProbeView(probe, language),
            new SideView(model, language, clock.getZone(), ways.protection()),
            language);
    Button paper =
        Parts.button(
            Icon.REPORT.of(18),
            language.saying("ui.report.save"),
            ways.report(),
            "#cluster-report",
            "small",
            "tool");
    var stage = new StackPane(new Scaled(picture, picture::scaleAt), waiting);
    var main =
        new VBox(
            8,
            Parts.row(4, bar, Parts.spring(), paper),
            new NowView(model, language),
            Parts.tall(stage));
    ways.switches()
        .ifPresent(
            switches -> {
              main.getChildren().add(new SwitchRow(switches, language));
              switches.off().addListener((_, _, _) -> beside.read());
              switches.cut().addListener((_, _, _) -> beside.read());
            });
    main.getChildren().add(new OutageBar(probe, model.outages(), language));
    main.setMinWidth(0);
    fill(main, beside);
    Parts.called(this, "cluster-view");
    Parts.everySecond(this, this::tick);
    actions
        .stand()
        .addListener(
            (_, _, stand) -> {
              beside.read();
              // A second Enter must not stop what the first one began.
              if (stand.isEmpty() || stand.get() instanceof ActionState.Running) {
                bar.focus();
              }
            });
    language.follow(this::update, model.picture(), model.phase());
  }

  /// Says something good beside the picture, until the person takes it away or begins something.
  public void notice(ObservableValue<String> words, Node... more) {
    beside.notice(words, more);
  }

  /// Shows that beside the picture; empty for the events.
  public void beside(Optional<Region> guest) {
    guest.ifPresent(_ -> panel.putAway());
    beside.guest(guest);
  }

  /// Gives the focus to the first action.
  public void focus() {
    bar.focus();
  }

  /// Takes away what was said last, or stops what goes on.
  ///
  /// @return whether there was something
  public boolean leave() {
    return panel.leave();
  }

  private void tick() {
    model.tick();
    panel.tick();
  }

  private void update() {
    boolean drawn = model.picture().get().isPresent();
    model.picture().get().ifPresent(picture::show);
    picture.setVisible(drawn);
    waiting.setVisible(!drawn);
    // An indicator that nobody sees would still turn.
    waiting.getChildren().clear();
    if (!drawn) {
      Parts.fill(
          waiting,
          model.phase().get() == ClusterModel.Phase.SILENT
              ? Icon.WARNING.of(32)
              : Parts.turning(32));
    }
    Parts.style(this, "stale", model.phase().get() == ClusterModel.Phase.STALE);
  }
}
