package futago.engine;

import futago.command.Action;
import futago.command.EditFile;
import futago.command.FileBatch;
import futago.command.FileScripts;
import futago.command.OnlyIf;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.text.FileErrors;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/// Executes the actions of one step on one node, in order.
final class NodeExecutor {
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);

  private final StepId step;
  private final OutputReader reader;
  private final String node;
  private final MeteredNode remote;
  private final Reporter reporter;
  private final FailureFactory failures;
  private final ConditionWaiter waiter;
  private final HostFiles files;
  private final Rebooter rebooter;
  private final GuardWaiter guardWaiter;
  private final BooleanSupplier stop;
  private int index;

  /// Creates the executor for one step and node.
  ///
  /// @param stop checked before each action; true prevents further commands
  NodeExecutor(Step performed, MeteredNode remote, RunContext context, BooleanSupplier stop) {
    this.step = performed.id();
    this.reader = performed.outputReader();
    this.node = remote.name();
    this.remote = remote;
    this.reporter = context.reporter();
    this.failures = context.failures();
    this.waiter = new ConditionWaiter(context);
    this.files = new HostFiles(step, context);
    this.rebooter = new Rebooter(step, remote, context, stop);
    this.guardWaiter = new GuardWaiter(step, remote, context);
    this.stop = stop;
  }

  /// Waits until the step's guards let it start.
  void await(List<Guard> guards)
      throws StepFailedException, StoppedException, InterruptedException {
    for (Guard guard : guards) {
      guardWaiter.await(guard);
    }
  }

  void perform(List<Action> actions)
      throws StepFailedException, StoppedException, InterruptedException {
    int next = 0;
    while (next < actions.size()) {
      if (stop.getAsBoolean()) {
        throw new StoppedException();
      }
      FileBatch batch = FileBatch.atStartOf(actions.subList(next, actions.size()));
      if (batch.hasSeveralFiles()) {
        write(batch);
        next += batch.files().size();
      } else {
        performAndExplain(actions.get(next++));
      }
    }
  }

  private void performAndExplain(Action action)
      throws StepFailedException, StoppedException, InterruptedException {
    try {
      perform(action);
    } catch (StepFailedException e) {
      // The failure of a conditional action has been explained already.
      boolean own = e.failure().action().equals(Optional.of(reporter.masker().shown(action)));
      throw own ? new StepFailedException(reader.explain(e.failure(), action)) : e;
    }
  }

  /// Sends the files together, but reports each as an action of its own.
  private void write(FileBatch batch) throws StepFailedException, InterruptedException {
    List<WriteFile> batched = batch.files();
    Instant start = started(batched.getFirst());
    CommandResult result = run(batch.command(), batched.getFirst(), OutputListener.NONE);
    List<String> outcomes = result.output().lines().toList();
    for (int i = 0; i < batched.size(); i++) {
      WriteFile file = batched.get(i);
      if (i > 0) {
        start = started(file);
      }
      boolean isLastHandled = i >= Math.min(outcomes.size(), batched.size() - 1);
      if (!result.succeeded() && isLastHandled) {
        finished(index, start, result.status(), true);
        var ownResult = new CommandResult(result.status(), "", result.error());
        throw new StepFailedException(
            reader.explain(failures.command(step, node, file, ownResult).failure(), file));
      }
      finished(index, start, 0, i >= outcomes.size() || !outcomes.get(i).equals("unchanged"));
    }
  }

  /// Numbers the action and reports its start.
  private Instant started(Action action) {
    int number = ++index;
    Instant start = reporter.now();
    reporter.emit(
        at -> new RunEvent.ActionStarted(at, step, node, number, reporter.masker().shown(action)));
    return start;
  }

  /// Waits for the step's postconditions.
  void verify(List<WaitFor> conditions)
      throws StepFailedException, StoppedException, InterruptedException {
    Instant start = reporter.now();
    for (WaitFor condition : conditions) {
      await(condition);
    }
    reporter.emit(at -> new RunEvent.Verified(at, step, node, reporter.since(start)));
  }

  private void perform(Action action)
      throws StepFailedException, StoppedException, InterruptedException {
    Instant start = started(action);
    int number = index;
    switch (action) {
      case Run run -> {
        CommandResult result =
            run.output().isPresent()
                ? download(run, run.output().get())
                : runWithRetries(files.resolveInput(run), action);
        finished(number, start, result.status(), true);
        reportNotices(result);
        check(run, action, result);
      }
      case WriteFile file -> file(FileScripts.write(file), action, number, start);
      case EditFile file -> file(FileScripts.edit(file), action, number, start);
      case Reboot reboot -> {
        rebooter.reboot(reboot);
        finished(number, start, 0, true);
      }
      case WaitFor wait -> {
        await(wait);
        finished(number, start, 0, false);
      }
      case OnlyIf onlyIf -> {
        CommandResult result = run(onlyIf.test(), action, OutputListener.NONE);
        finished(number, start, result.status(), false);
        if (!onlyIf.isValidStatus(result.status())) {
          throw failures.command(step, node, action, result);
        }
        if (result.succeeded()) {
          perform(onlyIf.then());
        } else {
          index += count(onlyIf.then());
        }
      }
    }
  }

  private void await(WaitFor wait)
      throws StepFailedException, StoppedException, InterruptedException {
    var shown = new AtomicReference<>("");
    var shownQuarter = new AtomicInteger(-1);
    waiter.until(
        wait,
        step,
        remote,
        stop,
        poll -> {
          CommandResult masked = reporter.masker().result(poll);
          reader
              .pollLine(masked)
              .filter(line -> !line.equals(shown.getAndSet(line)))
              .ifPresent(line -> print(OutputListener.Stream.OUT, line));
          ProgressReader.read(masked.output())
              .map(progress -> (int) progress.percent() / 25)
              .filter(quarter -> quarter != shownQuarter.getAndSet(quarter))
              .flatMap(_ -> ProgressReader.synchronization(masked.output()))
              .ifPresent(line -> print(OutputListener.Stream.OUT, line));
        });
  }

  private void reportNotices(CommandResult result) {
    for (Message notice : reader.notices(reporter.masker().result(result))) {
      reporter.emit(at -> new RunEvent.Noticed(at, step, node, notice));
    }
  }

  /// Runs a command and retries transient download failures with exponential backoff.
  private CommandResult runWithRetries(Run run, Action action)
      throws StepFailedException, StoppedException, InterruptedException {
    Duration pause = FIRST_PAUSE;
    for (int attempt = 1; ; attempt++) {
      CommandResult result = run(run, action, this::show);
      if (attempt == run.attempts() || run.succeedsWith().contains(result.status())) {
        return result;
      }
      Optional<String> why = failures.transientFailure(result);
      if (why.isEmpty()) {
        return result;
      }
      waiter.reportDelay(
          step,
          node,
          Message.of(
              "engine.delay.again",
              node,
              why.get(),
              Math.toIntExact(pause.toSeconds()),
              attempt + 1,
              run.attempts()));
      waiter.pause(pause, remote, stop);
      pause = pause.multipliedBy(2);
    }
  }

  private CommandResult download(Run run, Path file)
      throws StepFailedException, InterruptedException {
    OutputListener errors = this::show;
    try (var output = new OutputFile(file, this::reportWritten)) {
      CommandResult result;
      try {
        result = run(run, run, errors.withRawOutput(output));
      } catch (StepFailedException e) {
        output.requireWritten();
        throw e;
      }
      if (result.succeeded()) {
        output.keep();
      }
      return result;
    } catch (IOException e) {
      throw failures.explained(
          step,
          node,
          Optional.of(run),
          Message.of("engine.failure.output", file.toString(), FileErrors.reason(e)),
          Message.of("engine.failure.output-remedy"));
    }
  }

  private void reportWritten(long bytes) {
    waiter.reportDelay(step, node, Message.of("engine.delay.written", bytes / (1024.0 * 1024)));
  }

  private void file(Run run, Action action, int number, Instant start)
      throws StepFailedException, InterruptedException {
    CommandResult result = run(run, action, OutputListener.NONE);
    finished(number, start, result.status(), !result.output().strip().equals("unchanged"));
    check(run, action, result);
  }

  private void check(Run run, Action action, CommandResult result) throws StepFailedException {
    if (!run.succeedsWith().contains(result.status())) {
      throw failures.command(step, node, action, result);
    }
  }

  private CommandResult run(Run run, Action action, OutputListener output)
      throws StepFailedException, InterruptedException {
    var last = new LastLines();
    OutputListener masked =
        (stream, raw) -> {
          String line = reporter.masker().line(raw);
          last.add(line);
          output.line(stream, line);
        };
    try {
      return remote.run(run, output.rawOutput().map(masked::withRawOutput).orElse(masked));
    } catch (RemoteException e) {
      throw failures.remote(step, node, Optional.of(action), last.text(), e);
    }
  }

  private void show(OutputListener.Stream stream, String line) {
    ProgressReader.read(line).ifPresent(progress -> waiter.reportProgress(step, node, progress));
    reader.delay(line).ifPresent(why -> waiter.reportDelay(step, node, why));
    if (!ProgressReader.isMachineReadable(line) && !reader.hides(line)) {
      print(stream, line);
    }
  }

  private void print(OutputListener.Stream stream, String line) {
    reporter.emit(at -> new RunEvent.OutputLine(at, step, node, stream, line));
  }

  private void finished(int number, Instant start, int status, boolean changed) {
    reporter.emit(at ->
        new RunEvent.ActionFinished(
            at, step, node, number, status, reporter.since(start), changed));
  }

  private static int count(List<Action> actions) {
    return actions.stream()
        .mapToInt(action ->
            switch (action) {
              case OnlyIf onlyIf -> 1 + count(onlyIf.then());
              case Run _, WriteFile _, EditFile _, WaitFor _, Reboot _ -> 1;
            })
        .sum();
  }
}
