package futago.ui.talk;

import futago.cluster.reading.ClusterNodes;
import futago.text.Message;
import futago.ui.build.WorkModel;
import futago.ui.talk.TalkPage.Build;
import futago.ui.talk.TalkPage.Concept;
import futago.ui.talk.TalkPage.Live;
import futago.ui.theme.Value;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectProperty;

/// The position in the talk, and what a click does there. Use on the JavaFX thread only.
public final class TalkModel {
  /// Earlier clicks are ignored, so that pressing twice skips nothing.
  private static final Duration BEFORE_SKIPPING = Duration.ofSeconds(10);

  private final WorkModel work;
  private final TalkScript script;
  private final BuildDemo build;
  private final Optional<LiveDemo> live;
  private final TalkProgress progress;
  private final Optional<Runnable> renewHosts;
  private final InstantSource clock;
  private final Value<Boolean> brief;
  private final Value<Long> changes = new Value<>(0L);

  /// What the next click does.
  enum Click {
    TURN,
    RUN,
    /// The steps would change real hosts, so a click turns the page and only Enter runs them.
    TURN_WITHOUT_RUNNING,
    /// The slide has failed, so a click turns the page and Enter tries again.
    TURN_AFTER_FAILURE,
    WAIT,
    SKIP,
    END
  }

  /// @param live the live demo of a practice cluster; empty for the user's own hosts
  /// @param renewHosts starts to replace the hosts by fresh ones; present in a simulation
  /// @param clock the speaker's clock
  /// @param fxExecutor schedules a task on the JavaFX thread
  public TalkModel(
      WorkModel work,
      ClusterNodes nodes,
      Optional<LiveDemo> live,
      TalkProgress progress,
      Optional<Runnable> renewHosts,
      InstantSource clock,
      Executor fxExecutor) {
    this.work = work;
    this.live = live;
    this.progress = progress;
    this.renewHosts = renewHosts;
    this.clock = clock;
    script =
        new TalkScript(
            work.slides().plan(), live.isPresent(), live.filter(LiveDemo::canProtect).isPresent());
    build = new BuildDemo(work, nodes, fxExecutor);
    brief = new Value<>(progress.brief.orElse(offersBriefVersion()));
    brief.addListener((_, _, now) -> {
      progress.brief = Optional.of(now);
      changed();
    });
    progress.page = script.equivalentOf(progress.page, brief.get());
    live.ifPresent(demo -> demo.waitingFor().addListener((_, _, _) -> changed()));
    live.ifPresent(demo -> demo.onFailureOutsideScript(this::improvisationFailed));
  }

  /// A slide of the ten-minute version runs more steps than it shows, which must not happen on the
  /// user's own hosts.
  boolean offersBriefVersion() {
    return live.isPresent() || isBuilt();
  }

  WorkModel work() {
    return work;
  }

  Optional<LiveDemo> live() {
    return live;
  }

  TalkProgress progress() {
    return progress;
  }

  /// Whether the ten-minute version is selected.
  Value<Boolean> brief() {
    return brief;
  }

  /// Changes whenever the page, its progress or the next click does.
  ReadOnlyObjectProperty<Long> changes() {
    return changes;
  }

  TalkPage page() {
    return progress.page;
  }

  List<TalkPage> pages() {
    return script.pages(brief.get());
  }

  /// The slide after the current one.
  Optional<TalkPage> next() {
    List<TalkPage> pages = pages();
    return pages.stream().skip(pages.indexOf(page()) + 1L).findFirst();
  }

  /// What the running slide is waiting for.
  Message waitingFor() {
    return live.filter(LiveDemo::isRunning)
        .map(demo -> demo.waitingFor().get())
        .orElseGet(() -> Message.of("talk.wait.steps"));
  }

  Click click() {
    if (progress.runningSince.isPresent()) {
      return clock.instant().isBefore(progress.runningSince.get().plus(BEFORE_SKIPPING))
          ? Click.WAIT
          : Click.SKIP;
    }
    if (!progress.failure.isEmpty()) {
      return Click.TURN_AFTER_FAILURE;
    }
    if (progress.isFinished(page())) {
      return page() == Concept.CLOSING ? Click.END : Click.TURN;
    }
    return live.isEmpty() && page() instanceof Build slide && !work.isDoneThrough(slide.last())
        ? Click.TURN_WITHOUT_RUNNING
        : Click.RUN;
  }

  /// Handles a click of the presentation remote: runs the slide, or turns the page.
  public void advance() {
    switch (click()) {
      case RUN -> run(live.isPresent());
      case TURN, TURN_WITHOUT_RUNNING, TURN_AFTER_FAILURE, SKIP -> turn(true);
      case WAIT, END -> {}
    }
  }

