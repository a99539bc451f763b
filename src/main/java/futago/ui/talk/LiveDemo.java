package futago.ui.talk;

import futago.practice.workshop.GuestBookState;
import futago.practice.workshop.NetworkCut;
import futago.practice.workshop.Situation;
import futago.spec.NodeSpec;
import futago.text.Message;
import futago.ui.cluster.PracticeControls;
import futago.ui.cluster.RepairShortcut;
import futago.ui.probe.AvailabilityTimeline;
import futago.ui.probe.ProbeModel;
import futago.ui.talk.TalkPage.Live;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import futago.ui.workshop.Workshop;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;

/// The live part of the talk on a practice cluster. Each slide injects one fault as soon as the
/// cluster is ready for it, and is finished when the guest book shows the result. Use on the JavaFX
/// thread only.
public final class LiveDemo {
  private static final int REPAIR_ATTEMPTS = 3;
  private static final int READS_BETWEEN_REPAIRS = 8;

  private final Workshop workshop;
  private final ProbeModel probe;
  private final RepairShortcut repair;
  private final Language language;
  private final Value<Set<Live>> finished = new Value<>(Set.of());
  private final Value<Optional<Live>> current = new Value<>(Optional.empty());

  /// The situation in which the current slide last acted.
  private Optional<Situation> acted = Optional.empty();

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

  /// Whether this slide is in progress.
  boolean isRunning(Live slide) {
    return current.get().equals(Optional.of(slide));
  }

  /// Why the current slide cannot finish, if a command has failed.
  Optional<Message> problem() {
    String notCommitted = workshop.guestBook().error().get();
    return workshop
        .controls()
        .failure()
        .get()
        .or(
            () ->
                Optional.of(Message.of("workshop.book.failed", notCommitted))
                    .filter(_ -> !notCommitted.isEmpty()));
  }

  /// The values on which the progress of a slide depends.
  Stream<ObservableValue<?>> inputs() {
    return Stream.of(
        finished, current, workshop.controls().failure(), workshop.guestBook().error());
  }

  /// Begins a slide unless it is finished, so that paging back and forth injects no fault twice.
  void begin(Live slide) {
    if (!finished.get().contains(slide) && !isRunning(slide)) {
      repeat(slide);
    }
  }

  /// Begins a slide, whatever happened before.
  void repeat(Live slide) {
    current.set(Optional.of(slide));
    acted = Optional.empty();
    attempts = 0;
    update();
  }

  /// Stops waiting, and ends the measurement so that its result can be shown.
  void end() {
    current.set(Optional.empty());
    probe.stop();
  }

  /// Allows another pass, as after a rehearsal.
  void reset() {
    end();
    finished.set(Set.of());
  }

  private void update() {
    if (current.get().isEmpty() || workshop.situation().get().isEmpty()) {
      return;
    }
    Live slide = current.get().orElseThrow();
    Situation now = workshop.situation().get().orElseThrow();
    if (isDue(slide, now)) {
      attempts++;
      acted = Optional.of(now);
      act(slide, now);
    } else if (acted.filter(then -> isFinished(slide, then, now)).isPresent()) {
      finished.set(EnumSet.range(Live.WRITE, slide));
      current.set(Optional.empty());
    }
  }

  private boolean isDue(Live slide, Situation now) {
    return switch (slide) {
      case WRITE, POWER_OFF, CUT -> attempts == 0 && now.isHealthy();
      case WRITE_ON_BOTH -> attempts == 0 && now.hasTwoServers();
      case POWER_ON, RECONNECT -> attempts == 0;
      // The cluster refuses a repair while it is still reacting to the reconnection.
      case REPAIR ->
          attempts < REPAIR_ATTEMPTS
              && acted.stream()
                  .allMatch(
                      then -> now.book().reads() > then.book().reads() + READS_BETWEEN_REPAIRS)
              && now.server().isPresent()
              && repair.isPossible();
    };
  }

  private void act(Live slide, Situation now) {
    PracticeControls controls = workshop.controls();
    switch (slide) {
      case WRITE -> {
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

  private boolean isFinished(Live slide, Situation then, Situation now) {
    AvailabilityTimeline client = probe.timeline().shown().get();
    return switch (slide) {
      case WRITE -> now.returnsRowsSince(then) && (client.acknowledged() > 0 || !probe.isBusy());
      case POWER_OFF ->
          now.server().isPresent()
              && !now.server().equals(then.server())
              && ((client.outages() > 0 && !client.down()) || !probe.isBusy());
      case POWER_ON -> now.isHealthy() && !probe.isBusy();
      case CUT -> now.hasTwoServers();
      case WRITE_ON_BOTH -> now.book().hasDiverged();
      case RECONNECT -> now.server().isPresent() && repair.isPossible();
      case REPAIR -> now.isHealthy();
    };
  }
}
