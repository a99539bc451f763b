package futago.ui.build;

import futago.command.Content;
import futago.command.Run;
import futago.engine.Masker;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.text.Message;
import futago.ui.theme.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Runs what an attendee types on a node of a practice cluster. Each line gets a shell of its own,
/// but the user and the working directory stay. Use on the JavaFX thread only.
final class NodeShell {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int MOST_LINES = 5000;
  private static final int LONGEST_LINE = 500;
  private static final String DIRECTORY_MARK = "futago-directory:";

  /// Without a terminal, `crm_mon` must print once. The command comes on standard input, because it
  /// might contain a password.
  private static final String SCRIPT =
      """
      crm_mon() { command crm_mon -1 "$@"; }
      trap 'echo "futago-directory:$(pwd)"' EXIT
      cd "$1" 2>/dev/null
      eval "$(cat)"
      """;

  private static final Pattern SWITCH_USER = Pattern.compile("su +(?:-l? +)?([a-z_][a-z0-9_-]*)");

  /// It would read no statement, and end without a word.
  private static final Pattern INTERACTIVE_PSQL = Pattern.compile("psql( +(-[hpUd] *)?[\\w.]+)*");

  private final NodePaneModel pane;
  private final Shells shells;
  private final Value<String> user = new Value<>("root");
  private final Value<Optional<Thread>> running = new Value<>(Optional.empty());
  private final Value<List<PaneLine>> shown = new Value<>(List.of());
  private final AtomicBoolean isRefreshPending = new AtomicBoolean();
  private volatile String directory = "/";

  NodeShell(NodePaneModel pane, Shells shells) {
    this.pane = pane;
    this.shells = shells;
  }

  ReadOnlyObjectProperty<String> user() {
    return user;
  }

  /// The last command with its output; empty once the page has moved on.
  ReadOnlyObjectProperty<List<PaneLine>> shown() {
    return shown;
  }

  void clear() {
    shown.set(List.of());
  }

  ReadOnlyObjectProperty<Optional<Thread>> running() {
    return running;
  }

  boolean isRunning() {
    return running.get().isPresent();
  }

  void stop() {
    running.get().ifPresent(Thread::interrupt);
  }

  void run(String typed) {
    Masker masker = shells.masker();
    String prompt = user.get().equals("root") ? "# " : user.get() + "$ ";
    PaneLine command = PaneLine.of(PaneLine.COMMAND, prompt + masker.line(typed));
    var printout = new Printout(Optional.of(command), _ -> false);
    pane.lines().add(command);
    if (INTERACTIVE_PSQL.matcher(typed).matches()) {
      show(printout, List.of(new PaneLine(PaneLine.BAD, text -> text.format("ui.prompt.psql"))));
      return;
    }
    Matcher switchUser = SWITCH_USER.matcher(typed);
    Optional<String> nextUser =
        switchUser.matches()
            ? Optional.of(switchUser.group(1))
            : Optional.of("root").filter(_ -> typed.equals("exit"));
    Run run =
        Run.asRoot("bash", "-c", SCRIPT, "bash", directory)
            .as(nextUser.orElse(user.get()))
            .withInput(new Content.Text(nextUser.isPresent() ? ":" : typed))
            .within(TIMEOUT);
    show(printout, List.of());
    running.set(Optional.of(Thread.startVirtualThread(() -> execute(run, printout))));
  }

  private void execute(Run run, Printout printout) {
    Optional<Message> remark;
    Optional<String> confirmedUser = Optional.empty();
    Thread runner = Thread.currentThread();
    try {
      CommandResult result =
          shells
              .nodes()
              .get(pane.node().name())
              .run(run, (stream, line) -> print(runner, printout, stream, line));
      confirmedUser = Optional.of(run.user()).filter(_ -> result.succeeded());
      remark = remarkOn(result);
    } catch (RemoteException e) {
      remark = Optional.of(e.userMessage());
    } catch (InterruptedException _) {
      remark = Optional.of(Message.of("ui.prompt.stopped"));
    }
    List<PaneLine> last =
        remark.map(what -> new PaneLine(PaneLine.BAD, text -> text.format(what))).stream().toList();
    last.forEach(pane.lines()::add);
    Optional<String> now = confirmedUser;
    shells.fxExecutor().execute(() -> finish(printout, last, now));
  }

  private void finish(Printout printout, List<PaneLine> remark, Optional<String> confirmedUser) {
    confirmedUser.ifPresent(user::set);
    running.set(Optional.empty());
    show(printout, remark);
  }

  private Optional<Message> remarkOn(CommandResult result) {
    String error = result.error();
    if (shells.simulated() && (error.contains("not modelled") || error.contains("not found"))) {
      return Optional.of(Message.of("ui.prompt.not-modeled"));
    }
    return Optional.of(Message.of("ui.prompt.status", result.status()))
        .filter(_ -> !result.succeeded());
  }

  /// Lines of a stopped command can still arrive while the next one runs, and are dropped.
  private void print(Thread runner, Printout printout, OutputListener.Stream stream, String raw) {
    if (!runner.isAlive()) {
      return;
    }
    int mark = raw.lastIndexOf(DIRECTORY_MARK);
    if (mark >= 0) {
      directory = raw.substring(mark + DIRECTORY_MARK.length());
    }
    String whole = shells.masker().line(mark < 0 ? raw : raw.substring(0, mark));
    String line = whole.substring(0, Math.min(whole.length(), LONGEST_LINE));
    if (mark != 0 && !line.isBlank() && printout.count() < MOST_LINES) {
      String style = stream == OutputListener.Stream.OUT ? PaneLine.OUT : PaneLine.ERROR;
      printout.add(line, style);
      pane.lines().add(PaneLine.of(style, line));
    }
    if (isRefreshPending.compareAndSet(false, true)) {
      shells.fxExecutor().execute(() -> refresh(runner, printout));
    }
  }

  private void refresh(Thread runner, Printout printout) {
    isRefreshPending.set(false);
    if (running.get().equals(Optional.of(runner))) {
      show(printout, List.of());
      if (printout.count() >= MOST_LINES) {
        stop();
      }
    }
  }

  private void show(Printout printout, List<PaneLine> remark) {
    shown.set(Stream.concat(printout.whole().stream(), remark.stream()).toList());
    pane.refresh();
  }
}
