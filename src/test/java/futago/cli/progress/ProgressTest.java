package futago.cli.progress;

import static futago.cli.progress.Events.FIRST;
import static futago.cli.progress.Events.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.RunEvent;
import futago.engine.ShownAction;
import futago.engine.StepOutcome;
import futago.simulator.machine.ManualTimeline;
import futago.slide.TerminalLines;
import futago.text.Texts;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// Tests the progress display of a run, with and without a terminal.
class ProgressTest {
  private final ManualTimeline clock = new ManualTimeline();

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @Test
  void showsWhatEachNodeDoesBelowWhatIsDone() {
    var terminal = new TerminalPicture(80);
    LiveProgress progress = progress(terminal, 80, Style.COLORED, Locale.ENGLISH);
    tell(
        progress,
        Events.runStarted(),
        Events.started(FIRST, "alice"),
        Events.satisfied(FIRST, "alice"),
        Events.started(FIRST, "bob"),
        Events.satisfied(FIRST, "bob"),
        Events.finished(FIRST, StepOutcome.SATISFIED),
        Events.started(SECOND, "alice"),
        Events.missing(SECOND, "alice"),
        Events.started(SECOND, "bob"),
        Events.missing(SECOND, "bob"),
        Events.command(SECOND, "alice", "mount -t ext4 /dev/drbd0 /mnt"),
        Events.command(SECOND, "bob", "sleep 9"),
        Events.progressed(SECOND, "bob", 45.9, 1),
        Events.output(SECOND, "alice", "mounting"),
        Events.output(SECOND, "alice", ""));
    assertThat(terminal.shown())
        .isEqualTo(
            """
            1  DRBD
            [same] 1.1 Create the mount point  12 s
            [....] 1.2 Mount the file system  8 s
                   alice  # mount -t ext4 /dev/drbd0 /mnt
                          | mounting
                   bob    45 %, 1 min 10 s left  # sleep 9\
            """);

    tell(
        progress,
        Events.ended(SECOND, "alice", 0, true),
        Events.ended(SECOND, "bob", 0, true),
        Events.finished(SECOND, StepOutcome.APPLIED),
        Events.runFinished());
    progress.close();
    assertThat(terminal.shown())
        .isEqualTo(
            """
            1  DRBD
            [same] 1.1 Create the mount point  12 s
            [ ok ] 1.2 Mount the file system  12 s\
            """);
  }

  @Test
  void neverIsWiderThanTheTerminal() {
    for (int columns : new int[] {200, 80, 51, 50, 30, 12, 1}) {
      for (Locale locale : new Locale[] {Locale.ENGLISH, Locale.JAPANESE}) {
        var widths = new WidthMeter(columns);
        var progress =
            new LiveProgress(
                widths.stream(),
                () -> columns,
                clock,
                new StepNames(Events.PLAN, Texts.in(locale)),
                Texts.in(locale),
                Style.PLAIN);
        tell(
            progress,
            Events.runStarted(),
            Events.started(SECOND, "alice"),
            Events.missing(SECOND, "alice"),
            Events.command(SECOND, "alice", "長いコマンド ".repeat(40)),
            Events.progressed(SECOND, "alice", 3, 1),
            Events.output(SECOND, "alice", "出力 ".repeat(100)));
        assertThat(widths.widest()).isLessThanOrEqualTo(Math.max(1, columns - 1));
      }
    }
  }

  @Test
  void onANarrowTerminalOneLineHasToDo() {
    var terminal = new TerminalPicture(30);
    LiveProgress progress = progress(terminal, 30, Style.PLAIN, Locale.ENGLISH);
    tell(
        progress,
        Events.started(SECOND, "alice"),
        Events.command(SECOND, "alice", "mount"),
        Events.progressed(SECOND, "alice", 20, 1));
    assertThat(terminal.shown()).isEqualTo("1  DRBD\n1.2 20 %, 1 min 10 s left Mo~");
  }

  @Test
  void aFloodOfOutputIsNotDrawnLineByLine() {
    var terminal = new TerminalPicture(80);
    LiveProgress progress = progress(terminal, 80, Style.PLAIN, Locale.ENGLISH);
    tell(progress, Events.started(SECOND, "alice"), Events.command(SECOND, "alice", "yes"));
    for (int i = 0; i < 1000; i++) {
      clock.pass(Duration.ofNanos(190_000));
      progress.onEvent(Events.output(SECOND, "alice", "line " + i));
    }
    assertThat(terminal.shown()).contains("| line").doesNotContain("| line 999");
    clock.pass(Duration.ofSeconds(1));
    progress.onEvent(Events.output(SECOND, "alice", "the last"));
    assertThat(terminal.shown()).contains("| the last");
  }

