package futago.ui.talk;

import futago.practice.workshop.Situation;
import futago.text.Message;
import futago.ui.cluster.DiagramModel;
import futago.ui.diagram.Diagram;
import futago.ui.probe.ProbeModel;
import futago.ui.talk.TalkPage.Live;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import futago.ui.workshop.Recovery;
import futago.ui.workshop.Workshop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Runs the moves of one slide at a time on a practice cluster. Use on the JavaFX thread only.
public final class LiveDemo {
  private final Workshop workshop;
  private final ProbeModel probe;
  private final DiagramModel diagram;
  private final LiveScript script;
  private final Improvisation improvisation;
  private final Value<Message> waitingFor = new Value<>(Message.of("workshop.recovery.checking"));
  private Optional<Run> current = Optional.empty();
  private Consumer<Message> failedOutsideScript = _ -> {};

  /// The moves are chosen at the first observation after the click.
  private static final class Run {
    private final Function<Situation, List<Move>> choice;
    private final Consumer<Situation> done;
    private final Consumer<List<Message>> failed;
    private Optional<Deque<Move>> moves = Optional.empty();

    Run(
        Function<Situation, List<Move>> choice,
        Consumer<Situation> done,
        Consumer<List<Message>> failed) {
      this.choice = choice;
      this.done = done;
      this.failed = failed;
    }
  }

  public LiveDemo(Workshop workshop, ProbeModel probe, DiagramModel diagram, Language language) {
    this.workshop = workshop;
    this.probe = probe;
    this.diagram = diagram;
    improvisation = new Improvisation(workshop);
    script = new LiveScript(workshop, probe, language);
    workshop
        .situation()
        .addListener((_, _, now) ->
            current.ifPresent(run -> now.ifPresent(situation -> advance(run, situation))));
    workshop.controls().failure().addListener((_, _, why) -> why.ifPresent(this::fail));
    workshop.recovery().failure().addListener((_, _, why) -> why.ifPresent(this::fail));
    workshop
        .guestBook()
        .error()
        .addListener((_, _, error) -> {
          if (!error.isEmpty()) {
            fail(Message.of("workshop.book.failed", error));
          }
        });
  }

  boolean canProtect() {
    return workshop.recommendedProtection().isPresent();
  }

  boolean isChangingProtection() {
    return workshop.isChangingProtection();
  }

  void onFailureOutsideScript(Consumer<Message> listener) {
    failedOutsideScript = listener;
  }

  Improvisation improvisation() {
    return improvisation;
  }

  DiagramModel diagram() {
    return diagram;
  }

  /// The current diagram, without anything that an earlier pass has left.
  Optional<Diagram> picture() {
    return diagram
        .diagram()
        .get()
        .map(each ->
            workshop.recovery().awaitsReset() ? each.withoutHistory() : each.withoutEstimate());
  }

  ReadOnlyObjectProperty<Message> waitingFor() {
    return waitingFor;
  }

  boolean isRunning() {
    return current.isPresent();
  }

  void run(Live slide, Consumer<LiveScript.Outcome> done, Consumer<List<Message>> failed) {
    start(
        new Run(
            now -> script.movesOf(slide, now),
            end -> done.accept(script.outcomeOf(slide, end)),
            failed));
  }

  /// Makes the cluster healthy for a slide that inspects it.
  void prepare(Runnable done, Consumer<List<Message>> failed) {
    start(new Run(_ -> script.preparation(), _ -> done.run(), failed));
  }

  /// Stops waiting for the slide. The cluster stays as it is, but a reset continues.
  void abandon() {
    if (current.isPresent()) {
      current = Optional.empty();
      workshop.recovery().cancel();
      continueReset();
    }
  }

  /// Begins to restore a clean, healthy cluster in the background.
  void reset() {
    improvisation.end();
    workshop.recovery().requestReset();
  }

  void continueReset() {
    if (workshop.recovery().awaitsReset()) {
      reset();
    }
  }

  /// Undoes the last fault in the background.
  void heal() {
    improvisation.end();
    if (!workshop.recovery().awaitsReset()) {
      workshop.recovery().request(Recovery.Goal.HEALTHY);
    }
  }

  /// Stops the test client without a result.
  void stopClient() {
    probe.close();
  }

  /// Removes what would contradict the next slide: lost rows and an earlier measurement.
  void clearResults() {
    workshop.guestBook().forgetLost();
    probe.forget();
  }

  /// Leaves the cluster to the user.
  void release() {
    abandon();
    workshop.recovery().cancel();
  }

  private void start(Run run) {
    improvisation.end();
    waitingFor.set(Message.of("workshop.recovery.checking"));
    current = Optional.of(run);
  }

  private void advance(Run run, Situation now) {
    if (run.moves.isEmpty()) {
      run.moves = Optional.of(new ArrayDeque<>(run.choice.apply(now)));
    }
    for (Deque<Move> moves = run.moves.get(); !moves.isEmpty(); moves.removeFirst()) {
      Optional<Message> wait = moves.getFirst().advance(now);
      if (wait.isPresent()) {
        waitingFor.set(wait.get());
        return;
      }
    }
    current = Optional.empty();
    run.done.accept(now);
  }

  private void fail(Message why) {
    Optional<Run> failed = current;
    current = Optional.empty();
    failed.ifPresentOrElse(
        run -> run.failed.accept(List.of(why)), () -> failedOutsideScript.accept(why));
  }
}
