package futago.ui.talk;

import futago.spec.NodeSpec;
import futago.ui.cluster.PracticeControls;
import futago.ui.cluster.RepairShortcut;
import futago.ui.probe.AvailabilityTimeline;
import futago.ui.probe.ProbeModel;
import futago.ui.talk.TalkPage.Live;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import futago.ui.workshop.Workshop;
import futago.workshop.GuestBookState;
import futago.workshop.NetworkCut;
import futago.workshop.Situation;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.value.ObservableValue;

/// The live part of the talk on a practice cluster. Each slide injects one fault as soon as the
/// cluster is ready for it, and is finished when the guest book shows the result. Use on the JavaFX
/// thread only.
public final class LiveDemo {
  private static final int REPAIR_ATTEMPTS = 3;

  private final Workshop workshop;
  private final ProbeModel probe;
  private final RepairShortcut repair;
  private final Language language;
  private final Value<Set<Live>> finished = new Value<>(Set.of());
  private Optional<Live> current = Optional.empty();

  /// The situation before the talk's first row was written.
  private Optional<Situation> start = Optional.empty();

  private int attempts;

  public LiveDemo(Workshop workshop, ProbeModel probe, RepairShortcut repair, Language language) {
    this.workshop = workshop;
    this.probe = probe;
    this.repair = repair;
    this.language = language;
    workshop.situation().addListener((_, _, _) -> update());
  }

  ObservableValue<GuestBookState> book() {
    return workshop.guestBook().state();
  }

  ReadOnlyObjectProperty<Set<Live>> finished() {
    return finished;
  }

  /// Whether this slide is in progress.
  boolean isRunning(Live slide) {
    return current.equals(Optional.of(slide));
  }

  /// Begins a slide if all earlier ones are finished, so that each fault is injected once.
  void begin(Live slide) {
    if (current.isEmpty() && slide.ordinal() == finished.get().size()) {
      current = Optional.of(slide);
      attempts = 0;
      update();
    }
  }

  private void update() {
    if (current.isEmpty() || workshop.situation().get().isEmpty()) {
      return;
    }
    Live slide = current.get();
    Situation now = workshop.situation().get().orElseThrow();
    if (isDue(slide, now)) {
      attempts++;
      act(slide, now);
    } else if (attempts > 0 && isFinished(slide, start.orElseThrow(), now)) {
      current = Optional.empty();
      finished.set(EnumSet.range(Live.WRITE, slide));
    }
  }

  private boolean isDue(Live slide, Situation now) {
    return switch (slide) {
      case WRITE, POWER_OFF, CUT -> attempts == 0 && now.isHealthy();
      case WRITE_ON_BOTH -> attempts == 0 && now.hasTwoServers();
      case POWER_ON, RECONNECT -> attempts == 0;
      // The cluster refuses a repair while it is still reacting to the reconnection.
      case REPAIR -> attempts < REPAIR_ATTEMPTS && now.server().isPresent() && repair.isPossible();
    };
  }

  private void act(Live slide, Situation now) {
    PracticeControls controls = workshop.controls();
    switch (slide) {
      case WRITE -> {
        start = Optional.of(now);
        probe.start();
        workshop.guestBook().add(now.server().orElseThrow(), language.format("talk.row.first"));
      }
      case POWER_OFF -> controls.power(now.server().orElseThrow(), false);
      case POWER_ON -> {
        probe.stop();
        now.off().forEach(node -> controls.power(node, true));
      }
      case CUT -> controls.cut(NetworkCut.ALL);
      case WRITE_ON_BOTH ->
          now.book()
              .answering()
              .forEach(
                  node -> workshop.guestBook().add(node, language.format("talk.row.on", node)));
      case RECONNECT -> controls.cut(NetworkCut.NONE);
      case REPAIR ->
          now.spec().nodes().stream()
              .map(NodeSpec::name)
              .filter(node -> !now.book().answering().contains(node))
              .findFirst()
              .ifPresent(repair::discard);
    }
  }

  private boolean isFinished(Live slide, Situation first, Situation now) {
    AvailabilityTimeline client = probe.timeline().shown().get();
    return switch (slide) {
      case WRITE -> now.returnsRowsSince(first) && (client.acknowledged() > 0 || !probe.isBusy());
      case POWER_OFF ->
          now.hasMovedSince(first) && ((client.outages() > 0 && !client.down()) || !probe.isBusy());
      case POWER_ON -> now.isHealthy() && !probe.isBusy();
      case CUT -> now.hasTwoServers();
      case WRITE_ON_BOTH -> now.book().hasDiverged();
      case RECONNECT -> now.server().isPresent() && repair.isPossible();
      case REPAIR -> now.isHealthy();
    };
  }
}