  private LiveProgress progress(TerminalPicture terminal, int columns, Style style, Locale locale) {
    Texts texts = Texts.in(locale);
    return new LiveProgress(
        terminal.stream(), () -> columns, clock, new StepNames(Events.PLAN, texts), texts, style);
  }

  /// Sends the events, advancing the clock by one second before each.
  private void tell(LiveProgress progress, RunEvent... events) {
    for (RunEvent event : events) {
      clock.pass(Duration.ofSeconds(1));
      progress.onEvent(event);
    }
  }

  /// Measures what is drawn in columns rather than characters.
  private static final class WidthMeter {
    private final java.io.ByteArrayOutputStream bytes = new java.io.ByteArrayOutputStream();
    private final int columns;

    WidthMeter(int columns) {
      this.columns = columns;
    }

    java.io.PrintStream stream() {
      return new java.io.PrintStream(bytes, true, java.nio.charset.StandardCharsets.UTF_8);
    }

    /// Returns the width of the widest line, ignoring the stage heading, which is allowed to wrap.
    int widest() {
      String text =
          bytes
              .toString(java.nio.charset.StandardCharsets.UTF_8)
              .replaceAll("\r|\u001b\\[[KA]", "\n");
      assertThat(text.lines()).as("at " + columns + " columns").hasSizeGreaterThan(1);
      return text.lines().skip(1).mapToInt(TerminalLines::width).max().orElseThrow();
    }
  }

  @Test
  void aLineForEachEventThatIsWorthOne() {
    tell(
        false,
        Events.runStarted(),
        Events.started(FIRST, "alice"),
        Events.satisfied(FIRST, "alice"),
        Events.finished(FIRST, StepOutcome.SATISFIED),
        Events.started(SECOND, "alice"),
        Events.missing(SECOND, "alice"),
        Events.started(SECOND, "bob"),
        Events.satisfied(SECOND, "bob"),
        Events.command(SECOND, "alice", "sh -c 'a\n  b'"),
        Events.output(SECOND, "alice", "not shown"),
        Events.ended(SECOND, "alice", 7, true),
        Events.action(SECOND, "bob", new ShownAction.Write("/etc/a")),
        Events.ended(SECOND, "bob", 0, false),
        Events.finished(SECOND, StepOutcome.APPLIED),
        Events.runFinished());
    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo(
            """
            pgha on alice, bob. Steps: 3
            [same] 1.1 Create the mount point  12 s
            [....] 1.2 Mount the file system  [drbd.mount]
                   alice: /mnt does not exist
                   alice: # sh -c 'a; b'
                   alice: exit status 7, 1.2 s
                   bob: write /etc/a
                   bob: unchanged, 1.2 s
            [ ok ] 1.2 Mount the file system  12 s
            """);
  }

  @Test
  void verboseShowsWhatTheCommandsPrint() {
    tell(
        true,
        Events.command(SECOND, "alice", "ls"),
        Events.output(SECOND, "alice", "a file"),
        Events.ended(SECOND, "alice", 0, true));
    assertThat(out.toString(StandardCharsets.UTF_8)).contains("alice: | a file");
  }

  @Test
  void aLongActionSaysNowAndThenHowFarItIs() {
    PlainProgress progress = progress(false);
    progress.onEvent(Events.command(SECOND, "alice", "sync"));
    for (int second = 0; second < 25; second++) {
      progress.onEvent(Events.progressed(SECOND, "alice", second * 4, second));
    }
    assertThat(out.toString(StandardCharsets.UTF_8).lines().filter(line -> line.contains("%")))
        .containsExactly(
            "       alice: 0 %, 1 min 10 s left",
            "       alice: 40 %, 1 min 10 s left", "       alice: 80 %, 1 min 10 s left");
  }

  private void tell(boolean verbose, RunEvent... events) {
    PlainProgress progress = progress(verbose);
    for (RunEvent event : events) {
      progress.onEvent(event);
    }
  }

  private PlainProgress progress(boolean verbose) {
    Texts texts = Texts.in(Locale.ENGLISH);
    return new PlainProgress(
        new PrintStream(out, true, StandardCharsets.UTF_8),
        new StepNames(Events.PLAN, texts),
        texts,
        Style.PLAIN,
        verbose);
  }
}
