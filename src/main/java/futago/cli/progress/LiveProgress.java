package futago.cli.progress;

import futago.engine.RunEvent;
import futago.engine.StepId;
import futago.engine.StepState;
import futago.text.Texts;
import java.io.PrintStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;

/// Shows a run on a terminal. Finished steps scroll up, and a live area below them shows what each
/// node is doing. On a narrow terminal, that area is a single line.
public final class LiveProgress implements Progress {
  /// Limits the redraw rate, because output can arrive far faster than anyone can read it.
  private static final Duration MIN_REDRAW_INTERVAL = Duration.ofMillis(100);

  private static final int NARROW = 50;

  private final Pane pane;
  private final Clock clock;
  private final StepNames names;
  private final Phrases phrases;
  private final ResultLines results;

  /// The results of the running step, which follow its final line.
  private final List<String> pendingResults = new ArrayList<>();

  private final Map<String, NodeLine> nodes = new LinkedHashMap<>();
  private Optional<StepId> step = Optional.empty();
  private Instant stepBegan = Instant.EPOCH;
  private Instant lastRedraw = Instant.EPOCH;
  private int stage;
  private volatile boolean closed;

  /// A node's current activity.
  private record NodeLine(String action, String output, String progress) {
    private static final NodeLine IDLE = new NodeLine("", "", "");

    private NodeLine withOutput(String newOutput) {
      return new NodeLine(action, newOutput.isBlank() ? output : newOutput.strip(), progress);
    }
  }

  /// Draws on the given stream, which must be a terminal.
  ///
  /// @param columns supplies the terminal width, and is called for every redraw
  public LiveProgress(
      PrintStream out,
      IntSupplier columns,
      Clock clock,
      StepNames names,
      Texts texts,
      Style style) {
    this.pane = new Pane(out, columns);
    this.clock = clock;
    this.names = names;
    this.phrases = new Phrases(texts, style);
    this.results = new ResultLines(style);
  }

  /// Starts redrawing every second, so that the elapsed time advances while a command prints
  /// nothing.
  public void startTicker() {
    Thread.ofPlatform().daemon().name("progress-clock").start(this::tick);
  }

  private void tick() {
    try {
      while (!closed) {
        Thread.sleep(Duration.ofSeconds(1));
        redraw();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public synchronized void note(String line) {
    pane.print(line);
  }

  @Override
  public synchronized void onEvent(RunEvent event) {
    switch (event) {
      case RunEvent.RunStarted started ->
          started.nodes().forEach(node -> nodes.put(node, NodeLine.IDLE));
      case RunEvent.Started started -> begin(started);
      case RunEvent.Checked checked -> checked(checked);
      case RunEvent.ActionStarted started ->
          node(started.node(), new NodeLine(phrases.runText().action(started.action()), "", ""));
      case RunEvent.OutputLine line -> {
        pendingResults.addAll(results.of(line));
        node(line.node(), now(line.node()).withOutput(line.line()));
      }
      case RunEvent.Inspected result -> pendingResults.addAll(results.of(result));
      case RunEvent.OutputOmitted _ -> {}
      case RunEvent.Progressed progressed -> {
        NodeLine now = now(progressed.node());
        String far = phrases.runText().progress(progressed.percent(), progressed.left());
        node(progressed.node(), new NodeLine(now.action(), now.output(), far));
      }
      case RunEvent.Delayed delayed ->
          node(delayed.node(), now(delayed.node()).withOutput(phrases.format(delayed.why())));
      case RunEvent.Noticed noticed ->
          pane.print("       " + noticed.node() + ": " + phrases.format(noticed.what()));
      case RunEvent.ActionFinished finished -> nodes.put(finished.node(), NodeLine.IDLE);
      case RunEvent.Verified verified -> nodes.put(verified.node(), NodeLine.IDLE);
      case RunEvent.Failed failed ->
          pane.print(
              "       "
                  + failed.failure().node()
                  + ": "
                  + phrases.style().bad(phrases.format(failed.failure().what())));
      case RunEvent.Finished finished -> finish(finished);
      case RunEvent.RunFinished _ -> pane.clear();
    }
  }

  private void begin(RunEvent.Started started) {
    if (step.equals(Optional.of(started.step()))) {
      return;
    }
    step = Optional.of(started.step());
    stepBegan = clock.instant();
    nodes.replaceAll((_, _) -> NodeLine.IDLE);
    StepNames.Name name = names.of(started.step());
    if (name.stageNumber() != stage) {
      stage = name.stageNumber();
      pane.print(phrases.style().bold(stage + "  " + name.stageTitle()));
    }
  }

  private void checked(RunEvent.Checked checked) {
    switch (checked.state()) {
      case StepState.Satisfied _ -> {}
      case StepState.Missing missing ->
          node(checked.node(), new NodeLine(phrases.format(missing.why()), "", ""));
      case StepState.Conflict conflict ->
          node(
              checked.node(),
              new NodeLine(phrases.runText().conflict(checked.node(), conflict), "", ""));
    }
  }

  private void finish(RunEvent.Finished finished) {
    step = Optional.empty();
    pane.clear();
    pane.print(
        phrases.mark(finished.outcome())
            + " "
            + names.of(finished.step())
            + "  "
            + phrases.style().faint(phrases.duration(finished.duration())));
    pendingResults.forEach(pane::print);
    pendingResults.clear();
  }

  private NodeLine now(String node) {
    return nodes.getOrDefault(node, NodeLine.IDLE);
  }

  private void node(String node, NodeLine line) {
    nodes.put(node, line);
    if (!clock.instant().isBefore(lastRedraw.plus(MIN_REDRAW_INTERVAL))) {
      redraw();
    }
  }

  private synchronized void redraw() {
    lastRedraw = clock.instant();
    if (!closed && step.isPresent()) {
      pane.draw(pane.width() < NARROW ? narrowFrame(step.get()) : frame(step.get()));
    }
  }

  private List<String> frame(StepId now) {
    var lines = new ArrayList<String>();
    String time = "  " + elapsed();
    String title = pane.fit(names.of(now).toString(), 7 + time.length());
    lines.add(phrases.markOfRunning() + " " + title + phrases.style().faint(time));
    int longest = nodes.keySet().stream().mapToInt(String::length).max().orElse(0);
    nodes.forEach((node, line) -> {
      if (!line.equals(NodeLine.IDLE)) {
        String head = "       " + node + " ".repeat(longest - node.length()) + "  ";
        String text =
            line.progress().isEmpty() ? line.action() : line.progress() + "  " + line.action();
        lines.add(phrases.style().bold(head) + pane.fit(text, head.length()));
        if (!line.output().isEmpty()) {
          String indent = " ".repeat(head.length());
          lines.add(indent + phrases.style().faint(pane.fit("| " + line.output(), head.length())));
        }
      }
    });
    return lines;
  }

  private List<String> narrowFrame(StepId now) {
    String progress =
        nodes.values().stream()
            .map(NodeLine::progress)
            .filter(text -> !text.isEmpty())
            .findFirst()
            .orElseGet(this::elapsed);
    return List.of(
        pane.fit(names.of(now).number() + " " + progress + " " + names.of(now).title(), 0));
  }

  private String elapsed() {
    return phrases.duration(
        Duration.ofSeconds(Duration.between(stepBegan, clock.instant()).toSeconds()));
  }

  /// Erases the live area. The lines above it remain.
  @Override
  public synchronized void close() {
    closed = true;
    pane.clear();
  }
}
