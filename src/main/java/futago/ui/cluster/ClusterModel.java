package futago.ui.cluster;

import futago.cluster.health.ClusterHealth;
import futago.cluster.health.Headline;
import futago.cluster.health.History;
import futago.cluster.health.PollMemory;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Tone;
import futago.cluster.model.Usage;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.probe.PolledOutages;
import futago.ui.theme.Value;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;

/// The state behind the cluster view. Use on the JavaFX thread only.
public final class ClusterModel {
  /// An older status is shown as stale. Detecting a dead node takes two seconds.
  private static final Duration MAX_AGE = Duration.ofSeconds(6);

  private static final int KEPT = 200;

  private final ClusterSpec spec;
  private final DiagramBuilder diagramBuilder;
  private final InstantSource clock;
  private final Duration maxAge;
  private final PolledOutages outages;
  private final Value<Phase> phase = new Value<>(Phase.LOADING);
  private final Value<Optional<Diagram>> diagram = new Value<>(Optional.empty());
  private final Value<Optional<Headline>> headline = new Value<>(Optional.empty());
  private final Value<List<EventEntry>> observedEvents = new Value<>(List.of());
  private final Value<History> history = new Value<>(History.NONE);
  private final Value<Optional<Duration>> age = new Value<>(Optional.empty());
  private final Value<Optional<Usage>> usage = new Value<>(Optional.empty());
  private Optional<ClusterStatus> status = Optional.empty();
  private Instant lastSeen;
  private boolean silent;
  private PollMemory past = PollMemory.NONE;

  /// How current the displayed status is.
  public enum Phase {
    /// No poll has finished yet.
    LOADING,
    /// The status is current.
    LIVE,
    /// The status is outdated; no node has responded since.
    STALE,
    /// No node has ever responded.
    SILENT
  }

  /// @param clock the nodes' clock
  /// @param speed the nodes' seconds per real second
  public ClusterModel(ClusterSpec spec, InstantSource clock, double speed) {
    this.spec = spec;
    this.diagramBuilder = new DiagramBuilder(spec);
    this.clock = clock;
    this.maxAge = Duration.ofMillis((long) (MAX_AGE.toMillis() * speed));
    this.lastSeen = clock.instant();
    this.outages = new PolledOutages(maxAge.multipliedBy(3));
  }

  ClusterSpec spec() {
    return spec;
  }

  public ReadOnlyObjectProperty<Phase> phase() {
    return phase;
  }

  /// The latest cluster diagram; empty until a node responds.
  ReadOnlyObjectProperty<Optional<Diagram>> diagram() {
    return diagram;
  }

  /// The current headline; empty before the first poll.
  public ReadOnlyObjectProperty<Optional<Headline>> headline() {
    return headline;
  }

  /// The events that the GUI has observed, newest first.
  ReadOnlyObjectProperty<List<EventEntry>> observedEvents() {
    return observedEvents;
  }

  /// The history that the nodes have recorded, including while the GUI was closed.
  ReadOnlyObjectProperty<History> history() {
    return history;
  }

  /// The size of the databases and the number of connections, while they are known.
  ReadOnlyObjectProperty<Optional<Usage>> usage() {
    return usage;
  }

  void setUsage(Optional<Usage> read) {
    usage.set(read);
  }

  /// Returns the times and descriptions of the events that the GUI has observed, oldest first.
  public List<Map.Entry<Instant, Message>> log() {
    return observedEvents.get().reversed().stream()
        .map(event -> Map.entry(event.when(), event.what()))
        .toList();
  }

  /// Updates the model with the nodes' history.
  public void record(History recorded) {
    history.set(recorded);
  }

  /// Returns the observed and the recorded events together, newest first.
  List<EventEntry> events() {
    Stream<EventEntry> recorded =
        history.get().incidents().reversed().stream()
            .map(
                incident -> new EventEntry(incident.start(), incident.describe(), incident.tone()));
    return Stream.concat(observedEvents.get().stream(), recorded)
        .sorted(Comparator.comparing(EventEntry::when).reversed())
        .toList();
  }

  /// The age of the diagram; empty until a node responds.
  ReadOnlyObjectProperty<Optional<Duration>> age() {
    return age;
  }

  /// The time of the status that the diagram shows.
  Instant lastSeen() {
    return lastSeen;
  }

  /// The latest status in which a node responded, if any.
  public Optional<ClusterStatus> status() {
    return status;
  }

  /// Updates the model with a polled status.
  public void update(ClusterStatus read) {
    silent = !read.anyNodeAnswered();
    past = past.after(read);
    trackOutages(read);

    if (!silent) {
      lastSeen = clock.instant();
      status.ifPresent(before -> add(StatusDiff.between(before, read, lastSeen)));
      status = Optional.of(read);
      diagram.set(Optional.of(diagramBuilder.of(read, past)));
    }
    headline.set(Optional.of(ClusterHealth.of(read, past).headline()));
    tick();
  }

  private void trackOutages(ClusterStatus read) {
    Optional<PollMemory.Serving> serving =
        past.service()
            .filter(each -> read.groupOn().isPresent() && each.seen().equals(read.taken()));
    if (read.partitioned() && read.splitBrain()) {
      outages.splitBrain(read.taken());
    } else if (serving.isPresent()) {
      outages.runs(serving.get().node(), read.taken());
    } else if (!read.partitioned()
        && (read.clientAccess().isFailing()
            || (read.currentView().isPresent() && read.groupOn().isEmpty()))) {
      outages.down(read.taken());
    } else {
      outages.unknown(read.taken());
    }
  }

  /// The database's availability as observed by polling.
  PolledOutages outages() {
    return outages;
  }

  /// Sets the running user action or drill that is expected to cause downtime; empty for none.
  public void setActiveOperation(Optional<Message> what) {
    past = past.runningAction(what);
  }

  /// Adds an event that the GUI itself caused.
  public void addEvent(Message what, Tone tone) {
    add(List.of(new EventEntry(clock.instant(), what, tone)));
  }

  /// Updates the age and the phase.
  void tick() {
    if (diagram.get().isEmpty()) {
      phase.set(silent ? Phase.SILENT : Phase.LOADING);
      return;
    }
    Duration old = Duration.between(lastSeen, clock.instant());
    age.set(Optional.of(old.isNegative() ? Duration.ZERO : old));
    phase.set(silent || old.compareTo(maxAge) > 0 ? Phase.STALE : Phase.LIVE);
    if (phase.get() == Phase.STALE && !silent) {
      headline.set(Optional.of(Headline.outdated(old)));
    }
  }

  private void add(List<EventEntry> more) {
    if (more.isEmpty()) {
      return;
    }
    var all = new ArrayList<>(more.reversed());
    all.addAll(observedEvents.get());
    observedEvents.set(List.copyOf(all.subList(0, Math.min(KEPT, all.size()))));
  }
}
