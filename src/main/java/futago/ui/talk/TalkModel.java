package futago.ui.talk;

import futago.cluster.reading.ClusterNodes;
import futago.ui.build.WorkModel;
import futago.ui.talk.TalkPage.Build;
import futago.ui.talk.TalkPage.Concept;
import futago.ui.talk.TalkPage.Live;
import futago.ui.theme.Value;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.value.ObservableValue;

/// The position in the talk, and what a click does there. Use on the JavaFX thread only.
public final class TalkModel {
  private final WorkModel work;
  private final TalkScript script;
  private final BuildDemo build;
  private final Optional<LiveDemo> live;
  private final Value<Boolean> brief;
  private final Value<TalkPage> page = new Value<>(Concept.TITLE);

  /// What the next click does.
  enum Click {
    TURN,
    RUN,
    /// The steps would change real hosts, so a click turns the page and only Enter runs them.
    TURN_WITHOUT_RUNNING,
    WAIT,
    END
  }

  /// @param live the live demo of a practice cluster; empty for the user's own hosts
  /// @param fxExecutor schedules a task on the JavaFX thread
  public TalkModel(
      WorkModel work, ClusterNodes nodes, Optional<LiveDemo> live, Executor fxExecutor) {
    this.work = work;
    this.live = live;
    script = new TalkScript(work.slides().plan(), live.isPresent());
    build = new BuildDemo(work, nodes, fxExecutor);
    brief = new Value<>(offersBriefVersion());
  }

  /// A slide of the ten-minute version runs more steps than it shows, which must not happen on the
  /// user's own hosts.
  boolean offersBriefVersion() {
    return live.isPresent() || work.run().next().isEmpty();
  }

  WorkModel work() {
    return work;
  }

  BuildDemo build() {
    return build;
  }

  Optional<LiveDemo> live() {
    return live;
  }

  /// Whether the ten-minute version is selected.
  Value<Boolean> brief() {
    return brief;
  }

  ReadOnlyObjectProperty<TalkPage> page() {
    return page;
  }

  List<TalkPage> pages() {
    return script.pages(brief.get());
  }

  /// The slide after the current one.
  Optional<TalkPage> next() {
    List<TalkPage> pages = pages();
    return pages.stream().skip(pages.indexOf(page.get()) + 1L).findFirst();
  }

  /// The values on which [#click] depends.
  ObservableValue<?>[] inputs() {
    return Stream.concat(
            Stream.<ObservableValue<?>>of(page, brief, build.results(), work.run().phase()),
            live.stream().flatMap(LiveDemo::inputs))
        .toArray(ObservableValue<?>[]::new);
  }

  Click click() {
    return switch (page.get()) {
      case Concept concept -> concept == Concept.CLOSING ? Click.END : Click.TURN;
      case Live slide -> live.orElseThrow().isRunning(slide) ? Click.WAIT : Click.TURN;
      case Build slide ->
          switch (build.resultOf(slide).orElse(null)) {
            case BuildDemo.Result.Running _ -> Click.WAIT;
            case BuildDemo.Result.Output _ -> Click.TURN;
            case null, default -> clickBeforeRun(slide);
          };
    };
  }

  private Click clickBeforeRun(Build slide) {
    if (live.isEmpty() && !work.isDoneThrough(slide.last())) {
      return Click.TURN_WITHOUT_RUNNING;
    }
    return work.isBusy() ? Click.WAIT : Click.RUN;
  }

  /// Handles a click of the presentation remote: runs the slide, or turns the page.
  public void advance() {
    switch (click()) {
      case RUN -> run();
      case TURN, TURN_WITHOUT_RUNNING -> turn(true, true);
      case WAIT, END -> {}
    }
  }

  /// Runs the steps of the current slide, also on real hosts, or repeats its fault.
  public void run() {
    if (page.get() instanceof Build slide) {
      build.run(slide);
    } else if (page.get() instanceof Live slide) {
      builtDemo().ifPresent(demo -> demo.repeat(slide));
    }
  }

  /// Turns the page without running anything.
  public void turn(boolean forward) {
    turn(forward, false);
  }

  private void turn(boolean forward, boolean act) {
    List<TalkPage> pages = pages();
    TalkPage wanted =
        pages.get(
            Math.clamp(pages.indexOf(page.get()) + (forward ? 1L : -1L), 0, pages.size() - 1));
    if (act && wanted instanceof Live slide) {
      builtDemo().ifPresent(demo -> demo.begin(slide));
    } else if (wanted == Concept.CLOSING) {
      live.ifPresent(LiveDemo::end);
    } else if (wanted == Concept.TITLE) {
      restart();
    }
    page.set(wanted);
  }

  /// Returns to the title slide.
  public void restart() {
    live.ifPresent(LiveDemo::reset);
    page.set(Concept.TITLE);
  }

  private Optional<LiveDemo> builtDemo() {
    return live.filter(_ -> work.run().next().isEmpty());
  }
}
