package futago.ui.diagram;

import futago.cluster.health.Replication;
import futago.ui.theme.Language;
import futago.ui.theme.Scaled;
import futago.ui.theme.Widgets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import javafx.scene.layout.Pane;
import javafx.scene.layout.StackPane;

/// Draws a [Diagram], centered and scaled to the available space.
public final class DiagramView extends StackPane {

  private final BooleanSupplier reducedMotion;
  private final Pane canvas = Widgets.styled(new Pane(), "#diagram", "diagram");
  private final List<HostView> hosts;
  private final ClientView clients;
  private final LinksView links;
  private final WitnessView witness;
  private final FencingView fencing;
  private final WriteView writes;
  private final Scaled scaled = new Scaled(new StackPane(canvas), this::scaleAt);
  private Optional<Diagram> shown = Optional.empty();

  /// The node that alone had the virtual IP last.
  private OptionalInt lastHolder = OptionalInt.empty();

  /// @param clock the nodes' clock
  /// @param reducedMotion whether animations are disabled
  public DiagramView(Language language, InstantSource clock, BooleanSupplier reducedMotion) {

    this.reducedMotion = reducedMotion;
    hosts = List.of(new HostView(language), new HostView(language));
    clients = new ClientView(language, clock);
    links = new LinksView(language);
    witness = new WitnessView(language);
    fencing = new FencingView(language);
    writes = new WriteView(language);
    for (int i = 0; i < hosts.size(); i++) {
      hosts.get(i).relocate(i * (Canvas.WIDTH - Canvas.HOST_WIDTH), Canvas.HOST_TOP);
      hosts.get(i).setMinSize(Canvas.HOST_WIDTH, Canvas.HOST_BOTTOM - Canvas.HOST_TOP);
      hosts.get(i).setMaxSize(Canvas.HOST_WIDTH, Canvas.HOST_BOTTOM - Canvas.HOST_TOP);
    }
    canvas.getChildren().addAll(hosts);
    canvas.getChildren().addAll(links, witness, clients, fencing, writes);
    canvas.setVisible(false);
    getChildren().add(scaled);
    setMinSize(0, 0);
    language.observe(() -> shown.ifPresent(this::draw));
  }

  private double scaleAt(double width, double height) {
    return Math.min(width / Canvas.WIDTH, height / canvasHeight());
  }

  private double canvasHeight() {
    return shown.filter(Diagram::hasFenceDevices).isPresent()
        ? FencingView.BOTTOM
        : Canvas.HOST_BOTTOM;
  }

  public void show(Diagram diagram) {
    // Most polls change nothing.
    if (!shown.equals(Optional.of(diagram))) {
      shown = Optional.of(diagram);
      draw(diagram);
      followAddress(diagram);
    }
  }

  /// Animates a write to the given node, or to the only one that takes writes.
  public void showWrite(Optional<String> node) {
    if (shown.isEmpty() || getScene() == null || reducedMotion.getAsBoolean()) {
      return;
    }
    Diagram diagram = shown.get();
    for (int i = 0; i < hosts.size(); i++) {
      Host host = diagram.hosts().get(i);
      if (host.takesWrites() && node.orElse(host.name()).equals(host.name())) {
        writes.play(i, diagram.links().direction() != Replication.Direction.NONE);
      }
    }
  }

  private void draw(Diagram diagram) {
    if (canvas.getMaxHeight() != canvasHeight()) {
      canvas.setMinSize(Canvas.WIDTH, canvasHeight());
      canvas.setMaxSize(Canvas.WIDTH, canvasHeight());
    }
    canvas.setVisible(true);
    Widgets.toggleStyle(canvas, "outdated", diagram.isStale());
    for (int i = 0; i < hosts.size(); i++) {
      hosts.get(i).show(diagram.hosts().get(i), diagram.address());
    }
    clients.show(diagram);
    links.show(diagram);
    witness.show(diagram);
    fencing.show(diagram);
  }

  private void followAddress(Diagram diagram) {
    int[] holders =
        IntStream.range(0, hosts.size())
            .filter(i -> diagram.hosts().get(i).address() != Host.Resource.ABSENT)
            .toArray();
    if (holders.length == 1) {
      int holder = holders[0];
      if (lastHolder.equals(OptionalInt.of(1 - holder))
          && getScene() != null
          && !reducedMotion.getAsBoolean()) {
        hosts
            .get(holder)
            .receiveAddress(hosts.get(1 - holder).getLayoutX() - hosts.get(holder).getLayoutX());
      }
      lastHolder = OptionalInt.of(holder);
    } else if (holders.length > 1) {
      lastHolder = OptionalInt.empty();
    }
  }
}
