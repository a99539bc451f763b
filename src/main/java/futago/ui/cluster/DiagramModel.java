package futago.ui.cluster;

import futago.cluster.client.ProbeResult;
import futago.cluster.model.Tone;
import futago.cluster.model.Usage;
import futago.practice.workshop.GuestBookState;
import futago.text.Message;
import futago.ui.diagram.Diagram;
import futago.ui.diagram.DiagramBuilder;
import futago.ui.diagram.Faults;
import futago.ui.diagram.NodeTables;
import futago.ui.diagram.Observation;
import futago.ui.probe.Downtime;
import futago.ui.probe.ProbeModel;
import futago.ui.theme.Value;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.value.ObservableValue;

/// Keeps the live diagram up to date with the status, the test client, the guest book and the
/// injected faults. Use on the JavaFX thread only.
public final class DiagramModel {
  private final ClusterModel cluster;
  private final ProbeModel probe;
  private final Optional<PracticeControls> controls;
  private final Downtime downtime;
  private final InstantSource clock;
  private final Value<Optional<Diagram>> diagram = new Value<>(Optional.empty());
  private final List<Consumer<Optional<String>>> writeListeners = new ArrayList<>();
  private Optional<ObservableValue<GuestBookState>> book = Optional.empty();
  private NodeTables tables = NodeTables.NONE;

  /// @param controls the fault controls of a practice cluster
  /// @param clock the nodes' clock
  /// @param speed the nodes' seconds per real second
  public DiagramModel(
      ClusterModel cluster,
      ProbeModel probe,
      Optional<PracticeControls> controls,
      InstantSource clock,
      double speed) {
    this.cluster = cluster;
    this.probe = probe;
    this.controls = controls;
    this.clock = clock;
    downtime = new Downtime(probe, cluster.outages(), cluster.history(), clock, speed);
    Stream.of(
            cluster.latest(),
            cluster.faults(),
            cluster.phase(),
            cluster.usage(),
            downtime.reading(),
            probe.state())
        .forEach(source -> source.addListener((_, _, _) -> update()));
    probe
        .timeline()
        .shown()
        .addListener((_, before, now) -> {
          update();
          if (now.outages() > 0
              && !now.down()
              && (before.down() || now.outages() > before.outages())) {
            cluster.noteMeasuredOutage(clock.instant(), Duration.ofMillis(now.lastOutageMillis()));
          }
          if (now.acknowledged() > before.acknowledged()) {
            writeListeners.forEach(listener -> listener.accept(Optional.empty()));
          }
        });
  }

  /// Draws the rows of this guest book once it has been read.
  public void follow(ObservableValue<GuestBookState> state) {
    book = Optional.of(state);
    state.addListener((_, before, now) -> {
      update();
      now.known().stream()
          .filter(entry -> before.reads() > 0 && !before.known().contains(entry))
          .forEach(entry ->
              writeListeners.forEach(listener -> listener.accept(Optional.of(entry.node()))));
    });
  }

  /// The current diagram; empty until a node responds.
  public ReadOnlyObjectProperty<Optional<Diagram>> diagram() {
    return diagram;
  }

  /// Adds a listener for each committed write. It receives the node, if that is known.
  public void addWriteListener(Consumer<Optional<String>> listener) {
    writeListeners.add(listener);
  }

  /// The nodes' clock.
  public InstantSource clock() {
    return clock;
  }

  /// Marks the diagram as stale if the polls have stopped. Call it every second.
  public void tick() {
    cluster.tick();
  }

  Downtime downtime() {
    return downtime;
  }

  NodeTables tables() {
    return tables;
  }

  private Verdict.Clients clients() {
    if (downtime.reading().get().since().isPresent()) {
      return Verdict.Clients.BLOCKED;
    }
    return downtime.isDecidedByClient() ? Verdict.Clients.WRITING : Verdict.Clients.UNKNOWN;
  }

  private void update() {
    cluster.setClients(clients());
    cluster.latest().get().ifPresent(this::update);
  }

  private void update(Observation seen) {
    Faults faults = cluster.faults().get();
    GuestBookState read = book.map(ObservableValue::getValue).orElse(GuestBookState.UNREAD);
    tables = tables.after(read, seen.status(), faults);
    // The user's own database is read only while the SQL tab is open, so its rows could be old.
    var builder =
        new DiagramBuilder(
            cluster.spec(),
            seen,
            faults,
            Optional.of(tables).filter(_ -> controls.isPresent()),
            cluster.usage().get().map(Usage::databaseBytes));
    var client =
        new DiagramBuilder.Client(downtime.reading().get(), downtime.isDecidedByClient(), tally());
    diagram.set(
        Optional.of(builder.build(client, cluster.phase().get() == ClusterModel.Phase.STALE)));
  }

  private Optional<Diagram.Tally> tally() {
    if (probe.state().get() instanceof ProbeModel.State.Finished(ProbeResult result)) {
      return Optional.of(
              new Diagram.Tally(
                  Message.of("diagram.tally.lost", result.lost()),
                  Message.of("diagram.tally.of", result.acknowledged()),
                  result.lost() == 0 ? Tone.GOOD : Tone.BAD))
          .filter(_ -> downtime.reading().get().measured());
    }
    return Optional.of(
            new Diagram.Tally(
                Message.of("diagram.tally.writing", probe.timeline().shown().get().acknowledged()),
                Message.of("diagram.tally.writing.detail"),
                Tone.BUSY))
        .filter(_ -> probe.isBusy());
  }
}
