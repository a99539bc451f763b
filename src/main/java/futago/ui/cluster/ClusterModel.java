package futago.ui.cluster;

import futago.cluster.health.Headline;
import futago.cluster.health.History;
import futago.cluster.health.Incident;
import futago.cluster.health.PollMemory;
import futago.cluster.health.ServiceState;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.Tone;
import futago.cluster.model.Usage;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.diagram.Faults;
import futago.ui.diagram.Observation;
import futago.ui.probe.PolledOutages;
import futago.ui.theme.Value;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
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

  private final InstantSource clock;
  private final Duration maxAge;
  private final PolledOutages outages;
  private final Value<Phase> phase = new Value<>(Phase.LOADING);
  private final Value<Optional<Observation>> latest = new Value<>(Optional.empty());
  private final Value<Optional<Headline>> headline = new Value<>(Optional.empty());
  private final Value<List<EventEntry>> observedEvents = new Value<>(List.of());
  private final Value<History> history = new Value<>(History.NONE);
  private final Value<Optional<Duration>> age = new Value<>(Optional.empty());
  private final Value<Optional<Usage>> usage = new Value<>(Optional.empty());
  private final Value<Boolean> building = new Value<>(false);
  private Optional<Headline> assessed = Optional.empty();
  private Optional<Build> build = Optional.empty();
  private final Value<Faults> faults = new Value<>(Faults.NONE);
  private final Value<Tone> tone = new Value<>(Tone.PLAIN);
  private Verdict.Clients clients = Verdict.Clients.UNKNOWN;
  private Instant connectionLost = Instant.MIN;
  private boolean needsBackups;
  private final Map<Instant, Duration> measuredOutages = new HashMap<>();
  private final StatusDiff changes = new StatusDiff();
  private Duration lastInterval = Duration.ZERO;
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

  /// Installation steps that are running or are still to run.
  ///
  /// @param progress what is being built, and the current step
  public record Build(Finding progress, Kind kind) {
    /// What the steps do.
    public enum Kind {
      /// They create a new cluster, which cannot serve clients yet.
      INSTALLING,
      /// They are about to create one, but none is running.
      PAUSED,
      /// They change a cluster that serves clients.
      CHANGING
    }
  }

  /// @param clock the nodes' clock
  /// @param speed the nodes' seconds per real second
  public ClusterModel(ClusterSpec spec, InstantSource clock, double speed) {
    this.spec = spec;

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

  /// The latest status in which a node responded, with its assessment.
  ReadOnlyObjectProperty<Optional<Observation>> latest() {
    return latest;
  }

  /// Whether installation steps explain the cluster's state, so that it is no fault.
  public ReadOnlyObjectProperty<Boolean> building() {
    return building;
  }

  /// The color of the headline.
  ReadOnlyObjectProperty<Tone> tone() {
    return tone;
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
  public ReadOnlyObjectProperty<History> history() {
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
            .map(this::asMeasured)
            .map(
                incident -> new EventEntry(incident.start(), incident.describe(), incident.tone()));
    return Stream.concat(observedEvents.get().stream(), recorded)
        .sorted(Comparator.comparing(EventEntry::when).reversed())
        .toList();
  }

  /// Notes an outage that the test client has measured. The events then give that duration.
  void noteMeasuredOutage(Instant end, Duration length) {
    measuredOutages.put(end.minus(length), length);
  }

  private Incident asMeasured(Incident incident) {
    return measuredOutages.entrySet().stream()
        .filter(outage -> outage.getKey().isBefore(incident.end()))
        .filter(outage -> outage.getKey().plus(outage.getValue()).isAfter(incident.start()))
        .map(outage -> incident.lasting(Math.round(outage.getValue().toMillis() / 1000.0)))
        .findFirst()
        .orElse(incident);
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
    return latest.get().map(Observation::status);
  }

  /// Updates the model with a polled status.
  public void update(ClusterStatus read) {
    silent = !read.anyNodeAnswered();
    past = past.after(read);
    trackOutages(read);

    Observation now = Observation.of(read, past);
    assessed = Optional.of(now.health().headline());
    if (!silent) {
      lastInterval =
          latest.get().isEmpty() ? Duration.ZERO : Duration.between(lastSeen, clock.instant());
      lastSeen = clock.instant();
      add(changes.next(read, lastSeen));
      latest
          .get()
          .flatMap(before -> StatusDiff.fencing(before, now, lastSeen))
          .ifPresent(event -> add(List.of(event)));
      latest.set(Optional.of(now));
    }
    tick();
  }

  /// Sets the installation steps that are running or are still to run; empty for none.
  public void setBuild(Optional<Build> progress) {
    build = progress;
    tick();
  }

  /// The faults that the user has injected, which polling notices only later.
  ReadOnlyObjectProperty<Faults> faults() {
    return faults;
  }

  void setFaults(Faults injected) {
    faults.set(injected);
    if (status().filter(injected::stopActiveNodeOf).isPresent()) {
      outages.down(clock.instant());
    }
    tick();
  }

  void setClients(Verdict.Clients now) {
    if (clients != now) {
      clients = now;
      tick();
    }
  }

  /// Notes that the SQL tab has lost its connection, which outdates the polls that began earlier.
  public void noteLostConnection() {
    connectionLost = clock.instant();
    tick();
  }

  private Verdict.Clients clientsSince(Observation seen) {
    return clients == Verdict.Clients.UNKNOWN && seen.status().taken().isBefore(connectionLost)
        ? Verdict.Clients.DISCONNECTED
        : clients;
  }

  /// Makes missing backups a finding, as they are on any cluster that is not for practice.
  public void expectBackups() {
    needsBackups = true;
  }

  /// Takes over the events and outages of the model that this one replaces.
  public void continueFrom(ClusterModel earlier) {
    observedEvents.set(earlier.observedEvents.get());
    outages.continueFrom(earlier.outages);
    past = earlier.past;
  }

  /// Forgets the events and outages that the GUI has observed.
  public void forgetEvents() {
    observedEvents.set(List.of());
    outages.clear();
  }

  private void trackOutages(ClusterStatus read) {
    switch (faults.get().serviceIn(read)) {
      case UP -> past.service().ifPresent(serving -> outages.runs(serving.node(), read.taken()));
      case DOWN -> outages.down(read.taken());
      case SPLIT -> outages.splitBrain(read.taken());
      case UNKNOWN -> outages.unknown(read.taken());
    }
  }

  /// The database's availability as observed by polling.
  public PolledOutages outages() {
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

  /// Updates the age, the phase and the headline.
  void tick() {
    Duration old = Duration.between(lastSeen, clock.instant());
    if (latest.get().isEmpty()) {
      phase.set(silent ? Phase.SILENT : Phase.LOADING);
    } else {
      // The status can repeat a busy node's earlier answer.
      Instant taken = Collections.min(List.of(lastSeen, status().orElseThrow().taken()));
      Duration shown = Duration.between(taken, clock.instant());
      age.set(Optional.of(shown.isNegative() ? Duration.ZERO : shown));
      phase.set(silent || old.compareTo(toleratedAge()) > 0 ? Phase.STALE : Phase.LIVE);
    }
    building.set(build.filter(this::explainsStatus).isPresent());
    Optional<Verdict> verdict =
        latest
            .get()
            .filter(_ -> !silent && !building.get())
            .map(seen -> new Verdict(spec, seen, faults.get(), clientsSince(seen), needsBackups))
            .filter(each -> phase.get() == Phase.LIVE || each.outageCorrection().isPresent());
    Optional<Headline> shown = verdict.map(Verdict::headline).or(() -> headlineWithoutVerdict(old));
    tone.set(verdict.map(Verdict::tone).or(() -> shown.map(Headline::tone)).orElse(Tone.PLAIN));
    headline.set(shown);
  }

  /// Busy nodes are polled less often, which must not make the headline alternate.
  private Duration toleratedAge() {
    return Duration.ofMillis(
        Math.clamp(3 * lastInterval.toMillis(), maxAge.toMillis(), 5 * maxAge.toMillis()));
  }

  private Optional<Headline> headlineWithoutVerdict(Duration old) {
    if (building.get()) {
      return build.map(each -> new Headline(each.progress(), Tone.BUSY, List.of()));
    }
    return phase.get() == Phase.STALE && !silent ? Optional.of(Headline.outdated(old)) : assessed;
  }

  /// Steps never hide a fault of a cluster that has already served clients.
  private boolean explainsStatus(Build steps) {
    if (status().isEmpty()) {
      return steps.kind() != Build.Kind.PAUSED && !silent;
    }
    ClusterStatus last = status().get();
    boolean isNew = !silent && !last.splitBrain() && !outages.shown().get().down();
    return switch (steps.kind()) {
      case INSTALLING -> isNew;
      case PAUSED -> isNew && !last.hasResources();
      case CHANGING ->
          phase.get() == Phase.LIVE
              && ServiceState.of(last) == ServiceState.UP
              && assessed.filter(now -> ServiceState.toneOf(now, last) != Tone.BAD).isPresent();
    };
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