  /// Runs the steps of the current slide, also on real hosts, or repeats its fault.
  public void run() {
    run(true);
  }

  private void run(boolean mayApply) {
    if (progress.runningSince.isEmpty() && !(page() instanceof Concept)) {
      progress.forget(page());
      progress.failure = List.of();
      progress.improvised = Optional.empty();
      progress.runningSince = Optional.of(clock.instant());
      continueRunning(mayApply);
    }
  }

  private void continueRunning(boolean mayApply) {
    if (progress.awaitsHosts) {
      changed();
      return;
    }
    switch (page()) {
      case Concept _ -> {}
      case Live slide ->
          live.orElseThrow()
              .run(
                  slide,
                  outcome -> finish(() -> progress.outcomes.put(slide, outcome)),
                  this::fail);
      case Build slide -> {
        Runnable steps =
            () -> {
              build.run(
                  slide,
                  mayApply,
                  output -> finish(() -> progress.finish(slide, output, live.isPresent())),
                  this::fail);
              changed();
            };
        live.filter(demo -> isBuilt() || demo.isChangingProtection())
            .ifPresentOrElse(demo -> demo.prepare(steps, this::fail), steps);
      }
    }
    changed();
  }

  /// Whether the speaker can act on the cluster outside the script.
  boolean canImprovise() {
    return page() instanceof Live && isBuilt() && !work.isBusy() && !progress.awaitsHosts;
  }

  /// Interrupts the script, which would undo the fault, and shows the cluster as it is now.
  void improvise(Function<Improvisation, Message> action) {
    LiveDemo demo = live.orElseThrow();
    demo.release();
    progress.pictures.remove(page());
    progress.failure = List.of();
    finish(() -> progress.improvised = Optional.of(action.apply(demo.improvisation())));
  }

  private void improvisationFailed(Message why) {
    progress.improvised = progress.improvised.map(_ -> why);
    changed();
  }

  private void fail(List<Message> why) {
    finish(() -> progress.failure = why);
  }

  private void finish(Runnable record) {
    progress.runningSince = Optional.empty();
    record.run();
    changed();
  }

  /// Turns the page without running anything.
  public void turn(boolean forward) {
    List<TalkPage> pages = pages();
    TalkPage wanted =
        pages.get(Math.clamp(pages.indexOf(page()) + (forward ? 1L : -1L), 0, pages.size() - 1));
    if (wanted == Concept.TITLE) {
      restart();
    } else if (!wanted.equals(page())) {
      leaveSlide(page() == Live.WRITE && wanted == Live.POWER_OFF);
      progress.page = wanted;
      enterSlide();
    }
  }

  /// Returns to the title slide, with a new simulation or a restored lab for the next pass.
  public void restart() {
    leaveSlide(false);
    progress.startPass(clock.instant());
    if (renewHosts.isEmpty() || !(work.isBusy() || work.run().position() > 0)) {
      live.ifPresent(LiveDemo::reset);
    } else if (!progress.awaitsHosts) {
      progress.awaitsHosts = true;
      renewHosts.get().run();
    }
    changed();
  }

  /// Continues where the talk was left, or where the model that this one replaces was.
  public void resume() {
    if (progress.begun.isEmpty()) {
      restart();
    } else if (progress.runningSince.isPresent()) {
      continueRunning(live.isPresent());
    } else {
      live.ifPresent(LiveDemo::continueReset);
      enterSlide();
    }
  }

  /// Stops everything that the talk does to the cluster.
  public void leave() {
    leaveSlide(false);
    live.ifPresent(LiveDemo::release);
    live.map(LiveDemo::improvisation).ifPresent(Improvisation::end);
  }

  private void enterSlide() {
    if (page() == Concept.CLOSING) {
      live.filter(_ -> isBuilt()).ifPresent(LiveDemo::heal);
    } else if (page() != Live.POWER_ON && !progress.isFinished(page())) {
      live.ifPresent(LiveDemo::clearResults);
    }
    changed();
  }

  private void leaveSlide(boolean keepClient) {
    build.abandon();
    live.ifPresent(demo -> {
      if (page() instanceof Live slide
          && progress.isFinished(slide)
          && progress.improvised.isEmpty()) {
        demo.picture()
            .ifPresent(picture ->
                progress.pictures.putIfAbsent(
                    slide, picture.stoppedAt(demo.diagram().clock().instant())));
      }
      demo.abandon();
      if (page() instanceof Live && !keepClient) {
        demo.stopClient();
      }
    });
    progress.runningSince = Optional.empty();
    progress.failure = List.of();
    progress.improvised = Optional.empty();
  }

  private boolean isBuilt() {
    return work.run().next().isEmpty();
  }

  private void changed() {
    changes.set(changes.get() + 1);
  }
}
